/** Puts together what the page shows of a game beyond its rules. Grading and the search never come here. */
import { NEXT_TRY } from '../../model/challenge-state.ts';
import type { Presentation } from '../../model/presentation.ts';
import type { GameState } from '../state.ts';
import { answerTry } from './answer.ts';
import { describeBalances } from './balances.ts';
import { describeMove } from './move.ts';
import { playingShot } from './shots.ts';

/** @param history the game at its start, and after each turn but the last */
export async function presentGame(game: GameState, history: readonly GameState[]): Promise<Presentation> {
  const earlier = history.slice(game.turns.lastIndexOf(NEXT_TRY) + 1);
  const before = earlier.at(-1);
  const isEnglish = game.challenge.language === undefined;
  return {
    shot: await playingShot(game),
    move: isEnglish && before ? describeMove(before, game) : '',
    balances: isEnglish && game.outcome === 'solved' ? describeBalances(game.scene) : '',
    answer: await answerTry(game, earlier),
  };
}
