/** Plays a variation of a try, and keeps the game after each turn, which its explanation needs. */
import { nullIfImpossible } from '../../../script/model/mistake.ts';
import { type PlayerTurn, WAIT } from '../../model/challenge-state.ts';
import type { GameState } from '../state.ts';
import { afterTurn } from '../turns.ts';

/**
 * Leaves out the turns that are not possible, and then waits until the try is over.
 * @param earlier the try so far, at its start and after each turn
 */
export async function replayToEnd(
  earlier: readonly GameState[],
  turns: readonly PlayerTurn[],
): Promise<readonly GameState[]> {
  const games = [...earlier];
  const press = async (turn: PlayerTurn): Promise<boolean> => {
    const last = games.at(-1);
    const next = last && (await nullIfImpossible(afterTurn(last, turn)));
    if (next) games.push(next);
    return Boolean(next);
  };
  for (const turn of turns) await press(turn);
  // The engine refuses a turn after the end of the try, and beyond its limit on turns.
  let isOpen = true;
  while (isOpen) isOpen = await press(WAIT);
  return games;
}
