/**
 * Decides which violations of a run contradict what the protocol promises. The others have an explanation:
 * the run left the assumptions, had bad luck, or met a limitation that the protocol declares.
 */
import { guaranteeOf, type ToleranceName, toleranceOf } from '../kernel/verdicts/assumptions.ts';
import type { Verdict } from '../kernel/verdicts/property.ts';
import type { Cause } from '../kernel/verdicts/stall.ts';
import type { RunReport } from '../sim/report-types.ts';

export type JudgedRun = Pick<RunReport, 'verdicts' | 'guarantees' | 'tolerance'>;

/**
 * The known ways to stall within the assumptions. A stall gets such a cause only if the protocol declares it,
 * with `heartbeats`, `rotation` or a random timeout. For the first two, see Harrison and Ng, How OmniPaxos
 * handles partial connectivity, 2023, and
 * https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/.
 */
const limitations: readonly Cause['kind'][] = [
  'heartbeats',
  'candidate',
  'rotation',
  'equal-timeouts',
  'fixed-timeouts',
];

/** Luck alone can let another branch overtake a confirmed one. */
const probableWithMiners = ['agreement', 'prefix', 'total-order', 'decide-stable'];

/** The violated verdicts that were promised, in their order. A planted bug excuses none of them. */
export function findBrokenPromises(run: JudgedRun): readonly Verdict[] {
  const violated = run.verdicts.filter(({ verdict }) => verdict === 'violated');
  const excused = violated.filter((verdict) => isExcused(verdict, run));
  return violated.filter((verdict) => !excused.some((excuse) => covers(excuse, verdict)));
}

/** A guarantee ends with its first excused violation. All of them build on agreement, and end with it. */
function covers(excused: Verdict, verdict: Verdict): boolean {
  const ended = toleranceFor(excused);
  const isAffected = ended === 'agreement' || ended === toleranceFor(verdict);
  return isAffected && (excused.event ?? 0) <= (verdict.event ?? 0);
}

export function findLimitation({ stall }: Verdict): Cause | undefined {
  return stall?.causes.find(({ kind }) => limitations.includes(kind));
}

function isExcused(verdict: Verdict, run: JudgedRun): boolean {
  return hasLapsed(verdict, run) || isOnlyProbable(verdict, run) || findLimitation(verdict) !== undefined;
}

function hasLapsed(verdict: Verdict, { guarantees }: JudgedRun): boolean {
  return guarantees?.[toleranceFor(verdict)].applies !== true;
}

function isOnlyProbable({ property, stall }: Verdict, { tolerance, guarantees }: JudgedRun): boolean {
  if (property === 'progress' && guarantees?.liveness.onlyProbable) return true;
  if (tolerance?.work !== undefined && probableWithMiners.includes(property)) return true;
  return stall?.causes.some(({ kind }) => kind === 'chance') === true;
}

function toleranceFor(verdict: Verdict): ToleranceName {
  return toleranceOf(guaranteeOf(verdict), verdict.property);
}
