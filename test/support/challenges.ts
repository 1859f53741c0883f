/** The built-in challenges, and games of them. */
import { ROOT } from '../../scripts/run.mjs';
import { hiddenLiar } from '../../src/core/scenario/hidden.ts';
import { type Challenge, inOrder } from '../../src/features/course/challenges/model/challenge.ts';
import type { PlayerTurn } from '../../src/features/course/challenges/model/challenge-state.ts';
import { checkHandIn } from '../../src/features/course/challenges/model/hand-in.ts';
import { seedOfName } from '../../src/features/course/challenges/model/seed.ts';
import { beginGame } from '../../src/features/course/challenges/service/begin.ts';
import { runRehearsal } from '../../src/features/course/challenges/service/play-solution.ts';
import type { GameState } from '../../src/features/course/challenges/service/state.ts';
import { courseFiles } from '../../src/features/course/cli/course-text.ts';
import { judgeExercise } from '../../src/features/teaching/grading/service.ts';

export const challenges = inOrder(courseFiles(ROOT, 'challenge'));

export function challenge(id: string): Challenge {
  const found = challenges.find((candidate) => candidate.id === id);
  if (found === undefined) throw new Error(`expected a challenge, found ${id}`);
  return found;
}

/** What a player presses for the solution of the file. */
export async function solutionOf(game: Challenge): Promise<{ seed: number; turns: readonly PlayerTurn[] }> {
  const { scene, turns } = await runRehearsal(await beginGame(game), game.solution);
  return { seed: scene.run.session.seed, turns };
}

/** A student for whom the same replica lies as in this game, so that the file's solution fits. */
export function nameWithLiarOf({ challenge: { title }, scene }: GameState): string {
  const { seed, scenario } = scene.run.session;
  const liar = (of: number) => hiddenLiar(of, scenario.protocol.replicas);
  const names = Array.from({ length: 100 }, (_, at) => `Student ${at}`);
  return names.find((name) => liar(seedOfName(name, title)) === liar(seed)) ?? '';
}

/** It always claims that the challenge is solved. */
export function handInOf({ challenge: { id }, scene, turns }: GameState, changes: object = {}) {
  const { seed } = scene.run.session;
  const handIn = { name: 'Ada', challenge: id, seed, turns, hints: 0, verdict: 'solved', ...changes };
  return { version: 2, handIn };
}

/** The grade of a hand-in, or why it cannot be read. */
export async function gradeFile(file: unknown) {
  const checked = checkHandIn(file);
  const grade = checked.ok
    ? await judgeExercise(
        checked.value,
        challenges.find(({ id }) => id === checked.value.handIn.challenge),
      )
    : checked;
  return grade.ok ? grade.value : { problem: grade.problem };
}
