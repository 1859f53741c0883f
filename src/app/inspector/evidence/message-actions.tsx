/** What can be done with a message in flight besides a fault: its order of arrival, and a liar's edit. */

import type { ReactNode } from 'react';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import '../../widgets/controls.css';

export function MessageActions({ message }: { readonly message: string }): ReactNode {
  const frame = useUi((state) => state.frame);
  const { editLie, intervene, openMailbox } = useActions();
  const flight = frame?.inFlight.find(({ id }) => id === message);
  if (flight === undefined) return null;
  const { from, to, atSender } = flight;
  const liar = frame?.replicas.find(({ id, behaviour }) => id === from && behaviour !== 'honest');
  return (
    <div className="stack">
      <fieldset className="ctl-row">
        <legend className="visually-hidden">Act on this message</legend>
        <Button onClick={() => void intervene({ do: 'deliver', message }, 'message')}>Deliver now</Button>
        {!atSender && <Button onClick={() => openMailbox(to)}>Before or after others…</Button>}
        {liar && <Button onClick={() => editLie({ liar: liar.id, message })}>Edit the message…</Button>}
      </fieldset>
      <NoticeFor control="message" />
    </div>
  );
}
