/** The score of a challenge. Fewer liars are better, and with equally many, fewer moves. */
import { formatCount } from '../../../../core/text/names.ts';

export interface Score {
  readonly liars: number;
  readonly moves: number;
}

/** Negative if `score` is better than `other`. */
export function compareScores(score: Score, other: Score): number {
  return score.liars - other.liars || score.moves - other.moves;
}

/** "2 liars, 5 moves", or "5 moves" */
export function scoreWords({ liars, moves }: Score): string {
  return `${liars === 0 ? '' : `${formatCount(liars, 'liar')}, `}${formatCount(moves, 'move')}`;
}

/** Each hint costs a move. */
export function withHints({ liars, moves }: Score, hints: number): Score {
  return { liars, moves: moves + hints };
}
