/** Which ways a class has found: the hand-ins of a challenge, grouped by their acts. */

import type { Challenge } from '../../../course/challenges/model/challenge.ts';
import {
  DELIVER,
  NEXT_TRY,
  type PlayerTurn,
  WAIT,
} from '../../../course/challenges/model/challenge-state.ts';
import { hasTurns } from '../../../course/challenges/model/hand-in.ts';
import { isRound } from '../../../practice/model/assigned.ts';
import { isMadeFor } from './assignment.ts';
import { type Graded, type GradeRow, listGroups } from './row.ts';

export interface Way {
  readonly acts: readonly PlayerTurn[];
  readonly solved: boolean;
  /** The index of its first hand-in, and how many went this way. */
  readonly first: number;
  readonly count: number;
}

/** Order and timing make no difference. Solutions come first, the most frequent at the top. */
export function groupSolutions(
  all: readonly Graded[],
  rows: readonly GradeRow[],
  challenge: Challenge,
): readonly Way[] {
  const ways = all.flatMap((graded, first) => {
    const game = graded.challenge === challenge ? replayableGame(graded) : null;
    if (game === null || !graded.file.ok || rows[first]?.outcome === 'ignored') return [];
    const { solved } = game.grade;
    // An assignment's only challenge replays every hand-in, also one that was made for another.
    if (!solved && !isMadeFor(graded.file.value, challenge)) return [];
    const acts = game.turns.filter((turn) => ![DELIVER, WAIT, NEXT_TRY].includes(turn));
    return { acts, solved, first };
  });
  return listGroups(ways, ({ solved, acts }) => JSON.stringify([solved, acts.toSorted()]))
    .flatMap(([way, ...rest]) => (way === undefined ? [] : { ...way, count: rest.length + 1 }))
    .sort((a, b) => Number(b.solved) - Number(a.solved) || b.count - a.count);
}

/** The game of a hand-in, as far as its turns were possible. Null if it has none to show. */
export function replayableGame({ file, grade, challenge }: Graded) {
  if (!grade.ok || !hasTurns(file) || challenge === undefined) return null;
  if (isRound(challenge) && grade.value.played === 0) return null;
  const { name, seed, hints, turns } = file.value.handIn;
  return { challenge, name, grade: grade.value, seed, hints, turns: turns.slice(0, grade.value.played) };
}
