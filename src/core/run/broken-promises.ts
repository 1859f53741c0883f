/**
 * Decides which violations of a run contradict what the protocol promises. The others have an explanation:
 * the run left the assumptions, had bad luck, or met a limitation that the protocol declares.
 */
import {
  type ByTolerance,
  guaranteeOf,
  type ToleranceName,
  toleranceOf,
} from '../kernel/verdicts/assumptions.ts';
import type { Verdict } from '../kernel/verdicts/property.ts';
import type { Cause } from '../kernel/verdicts/stall.ts';
import type { JudgedAssumptions } from '../kernel/verdicts/tolerance.ts';

/** The parts of a `RunReport` that decide it. */
export interface JudgedRun {
  readonly verdicts: readonly Verdict[];
  readonly guarantees?: ByTolerance<Pick<JudgedAssumptions, 'broken'>>;
  readonly tolerance?: { readonly work?: number };
}

/**
 * The known ways to stall within the assumptions. A stall gets such a cause only if the protocol declares it,
 * with `heartbeats`, `rotation` or a random timeout.
 */
const limitations: readonly Cause['kind'][] = ['heartbeats', 'candidate', 'rotation', 'equal-timeouts'];

/** Luck alone can delay the next block, or let another branch overtake a confirmed one. */
const probableWithMiners = ['agreement', 'prefix', 'total-order', 'decide-stable', 'progress'];

/** The violated verdicts that were promised, in their order. A planted bug excuses none of them. */
export function findBrokenPromises(run: JudgedRun): readonly Verdict[] {
  const violated = run.verdicts.filter(({ verdict }) => verdict === 'violated');
  const excused = violated.filter((verdict) => isExcused(verdict, run));
  // All other guarantees build on agreement, so they end when it is lost with an excuse.
  const forks = excused.filter((verdict) => toleranceFor(verdict) === 'agreement');
  const end = Math.min(...forks.map(({ event }) => event ?? 0));
  return violated.filter((verdict) => !excused.includes(verdict) && (verdict.event ?? 0) < end);
}

export function findLimitation({ stall }: Verdict): Cause | undefined {
  return stall?.causes.find(({ kind }) => limitations.includes(kind));
}

function isExcused(verdict: Verdict, run: JudgedRun): boolean {
  return hasLapsed(verdict, run) || isOnlyProbable(verdict, run) || findLimitation(verdict) !== undefined;
}

function hasLapsed(verdict: Verdict, { guarantees }: JudgedRun): boolean {
  return guarantees?.[toleranceFor(verdict)].broken.length !== 0;
}

function isOnlyProbable({ property, stall }: Verdict, { tolerance }: JudgedRun): boolean {
  if (tolerance?.work !== undefined && probableWithMiners.includes(property)) return true;
  return stall?.causes.some(({ kind }) => kind === 'chance') === true;
}

function toleranceFor(verdict: Verdict): ToleranceName {
  return toleranceOf(guaranteeOf(verdict), verdict.property);
}
