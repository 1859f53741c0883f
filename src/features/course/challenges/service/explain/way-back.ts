/**
 * Finds the move that has lost a try. The try is played again from before each of its moves, the latest
 * first, with no further move. The move is the cause if that run gets past the defeating event, unless the
 * rest of the file's solution still wins after it.
 */
import { unlessMistake } from '../../../script/model/mistake.ts';
import type { TryAnswer } from '../../model/presentation.ts';
import { runRehearsal } from '../play-solution.ts';
import type { GameState } from '../state.ts';
import { answerTry } from './answer.ts';
import { findMoments } from './moments.ts';
import { replayToEnd } from './replay.ts';

/** Each costs a whole try. */
const MAX_SUSPECTS = 6;

/**
 * If no move has caused the event, the player has failed to prevent it, and goes back to just before it.
 * @param games the try, at its start and after each turn
 */
export async function withWayBack(answer: TryAnswer, games: readonly GameState[]): Promise<TryAnswer> {
  const { event } = answer;
  if (event === null) return answer;
  const suspects = games.flatMap((before, index) => {
    const move = games[index + 1]?.moves[before.moves.length];
    const isBeforeEvent = before.scene.cursor < answer.shot.to;
    return move !== undefined && isBeforeEvent ? { before, index, move } : [];
  });
  for (const { before, index, move } of suspects.slice(-MAX_SUSPECTS).reverse()) {
    const without = await replayToEnd(games.slice(0, index + 1), []);
    if (!(await getsFurther(without, answer, games))) continue;
    if (await canBeCompleted(games.slice(0, index + 2))) break;
    return { ...answer, event: { ...event, name: `“${move}”`, turns: before.turns } };
  }
  return answer;
}

/** True if the turns of the solution that this try lacks would win it. */
async function canBeCompleted(games: readonly GameState[]): Promise<boolean> {
  const [begun] = games;
  const solution = begun?.challenge.solution;
  if (begun === undefined || solution === undefined) return false;
  const solved = await unlessMistake(runRehearsal(begun, solution));
  const rest = [...(solved?.turns ?? [])];
  for (const turn of games.at(-1)?.turns ?? []) if (rest.includes(turn)) rest.splice(rest.indexOf(turn), 1);
  return (await replayToEnd(games, rest)).at(-1)?.outcome === 'solved';
}

/**
 * True if the event of the answer never happens in this try, and it ticks more of the goal or is defeated
 * later.
 */
async function getsFurther(
  games: readonly GameState[],
  { line, event }: TryAnswer,
  failed: readonly GameState[],
): Promise<boolean> {
  const last = games.at(-1);
  if (last === undefined || event === null) return false;
  const happened = [...(await findMoments(games)).keys()];
  if (happened.some(({ label }) => label.line === line)) return false;
  if (countFirstTicks(games) > countFirstTicks(failed)) return true;
  const other = (await answerTry(last, games.slice(0, -1)))?.event;
  return !other || other.ms > event.ms;
}

/** The number of items of the goal that are ticked at the end, up to the first that is not. */
function countFirstTicks(games: readonly GameState[]): number {
  const ticks = games.at(-1)?.ticks ?? [];
  const missed = ticks.findIndex((tick) => tick !== 'done');
  return missed < 0 ? ticks.length : missed;
}
