/** The editor of lies. It edits one message of a liar. */

import type { ReactNode } from 'react';
import { isSameStatement } from '../../../core/kernel/choice.ts';
import type { LieTarget } from '../../../session/choices/editor/lie-sheet.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useUi } from '../../store/hooks/use-store.ts';
import { ChoiceForm, FlightForm } from './message-forms.tsx';
import '../../widgets/controls.css';
import './lies.css';

export function LieEditor(): ReactNode {
  const frame = useUi((state) => state.frame);
  const target = useUi((state) => state.lieTarget);
  // An address can open the editor without a message.
  if (frame === null || target === null)
    return <p className="hint">Use the Lie tool on a replica, and then select one of its messages.</p>;
  return (
    <div className="stack">
      <MessageForm key={JSON.stringify(target)} target={target} frame={frame} />
      <NoticeFor control="faults" />
    </div>
  );
}

function MessageForm({ target, frame }: { readonly target: LieTarget; readonly frame: Frame }): ReactNode {
  const { liar, about, message } = target;
  const flight = frame.inFlight.find(({ id }) => id === message);
  if (flight !== undefined) return <FlightForm target={target} flight={flight} />;
  const choice = frame.choices?.find(
    (open) => open.liar === liar && about !== undefined && isSameStatement(open.about, about),
  );
  if (choice !== undefined) return <ChoiceForm choice={choice} />;
  return <p className="hint">The run has moved on. Go back if you want to edit this message.</p>;
}
