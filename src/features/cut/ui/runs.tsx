/** The runs below each other on one time axis, each with its verdicts. */

import { LinkButton } from '../../../app/widgets/button.tsx';
import { bitcoinPrice } from '../model/cut.ts';
import {
  type CutMoment,
  type CutRun,
  isLost,
  judgeAvailability,
  judgeConsistency,
} from '../model/outcome.ts';
import {
  availabilityWords,
  availableWord,
  consentWords,
  consistencyWords,
  cutLossWords,
  cutWords,
} from '../text/cut.ts';
import { axisEnd, Lanes, type LanesProps } from './lanes.tsx';
import { type CutParams, hashOfCut } from './route.ts';

export function Runs({ runs, cut }: { readonly runs: readonly CutRun[]; readonly cut: CutParams }) {
  const see = (protocol: string, at: number): void => {
    location.hash = hashOfCut({ ...cut, protocol, at });
    document.querySelector('main')?.scrollIntoView();
  };
  return (
    <>
      {runs.map((run) => (
        <Run key={run.protocol.id} run={run} end={axisEnd(runs)} onGo={(at) => see(run.protocol.id, at)} />
      ))}
      <p className="hint">{cutWords.price(bitcoinPrice)}</p>
    </>
  );
}

type RunProps = Pick<LanesProps, 'run' | 'end' | 'onGo'>;

function Run({ run, end, onGo }: RunProps) {
  const { protocol, payments, quorum, replicas } = run;
  const lost = payments.filter(isLost);
  return (
    <section className="surface box" aria-label={protocol.title}>
      <h3>{protocol.title}</h3>
      <p className="muted">
        {consentWords(quorum, replicas)} {run.remark}
      </p>
      <Lanes run={run} end={end} onGo={onGo}>
        <p className="cut-axis">
          <span className="cut-mended">
            <LinkButton onClick={() => onGo(run.mended.cursor)}>{cutWords.mended(run.mended.at)}</LinkButton>
          </span>
        </p>
      </Lanes>
      <div className="lab-row">
        <Verdict name={cutWords.consistent} judged={judgeConsistency(run)} isPromise onGo={onGo}>
          {consistencyWords(run)}
        </Verdict>
        <Verdict
          name={cutWords.available}
          result={availableWord(run)}
          judged={judgeAvailability(run)}
          onGo={onGo}
        >
          {availabilityWords(run)}
        </Verdict>
        <Verdict
          name={cutWords.lost}
          result={cutWords.usd(lost.length * bitcoinPrice)}
          judged={{ holds: lost.length === 0, by: lost[0]?.undone ?? null }}
          isPromise
          onGo={onGo}
        >
          {cutLossWords(run)}
        </Verdict>
      </div>
    </section>
  );
}

interface VerdictProps extends Pick<RunProps, 'onGo'> {
  readonly name: string;
  /** Without it, yes or no. */
  readonly result?: string;
  readonly judged: { readonly holds: boolean; readonly by: CutMoment | null };
  /** A client was promised it. No protocol promises an answer during a cut. */
  readonly isPromise?: boolean;
  readonly children: string;
}

function Verdict({ name, result, judged: { holds, by }, isPromise = false, onGo, children }: VerdictProps) {
  return (
    <div className={isPromise && !holds ? 'inset cut-broken' : 'inset'}>
      <p>
        {name} <strong>{result ?? cutWords.answer(holds)}</strong>
      </p>
      <p>{children}</p>
      {by !== null && <LinkButton onClick={() => onGo(by.cursor)}>{cutWords.see(by.at)}</LinkButton>}
    </div>
  );
}
