/**
 * Explains a try with the first of the file's explanations that fits it, or else lets the narrator tell it.
 */
import { withFullStop } from '../../../../../core/text/names.ts';
import { listFacts } from '../../../lessons/service/narrator/facts.ts';
import { requireLine, singleLine } from '../../../script/model/lines.ts';
import { unlessMistake } from '../../../script/model/mistake.ts';
import { msAt } from '../../../script/service/reading.ts';
import { claimHolds, fillBlanks } from '../../../script/service/script-state.ts';
import type { TryExplanation } from '../../model/challenge.ts';
import { DELIVER, MAX_TURNS, WAIT } from '../../model/challenge-state.ts';
import type { TryAnswer } from '../../model/presentation.ts';
import { type GameState, hidesLiar } from '../state.ts';
import { afterTurn } from '../turns.ts';
import { findMoments, type Moment, prepareScene, withMoves } from './moments.ts';
import { explainedShot, playingShot, shownWords } from './shots.ts';

/** Going back into a Wait replaces it with at most this many presses of Deliver. */
const MAX_DELIVERIES = 50;

/** @param earlier the same try, at its start and after each turn but the last */
export async function answerTry(game: GameState, earlier: readonly GameState[]): Promise<TryAnswer | null> {
  const { outcome, challenge } = game;
  if (outcome === 'solved' || outcome === 'again' || game.isCutOff) return null;
  const moments = await findMoments([...earlier, game]);
  for (const item of challenge.explanations.filter(({ isHopeless }) => isHopeless || outcome !== null)) {
    const moment = item.when === undefined ? { scene: withMoves(game) } : moments.get(item);
    const answer = moment && (await unlessMistake(explainWith(item, moment, game)));
    if (answer) return answer;
  }
  return needsNarrator(game) ? narrateTry(game) : null;
}

/** Null if the explanation does not fit the end of the try. */
async function explainWith(item: TryExplanation, moment: Moment, game: GameState): Promise<TryAnswer | null> {
  const { label, missed } = item;
  if (missed !== undefined && game.ticks[missed - 1] === 'done') return null;
  const scene = await prepareScene(moment.scene, label);
  const end = { ...game.scene, names: new Map([...scene.names, ...withMoves(game).names]) };
  const condition = singleLine(label.lines, 'if');
  if (condition !== undefined && !(await claimHolds(end, condition))) return null;
  const caption = await fillBlanks(scene, requireLine(label, 'explain'));
  const back = moment.before && (await stopBefore(scene.cursor, moment.before, game));
  const shot = await explainedShot(scene, (back ?? game).scene.cursor, caption, item, game.challenge);
  const ms = msAt(scene.run, scene.cursor) - msAt(scene.run, game.start.cursor);
  const event = back ? { name: await fillBlanks(scene, label), ms, turns: back.turns } : null;
  return { shot, line: label.line, event };
}

/** A Wait may begin long before the cursor, so it is taken apart into its deliveries. */
async function stopBefore(cursor: number, before: GameState, { turns }: GameState): Promise<GameState> {
  if (turns[before.turns.length] !== WAIT) return before;
  let game = before;
  while (game.turns.length < Math.min(before.turns.length + MAX_DELIVERIES, MAX_TURNS)) {
    const next = await afterTurn(game, DELIVER);
    if (next.scene.cursor >= cursor || next.outcome !== null) break;
    game = next;
  }
  return game;
}

/** The narrator speaks English, and would give a hidden liar or a changed rule away. */
function needsNarrator(game: GameState): boolean {
  const { outcome, says, lateLie, challenge } = game;
  const isExplained = says !== null && says !== lateLie;
  const hasSecret = hidesLiar(game) || challenge.flaw !== undefined;
  return outcome === 'failed' && !isExplained && challenge.language === undefined && !hasSecret;
}

async function narrateTry(game: GameState): Promise<TryAnswer> {
  const facts = await listFacts({ scene: game.start, words: shownWords(game) }, game.scene);
  const caption = [game.lateLie ?? '', ...facts].filter(Boolean).map(withFullStop).join(' ');
  return { shot: { ...(await playingShot(game)), caption }, line: null, event: null };
}
