/** Moves from one difference between two branches to another. Pure. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { BranchDifference } from '../../../session/branches/compare.ts';
import type { PlayheadMove } from '../../../session/playback/move.ts';

/** Events done at the playhead, and the time on the clock, which may be later than the last event. */
export interface PlayheadPosition {
  readonly cursor: number;
  readonly at: TimeUs;
}

/** Number of differences at or before the playhead. */
export function reachedDifferences(
  differences: readonly BranchDifference[],
  standing: PlayheadPosition,
): number {
  return differences.filter((difference) => isReached(difference, standing)).length;
}

/** The next difference after the playhead, or the previous one; null if there is none. */
export function differenceFrom(
  differences: readonly BranchDifference[],
  standing: PlayheadPosition,
  back: boolean,
): BranchDifference | null {
  if (!back) return differences.find((difference) => !isReached(difference, standing)) ?? null;
  const before = differences.filter(
    (difference) => isReached(difference, standing) && !isAt(difference, standing),
  );
  return before.at(-1) ?? null;
}

/** The difference that begins exactly at the playhead. */
export function differenceAt(
  differences: readonly BranchDifference[],
  standing: PlayheadPosition,
): BranchDifference | null {
  return differences.findLast((difference) => isAt(difference, standing)) ?? null;
}

/** The difference to describe and mark: the one at the playhead, or else the first once it has happened. */
export function shownDifference(
  differences: readonly BranchDifference[],
  standing: PlayheadPosition,
): BranchDifference | null {
  const [first] = differences;
  return differenceAt(differences, standing) ?? (first && isReached(first, standing) ? first : null);
}

/** The move to the moment at which the difference begins. */
export function moveToDifference({ here, side, at }: BranchDifference): PlayheadMove {
  return here === null || side === 'there' ? { kind: 'time', target: at } : { kind: 'event', target: here };
}

function isReached({ here, side, at }: BranchDifference, standing: PlayheadPosition): boolean {
  if (at !== standing.at) return at < standing.at;
  return here === null || side === 'there' || here <= standing.cursor;
}

function isAt({ here, side, at }: BranchDifference, standing: PlayheadPosition): boolean {
  return here === null || side === 'there' ? at === standing.at : here === standing.cursor;
}
