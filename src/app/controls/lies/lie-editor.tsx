/** The editor of lies. It edits one message of a liar, and it offers the liar's named lies. */

import type { ReactNode } from 'react';
import { isSameStatement } from '../../../core/kernel/choice.ts';
import type { LieTarget } from '../../../session/choices/editor/lie-sheet.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { endpointName } from '../../format/names.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { ChoiceForm, FlightForm } from './message-forms.tsx';
import { NamedLieForm } from './named-lie-form.tsx';
import '../../widgets/controls.css';
import './lies.css';

export function LieEditor(): ReactNode {
  const named = useNamed();
  const frame = useUi((state) => state.frame);
  const info = useUi((state) => state.info);
  const target = useUi((state) => state.lieTarget);
  if (frame === null || info === null) return null;
  if (target === null) return <ChooseLiar frame={frame} />;
  const { liar } = target;
  const namedLies = <NamedLieForm key={liar} liar={liar} frame={frame} info={info} />;
  const isAboutMessage = target.message !== undefined || target.about !== undefined;
  return (
    <div className="stack">
      {isAboutMessage ? (
        <>
          <MessageForm key={JSON.stringify(target)} target={target} frame={frame} />
          <details>
            <summary>Other lies of {named(endpointName(liar))}</summary>
            {namedLies}
          </details>
        </>
      ) : (
        namedLies
      )}
      <NoticeFor control="faults" />
    </div>
  );
}

/** An address can open the editor without a liar. */
function ChooseLiar({ frame }: { readonly frame: Frame }): ReactNode {
  const named = useNamed();
  const { editLie } = useActions();
  return (
    <fieldset className="toggles">
      <legend>Which replica lies?</legend>
      {frame.replicas.map(({ id }) => (
        <Button key={id} onClick={() => editLie({ liar: id })}>
          {named(endpointName(id))}
        </Button>
      ))}
    </fieldset>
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
