/**
 * The Verdicts tab: safety, liveness and the faults at the playhead with their evidence, then the proofs
 * against liars, the ledger's bugs, the trace hash and the limits of this model.
 */

import { useState } from 'react';
import type { Digest } from '../../../core/kernel/ids.ts';
import { nameOfProperty } from '../../../session/frames/text/properties.ts';
import type { HostKind } from '../../../session/open/run-info.ts';
import { formatCount } from '../../format/names.ts';
import { TopicEvidence } from '../../guarantees/evidence.tsx';
import { useJudgedMoment } from '../../guarantees/indicator.tsx';
import {
  type GuaranteeTopic,
  type JudgedMoment,
  livenessStatus,
  safetyStatus,
} from '../../guarantees/status.ts';
import { featureUis } from '../../routes/features.ts';
import { useAsk } from '../../store/hooks/use-ask.ts';
import { useEnding } from '../../store/hooks/use-ending.ts';
import { useCursor, useEngine, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import { useNamed } from '../../widgets/names.ts';
import { LedgerBugs } from './ledger-bugs.tsx';
import { Misbehaviour } from './misbehaviour.tsx';
import '../inspector.css';

const hostNames: Readonly<Record<HostKind, string>> = {
  workers: 'one Web Worker per replica',
  inline: 'all replicas in one thread',
};

export function VerdictsTab() {
  const named = useNamed();
  const moment = useJudgedMoment();
  const ending = useEnding();
  if (moment === null) return null;
  const { frame, info } = moment;
  const topics = orderTopics(moment).map((topic) => (
    <section key={topic} className="insp-section">
      <TopicEvidence topic={topic} moment={moment} Tool={Minimise} />
      {topic === 'faults' && frame.viewer === undefined && (
        <>
          {ending !== '' && <p>{named(ending)}</p>}
          <VerdictLinks protocol={info.protocol.id} bugs={(info.bugs ?? []).map(({ id }) => id)} />
        </>
      )}
    </section>
  ));
  if (frame.viewer !== undefined)
    return (
      <>
        {topics}
        <Misbehaviour />
      </>
    );
  return (
    <>
      {topics}
      <Misbehaviour />
      <NotGuaranteed />
      <LedgerBugs />
      <ReplayCheck />
      <section className="insp-section">
        <h3>What is simplified here</h3>
        <ul className="bullets stack">
          <li>Time is simulated: the seed decides every delay, and computing takes no time.</li>
          {info.authenticator === 'simulated' && (
            <li>Signatures are simulated by a keyed digest that nobody in the simulation can forge.</li>
          )}
          {info.protocol.simplified.map((sentence) => (
            <li key={sentence}>{named(sentence)}</li>
          ))}
        </ul>
        <p className="hint">{info.protocol.paper}</p>
      </section>
    </>
  );
}

/** The verdicts that do not exist for this protocol, and why. */
function NotGuaranteed() {
  const protocol = useUi((state) => state.info?.protocol);
  if (protocol?.notPromised === undefined) return null;
  return (
    <section className="insp-section">
      <h3>Not guaranteed</h3>
      <ul className="bullets stack">
        {Object.entries(protocol.notPromised).map(([id, reason]) => (
          <li key={id}>
            <strong>{nameOfProperty(id).title}</strong> is not guaranteed by {protocol.title}, because{' '}
            {reason}.
          </li>
        ))}
      </ul>
    </section>
  );
}

const Minimise = lazyPart(() => import('./minimise.tsx'), 'Minimise', <div className="insp-minimise-wait" />);

/** Liveness comes first if only it is in trouble. An ordinary wait does not change the order. */
function orderTopics(moment: JudgedMoment): readonly GuaranteeTopic[] {
  const isInTrouble = ['warning', 'stuck', 'violated'].includes(livenessStatus(moment).state);
  return isInTrouble && safetyStatus(moment).state === 'holds'
    ? ['liveness', 'safety', 'faults']
    : ['safety', 'liveness', 'faults'];
}

/** The links from the verdicts of a run to the labs. */
function VerdictLinks(run: { readonly protocol: string; readonly bugs: readonly string[] }) {
  // These links carry planted bugs, but no options.
  const losesThresholds = useUi(({ info }) => info?.setsThresholds === true);
  const offered = [...featureUis.values()].flatMap((ui) => ui.besideVerdicts?.(run) ?? []);
  return offered.map(({ text, hash }) => (
    <p key={hash}>
      <a className="button" href={hash}>
        {losesThresholds ? `${text} with the paper’s thresholds` : text}
      </a>
    </p>
  ));
}

type Outcome =
  | { readonly kind: 'running' }
  | { readonly kind: 'done'; readonly of: Digest; readonly length: number; readonly found: Digest };

/**
 * The trace hash and a check of it: the same session is run again on the other host and must give the same
 * hash.
 */
function ReplayCheck() {
  const info = useUi((state) => state.info);
  const engine = useEngine();
  const length = useCursor();
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  // The hash covers only the events before the playhead, although more may have been simulated.
  const of = useAsk(`${length}`, () => engine.traceHash(length)).value;
  if (info === null || of === null) return null;
  const { host } = info;
  const other: HostKind = host === 'workers' ? 'inline' : 'workers';
  const run = async () => {
    setOutcome({ kind: 'running' });
    const answer = await engine.replay(other, length);
    setOutcome({ kind: 'done', of, length, found: answer.traceHash });
  };
  return (
    <section className="insp-section">
      <h3>Trace hash</h3>
      <p className="mono insp-hex">{of}</p>
      <p className="hint">
        This is the SHA-256 hash of the {formatCount(length, 'event')} up to the playhead, run with{' '}
        {hostNames[host]}.
      </p>
      <Button
        aria-disabled={outcome?.kind === 'running'}
        onClick={() => outcome?.kind !== 'running' && void run()}
      >
        Replay with {hostNames[other]} and compare
      </Button>
      <div role="status">{outcome !== null && <OutcomeText outcome={outcome} current={of} />}</div>
    </section>
  );
}

function OutcomeText({ outcome, current }: { readonly outcome: Outcome; readonly current: Digest }) {
  if (outcome.kind === 'running') return <p className="hint">Replaying from the first event …</p>;
  const { of, found, length } = outcome;
  const stale = of === current ? '' : ' The run has moved on since then.';
  if (found === of) {
    return (
      <p>
        The replay of {formatCount(length, 'event')} gave the same hash.{stale}
      </p>
    );
  }
  return (
    <p className="problem">
      The replay gave a different hash, <span className="mono insp-hex">{found}</span>. This is a bug in
      Quorumscope.{stale}
    </p>
  );
}
