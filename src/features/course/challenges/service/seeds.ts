/** Plays a challenge with the seeds that students get, to see whether it is fair to each of them. */
import { Mistake, nullIfImpossible, toProblem } from '../../script/model/mistake.ts';
import type { Challenge } from '../model/challenge.ts';
import type { PlayerTurn } from '../model/challenge-state.ts';
import { seedOfName } from '../model/seed.ts';
import { type SeedTrial, sampleNames } from '../model/seed-trial.ts';
import { beginGame } from './begin.ts';
import { runRehearsal } from './play-solution.ts';
import { findSolution, playTurns } from './search.ts';
import type { GameState } from './state.ts';

/** If the same presses solve this many seeds in a row, that is hardly chance. */
const COPIES = 12;

/**
 * @param copy the presses that solve another student's seed
 * @param tries the budget of the search, where neither the file's solution nor the copy works
 */
export async function trySeed(
  challenge: Challenge,
  name: string,
  copy: readonly PlayerTurn[] | null,
  tries: number,
): Promise<SeedTrial> {
  const trial = { name, seed: seedOfName(name, challenge.title), turns: [], isCopySolved: false };
  try {
    const begun = await beginGame(challenge, trial.seed);
    if (isSolved(await runRehearsal(begun))) return { ...trial, outcome: 'idle' };
    if (copy !== null && (await solves(begun, copy)))
      return { ...trial, outcome: 'solved', turns: copy, isCopySolved: true };
    const own = await nullIfImpossible(runRehearsal(begun, challenge.solution));
    const game = isSolved(own) ? own : await findSolution(begun, copy ?? own?.turns ?? [], tries);
    return game === null
      ? { ...trial, outcome: 'unsolved' }
      : { ...trial, outcome: 'solved', turns: game.turns };
  } catch (error) {
    return { ...trial, outcome: 'mistake', ...toProblem(error) };
  }
}

/** True if each student has a seed, and the presses of this solved game solve all that are tried. */
export async function isSameForAll({ challenge, turns }: GameState): Promise<boolean> {
  if (challenge.seed !== 'by name') return false;
  try {
    for (const name of sampleNames(COPIES))
      if (!(await solves(await beginGame(challenge, seedOfName(name, challenge.title)), turns))) return false;
    return true;
  } catch (error) {
    if (error instanceof Mistake) return false;
    throw error;
  }
}

async function solves(begun: GameState, turns: readonly PlayerTurn[]): Promise<boolean> {
  return isSolved(await runRehearsal(await playTurns(begun, turns)));
}

function isSolved(game: GameState | null): boolean {
  return game?.outcome === 'solved';
}
