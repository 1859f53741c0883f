/**
 * The story of a view change, shown over the stage: why the replicas left the old view, which certificates
 * they brought, and what the new primary may propose. Leaving out a row is a what-if: the engine recomputes O
 * with the protocol's own function, and a frame marks it as not part of the run.
 */

import { useEffect, useRef, useState } from 'react';
import { weakQuorum } from '../../../core/kernel/cluster.ts';
import type { ChangeWhatIf, DescribedChange } from '../../../session/inspection/view-change.ts';
import { endpointName, inMs } from '../../format/names.ts';
import { BackToStage } from '../../parts/back-to-stage.tsx';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Button, LinkButton } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { ChangeRows } from './change-rows.tsx';
import './change.css';

const asItWas: ChangeWhatIf = { included: null, needed: null };
const steps = ['Why', 'What each replica reports', 'What may be proposed'] as const;

export function ChangeStory() {
  const named = useNamed();
  const cursor = useUi((state) => state.landed?.cursor ?? 0);
  const run = useRunKey();
  const isTold = useUi((state) => state.info?.protocol.tellsChanges);
  const { coverStage } = useActions();
  const [step, setStep] = useState(0);
  const [whatIf, setWhatIf] = useState(asItWas);
  const key = `${cursor}|${run}|${whatIf.included?.join() ?? '-'}|${whatIf.needed}`;
  const asked = useAsk<DescribedChange>(key, (engine) => engine.changeStory(cursor, whatIf));
  const box = useFocusWhileOpen();
  const told = asked.value;
  return (
    <section
      className={`change box flex-fill${told?.whatIf ? ' is-what-if' : ''}`}
      aria-labelledby="change-title"
      ref={box}
      tabIndex={-1}
      onKeyDown={(press) => {
        if (press.key !== 'Escape') return;
        press.preventDefault();
        coverStage(null);
      }}
    >
      <div className="ctl-row">
        <h2 id="change-title">
          {named(
            told === null
              ? 'The view change'
              : `The change to view ${told.story.view}, led by ${endpointName(told.story.leader)}`,
          )}
        </h2>
        {told?.whatIf && <strong className="tag">What if: not part of the run</strong>}
        <BackToStage />
      </div>
      {asked.problem !== null && (
        <p>
          {named(asked.problem)}.{isTold && ' Continue the run until a replica sends a VIEW-CHANGE.'}
        </p>
      )}
      {told !== null && (
        <>
          <nav className="toggles" aria-label="The story">
            {steps.map((title, at) => (
              <Button key={title} aria-current={at === step ? 'step' : undefined} onClick={() => setStep(at)}>
                {at + 1} {title}
              </Button>
            ))}
          </nav>
          {step === 0 && <WhyLeft told={told} />}
          {step > 0 && (
            <ChangeRows told={told} withProposals={step === 2} whatIf={whatIf} onWhatIf={setWhatIf} />
          )}
          {step < 2 && (
            <Button look="primary" onClick={() => setStep(step + 1)}>
              Next: {steps[step + 1]}
            </Button>
          )}
        </>
      )}
    </section>
  );
}

/** Takes the focus while the story is open, for readers who use the keyboard, and returns it on closing. */
function useFocusWhileOpen() {
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    const before = document.activeElement;
    box.current?.focus();
    return () => {
      if (before instanceof HTMLElement && before.isConnected) before.focus();
    };
  }, []);
  return box;
}

/**
 * The first page of the story: which replicas' timers fired and when, and which replicas followed f + 1
 * others.
 */
function WhyLeft({ told }: { readonly told: DescribedChange }) {
  const named = useNamed();
  const { move } = useActions();
  const faults = useUi((state) => state.info?.faults ?? 0);
  return (
    <div className="stack">
      {told.why.length === 0 && (
        <p>The page no longer has the events that made them leave. Step back in the run to see them.</p>
      )}
      <ol className="divided">
        {told.why.map(({ event, at, sentence }) => (
          <li key={event} className="list-row">
            <span className="hint">{inMs(at)}</span>
            <span className="flex-fill">{named(sentence)}</span>
            <LinkButton onClick={() => void move({ kind: 'event', target: event + 1 })}>Go there</LinkButton>
          </li>
        ))}
      </ol>
      <p className="hint">
        One replica alone cannot make the others leave a view. Before its own timer fires, a replica follows
        only f + 1 = {weakQuorum(faults)} others, because at least one of them must be honest.
      </p>
    </div>
  );
}
