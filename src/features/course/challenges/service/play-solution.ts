/** Plays a solution or a misconception of a file, with the turns that a player would press. */
import type { ScriptLine } from '../../script/model/lines.ts';
import { atLine } from '../../script/service/at-line.ts';
import { filledLabel } from '../../script/service/blanks.ts';
import { claimHolds, seenSince, stretchOf } from '../../script/service/script-state.ts';
import { DELIVER, NEXT_TRY, WAIT } from '../model/challenge-state.ts';
import type { GameState } from './state.ts';
import { afterTurn } from './turns.ts';

/** Gives the game after each turn, up to the end of the last try. */
export async function* rehearse(
  begun: GameState,
  { lines }: Pick<ScriptLine, 'lines'>,
): AsyncGenerator<GameState, void> {
  let game = begun;
  for (const line of [...lines, null]) {
    const from = game;
    const press = async (turn: string) => {
      game = await atLine(line ?? begun.challenge.head, () => afterTurn(game, turn));
      return game;
    };
    if (line === null || line.text === NEXT_TRY) while (game.outcome === null) yield press(WAIT);
    if (line?.key === 'move')
      yield press(await atLine(line, () => filledLabel(line.text, from.scene, stretchOf(from.scene))));
    if (line?.key !== 'until') continue;
    const [, count, unit] = /^(\d+) (deliver(?:y|ies)|waits?)$/.exec(line.text) ?? [];
    const isDone = async () =>
      count === undefined
        ? claimHolds(seenSince(game.scene, from.scene), line)
        : game.turns.length - from.turns.length >= Number(count);
    while (game.outcome === null && !(await isDone())) yield press(unit?.startsWith('wait') ? WAIT : DELIVER);
  }
}

/** The game at the end of these lines. Without lines, the player only waits. */
export async function runRehearsal(
  begun: GameState,
  section: Pick<ScriptLine, 'lines'> = { lines: [] },
): Promise<GameState> {
  let last = begun;
  for await (const game of rehearse(begun, section)) last = game;
  return last;
}
