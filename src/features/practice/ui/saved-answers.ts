/**
 * The answers to an assigned round. Each is saved like a move of a challenge, so a reload gives no second
 * try.
 */

import { seedOfName } from '../../course/challenges/model/seed.ts';
import { challengeProgress, noteGame } from '../../course/challenges/ui/challenge-progress.ts';
import { player } from '../../course/challenges/ui/student.ts';
import { mergeLessonProgress } from '../../course/path/ui/lesson-progress.ts';
import { type AssignedRound, createRoundHandIn, readAnswers, roundDigest } from '../model/assigned.ts';
import type { PracticeRound } from '../model/round.ts';

export function savedAnswers(assigned: AssignedRound, name: string, round: PracticeRound): readonly number[] {
  const seed = seedOfName(name, assigned.title);
  const rules = roundDigest(round);
  const saved = challengeProgress().games.findLast(({ game }) => game.seed === seed && game.rules === rules);
  return readAnswers(round, saved?.game.turns ?? []);
}

export function saveAnswers(
  assigned: AssignedRound,
  name: string,
  round: PracticeRound,
  answers: readonly number[],
): void {
  const file = createRoundHandIn(assigned, name, round, answers);
  const { seed, turns, hints, rules } = file.handIn;
  noteGame([assigned.id, assigned.keyHash ?? [], seed].flat().join('-'), { seed, turns, hints, rules });
  if (player.site === null) return;
  player.site.take(file, true);
  // A package treats a round like a lesson with six steps, and must not learn which answers were right.
  for (const at of answers.keys()) mergeLessonProgress({ [assigned.id]: { [at + 1]: 'seen' } });
}
