/** One step of one replica: its message, its state before and after, its log, and what the code did. */
import type { ReactNode } from 'react';
import { withKeys } from '../../../../app/widgets/keyed.ts';
import { formatCount } from '../../../../core/text/names.ts';
import type { ShownStep, ShownValue } from '../../model/recording.ts';
import { CodeTrace, nestNotes } from './code-trace.tsx';
import type { LineMap } from './lines.ts';
import { TrailNote } from './story.tsx';
import type { RunDebugger } from './use-debugger.ts';
import { RecordedValue, ValueText } from './value.tsx';
import './debugger.css';

export function StepView({
  debug,
  place,
  isBlameInSight,
}: {
  readonly debug: RunDebugger;
  readonly place: LineMap;
  readonly isBlameInSight: boolean;
}): ReactNode {
  const { step, recording, replay } = debug;
  if (replay === null) return <p className="muted">After an attack, you can step through your code here.</p>;
  if (recording === null || step === undefined)
    return <p className="muted">{debug.problem ?? 'The steps of this run are being recorded …'}</p>;
  const { values, omittedSteps } = recording;
  const { message, notes } = step;
  const unchanged = step.state.filter(({ isChanged }) => !isChanged);
  return (
    <div className="step-view small-text">
      <header>
        <p className="step-title" aria-live={debug.isPlaying ? 'off' : 'polite'}>
          <b>
            <ValueText text={step.cause} />
          </b>{' '}
          <ValueText text={step.effect} />
        </p>
        <TrailNote debug={debug} isBlameInSight={isBlameInSight} />
        {step.at > replay.end && <p className="hint">This step comes after the end of the diagram.</p>}
      </header>
      <section>
        <StateChanges step={step} values={values} />
        {message !== null && <h3>The message</h3>}
        {message !== null && <RecordedValue values={values} index={message} startsOpen />}
        <h3>What R{step.replica} has received, including its own messages</h3>
        {step.received.length === 0 && <p className="muted">It has not received anything yet.</p>}
        {step.received.map((index) => (
          <RecordedValue key={index} values={values} index={index} />
        ))}
        {unchanged.length > 0 && <h3>State that did not change</h3>}
        {withKeys(unchanged, ({ name }) => name).map(({ key, item: { name, before } }) => (
          <RecordedValue key={key} values={values} index={before} label={<code>{name} = </code>} />
        ))}
      </section>
      <section>
        <Log step={step} />
        <h3>What the code did</h3>
        {step.isCut && <p className="problem">This step is long, so some of its results are left out.</p>}
        {notes.length === 0 && <p className="muted">No line of the code ran.</p>}
        <CodeTrace
          key={step.event}
          notes={nestNotes(notes)}
          {...{ values, place }}
          onShowLine={debug.showLine}
        />
        {omittedSteps > 0 && (
          <p className="problem">
            This run is long, so the recording leaves out {formatCount(omittedSteps, 'later step')}.
          </p>
        )}
      </section>
    </div>
  );
}

function Log({ step: { logs, omittedLogs } }: { readonly step: ShownStep }): ReactNode {
  if (logs.length === 0) return null;
  return (
    <>
      <h3>What the code logged</h3>
      {omittedLogs > 0 && (
        <p className="problem">The log leaves out {formatCount(omittedLogs, 'more line')}.</p>
      )}
      <pre className="step-log inset mono">{logs.map(({ text }) => text).join('\n')}</pre>
    </>
  );
}

function StateChanges({
  step,
  values,
}: {
  readonly step: ShownStep;
  readonly values: readonly ShownValue[];
}): ReactNode {
  const changed = step.state.filter(({ isChanged }) => isChanged);
  if (changed.length === 0) return null;
  return (
    <table className="table">
      <thead>
        <tr>
          <th>State of R{step.replica}</th>
          <th>Before</th>
          <th>After</th>
        </tr>
      </thead>
      <tbody>
        {withKeys(changed, ({ name }) => name).map(({ key, item: { name, before, after } }) => (
          <tr key={key} data-changed>
            <th scope="row" className="mono">
              {name}
            </th>
            <td>
              <RecordedValue values={values} index={before} />
            </td>
            <td>
              <RecordedValue values={values} index={after} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
