/**
 * Chooses what a name hands in, so that on a shared computer nobody hands in the work of the student before.
 */
import type { HandIn } from '../model/hand-in.ts';
import { compareScores } from '../model/score.ts';
import { findOwner, noteOwner, type Solution } from './challenge-progress.ts';
import { createHandIn, type GameView, saveGame, scoreWithHints, writeHandIn } from './game.ts';
import { bestSolution, fitsName, ownerOf, player, rankedSolutions } from './student.ts';

/** The open game, or a better solution of this name. Null if the open game belongs to another name. */
export function bestHandIn(game: GameView, name: string): HandIn | null {
  const kept = findKeptSolution(game, name);
  if (kept !== undefined) return writeHandIn(game.challenge, kept, name, 'solved');
  return canHandIn(game, name) ? createHandIn(game, name) : null;
}

/** The solution that this name hands in instead of the open game. */
export function findKeptSolution(game: GameView, name: string): Solution | undefined {
  const best = bestSolution(game.challenge, name);
  return best && beats(best, game, name) ? best : undefined;
}

/** A better solution that nobody has handed in. It may be another student's, so it has to be opened first. */
export function findUnclaimedSolution(game: GameView, name: string): Solution | undefined {
  if (ownerOf(game.challenge, name) === undefined) return undefined;
  const own = bestSolution(game.challenge, name);
  const unclaimed = rankedSolutions(game.challenge).find(({ owner }) => owner === undefined);
  if (unclaimed === undefined || !beats(unclaimed, game, name)) return undefined;
  return own === undefined || compareScores(unclaimed.score, own.score) < 0 ? unclaimed : undefined;
}

/** Records that this name has handed in. */
export function claimGame(game: GameView, name: string): void {
  player.name = name;
  const owner = ownerOf(game.challenge, name);
  if (owner === undefined || game.standing.outcome !== 'solved' || !canHandIn(game, name)) return;
  // Another tab may have saved a different game meanwhile.
  saveGame(game);
  noteOwner(game.challenge.id, scoreWithHints(game), owner);
}

function canHandIn(game: GameView, name: string): boolean {
  const { challenge, seed } = game;
  const owner = findOwner(challenge.id, game);
  return fitsName(challenge, seed, name) && (owner === undefined || owner === ownerOf(challenge, name));
}

/** True if the open game is worth less to this name. */
function beats({ score }: Solution, game: GameView, name: string): boolean {
  if (game.standing.outcome !== 'solved' || !canHandIn(game, name)) return true;
  return compareScores(score, scoreWithHints(game)) < 0;
}
