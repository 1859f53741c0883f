/** Explains where the selected replica runs, and offers its statecharts as code for XState. */

import { type ReactNode, useState } from 'react';
import type { ChartSource } from '../../../session/inspection/chart-sources.ts';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useCursor, useUi } from '../../store/hooks/use-store.ts';
import { selectSubjectReplica } from '../../store/state/subject.ts';
import { Button } from '../../widgets/button.tsx';
import { COPY_REFUSED, copyText } from '../../widgets/copy.ts';
import { useNamed } from '../../widgets/names.ts';
import '../../widgets/controls.css';

export function MachinePanel(): ReactNode {
  const named = useNamed();
  const replica = useUi(selectSubjectReplica);
  const hasWorker = useUi(({ info }) => info?.host === 'workers');
  const cursor = useCursor();
  const run = useRunKey();
  // The code must not change under the reader while the run plays, so the cursor is no part of the key.
  const { value, problem } = useAsk(`${replica}|${run}`, (engine) => engine.chartSources(cursor, replica));
  const sources = value?.sources ?? [];
  return (
    <>
      <p>
        {named(
          hasWorker
            ? `R${replica} runs in a Web Worker of its own, and the simulated network carries the messages ` +
                'that this worker sends. The simulator keeps a copy of it, to rewind and to check each step.'
            : `R${replica} shares the thread of the simulator’s engine with all other replicas. ` +
                'The results are the same as with a Web Worker for each.',
        )}
      </p>
      {sources.length > 0 && (
        <p>
          Its charts are drawn from the XState machines that hold its phases and timers. The protocol’s code
          counts the votes and sends them events.
        </p>
      )}
      {problem !== null && <p className="hint">{named(problem)}</p>}
      {sources.map((source) => (
        <Definition key={source.of} source={source} />
      ))}
    </>
  );
}

function Definition({ source: { of, code } }: { readonly source: ChartSource }): ReactNode {
  const named = useNamed();
  const [outcome, setOutcome] = useState('');
  const copy = async () => setOutcome((await copyText(code)) ? 'Copied.' : COPY_REFUSED);
  return (
    <div>
      <textarea className="input mono" aria-label={`The machine of a ${of}`} readOnly value={code} />
      <div className="ctl-row">
        <Button onClick={() => void copy()}>{`Copy the machine of a ${of}`}</Button>
        <output className="hint">{named(outcome)}</output>
      </div>
    </div>
  );
}
