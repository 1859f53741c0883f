/** What the replay of a hand-in shows. */
import type { Score } from './score.ts';

/** `because` gives the reason in one sentence, also for a solved challenge. */
export interface Judgement {
  readonly solved: boolean;
  readonly because: string;
}

export interface Grade extends Judgement {
  /** Null if it is not solved, and for a hand-in from the sandbox. */
  readonly score: Score | null;
  /** Only for an assigned round: the share of its decisions that are right. */
  readonly share?: number;
  /** How many of its turns were possible. */
  readonly played: number;
  /** Equal for hand-ins with the same acts at the same moments. Empty without an act. */
  readonly course: string;
}

export const UNPLAYED = { score: null, played: 0, course: '' } as const;

export function failure(because: string): Judgement {
  return { solved: false, because };
}
