/** Finds the moment of a try at which the `when:` of each explanation first holds. */
import { getOrInsert } from '../../../../../core/kernel/maps/remembered.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import { unlessMistake } from '../../../script/model/mistake.ts';
import { atLine } from '../../../script/service/at-line.ts';
import { fillForParsing } from '../../../script/service/blanks.ts';
import { type ClaimExpression, parseClaim } from '../../../script/service/expressions.ts';
import { playLines, type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import type { TryExplanation } from '../../model/challenge.ts';
import type { GameState } from '../state.ts';

export interface Moment {
  readonly scene: ScriptState;
  /** The game before the turn that holds the moment. Absent at the start and at the end of a try. */
  readonly before?: GameState | undefined;
}

type Moments = ReadonlyMap<TryExplanation, Moment>;

/** A turn with more instants than this is sampled evenly. */
const MAX_INSTANTS = 200;

/** The moments up to each game, so that every turn is searched only once. */
const known = new WeakMap<GameState, Promise<Moments>>();

/** @param games one try, at its start and after each turn */
export async function findMoments(games: readonly GameState[]): Promise<Moments> {
  let moments: Moments = new Map();
  for (const [index, game] of games.entries())
    moments = await getOrInsert(known, game, () => searchTurn(games[index - 1], game, moments));
  return moments;
}

/** The scene in which explanations can read the number of the player's moves. */
export function withMoves({ scene, moves }: GameState): ScriptState {
  return { ...scene, names: new Map([['moves', moves.length], ...scene.names]) };
}

/** The scene after the lines `let:` and `show:` of an explanation. */
export async function prepareScene(scene: ScriptState, { lines }: ScriptLine): Promise<ScriptState> {
  const settings = lines.filter(({ key }) => key === 'let' || key === 'show');
  return (await playLines(settings, scene, {})) ?? scene;
}

async function searchTurn(
  before: GameState | undefined,
  game: GameState,
  earlier: Moments,
): Promise<Moments> {
  const moments = new Map(earlier);
  // A parsed claim remembers the events that it has counted.
  const claims = new Map<string, ClaimExpression>();
  const holds = (scene: ScriptState, line: ScriptLine): Promise<boolean> =>
    atLine(line, () => {
      const text = fillForParsing(line.text, scene, stretchOf(scene));
      return getOrInsert(claims, text, () => parseClaim(text, scene))(stretchOf(scene));
    });
  for (const scene of listInstants((before ?? game).scene.cursor, withMoves(game)))
    for (const item of game.challenge.explanations)
      if (item.when && !moments.has(item) && (await unlessMistake(holds(scene, item.when))))
        moments.set(item, { scene, before });
  return moments;
}

/** The scenes after each instant of a turn. */
function listInstants(from: number, end: ScriptState): readonly ScriptState[] {
  const { index } = end.run.recording.log;
  const cursors: number[] = [];
  for (let cursor = from + 1; cursor < end.cursor; cursor++)
    if (index.timeOf(cursor) > index.timeOf(cursor - 1)) cursors.push(cursor);
  const stride = Math.ceil(cursors.length / MAX_INSTANTS);
  const sample = cursors.filter((_, position) => position % stride === 0);
  return [...sample.map((cursor) => ({ ...end, cursor, now: index.timeOf(cursor - 1) })), end];
}
