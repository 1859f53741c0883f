/** Plays one turn of a game. The page, the judge and the search all play through here. */
import { listed, show } from '../../../core/scenario/problem.ts';
import { type Line, single } from '../../script/model/lines.ts';
import { NotNow, unlessNotNow } from '../../script/model/mistake.ts';
import { atLine } from '../../script/service/at-line.ts';
import { afterCommands } from '../../script/service/moves.ts';
import { holdsIn, seenSince, wordsIn } from '../../script/service/scene.ts';
import { DELIVER, MAX_TURNS, NEXT_TRY, type Turn, WAIT } from '../model/standing.ts';
import { effectOf } from './effects.ts';
import { judged } from './goal.ts';
import { liarsAfter, offerOf, offersOf, type Variant, variantsOf } from './offers.ts';
import { type Game, isSpent, newTry } from './state.ts';
import { delivered } from './time.ts';

/** The most events of a try, and the most deliveries of a turn. */
const MAX_EVENTS = 50_000;
const MAX_DELIVERIES = 2_000;

/** Throws `NotNow` if the turn is not offered. */
export async function afterTurn(before: Game, turn: Turn): Promise<Game> {
  const { outcome, challenge, turns } = before;
  if (turns.length >= MAX_TURNS) throw new NotNow(`expected at most ${MAX_TURNS} turns, found more`);
  const game = { ...before, turns: [...turns, turn], says: null };
  if (turn === NEXT_TRY && outcome !== null && outcome !== 'solved')
    return judged({ ...game, ...newTry(game.start) });
  if (outcome !== null) throw new NotNow(`expected nothing after the end of the try, found ${show(turn)}`);
  const latest = game.elapsed + challenge.waitMs * 1000;
  if (turn === DELIVER) return afterDelivery(game, latest);
  if (turn === WAIT) return deliverUntil(game, latest, async ({ used }) => used.length > game.used.length);
  for (const variant of await variantsOf(game)) {
    const offer = variant.turn === turn ? await offerOf(game, variant) : null;
    if (offer?.refused === null) return afterAct(game, variant);
    if (offer !== null) throw new NotNow(`expected an allowed act, found ${show(turn)} (${offer.refused})`);
  }
  throw await notOffered(game, turn);
}

async function notOffered(game: Game, turn: Turn): Promise<NotNow> {
  const offers = await offersOf(game);
  const near = offers.filter(({ replica }) => turn.startsWith(`R${replica}:`));
  const names = listed((near.length > 0 ? near : offers).map((one) => one.turn));
  return new NotNow(`expected an act that is offered now (${names || 'none'}), found ${show(turn)}`);
}

async function afterAct(before: Game, { act, bind, turn }: Variant): Promise<Game> {
  let game: Game = { ...before, moves: [...before.moves, turn], used: [...before.used, act] };
  for (const line of act.steps.map(bind)) {
    if (game.outcome !== null) break;
    // As in a lesson, `until: 50 ms pass` stops before the first event that is later.
    const holds = ({ scene }: Game) => holdsIn({ ...seenSince(scene, before.scene), now: undefined }, line);
    game = line.key === 'do' ? await afterLine(game, line, true) : await deliverUntil(game, Infinity, holds);
  }
  if (game.liars.length > game.challenge.budget.liars)
    throw new NotNow(`expected at most ${game.challenge.budget.liars} liars, found more`, act.label.line);
  if (game.outcome !== null) return game;
  const say = single(act.label.lines, 'say');
  return judged(say === undefined ? game : { ...game, says: await wordsIn(game.scene, bind(say)) });
}

function afterLine(game: Game, line: Line, isPlayers: boolean): Promise<Game> {
  return atLine(line, async () => {
    const { commands = [], change } = effectOf(line.text, game);
    const place = commands.length === 0 ? {} : await afterCommands(game.scene, commands);
    const liars = isPlayers ? liarsAfter(game, commands) : game.liars;
    return { ...game, ...change, liars, scene: { ...game.scene, ...place } };
  });
}

async function deliverUntil(before: Game, latest: number, isDone: (game: Game) => Promise<boolean>) {
  let game = before;
  for (let count = 0; count < MAX_DELIVERIES; count++) {
    if (game.outcome !== null || game.elapsed >= latest || (await isDone(game))) break;
    game = await afterDelivery(game, latest);
  }
  return game;
}

async function afterDelivery(before: Game, latest: number): Promise<Game> {
  const { scene, start, challenge } = before;
  const begun = start.run.recording.log.index.timeOf(start.cursor - 1);
  const until = begun + Math.min(latest, challenge.endMs * 1000);
  const { cursor, now } = await delivered(scene.run, scene.cursor, until, start.cursor + MAX_EVENTS);
  const game = { ...before, scene: { ...scene, cursor, now }, elapsed: now - begun };
  if (cursor - start.cursor >= MAX_EVENTS || scene.run.ended?.kind === 'failed')
    return { ...game, outcome: 'failed', says: 'This run cannot be simulated any further.' };
  const seen = await judged(game);
  return seen.outcome === null ? afterAdversary(seen) : seen;
}

async function afterAdversary(before: Game): Promise<Game> {
  for (const act of before.challenge.adversary) {
    const strike = async (): Promise<Game | null> => {
      const condition = single(act.label.lines, 'if');
      if (isSpent(before, act) || (condition && !(await holdsIn(before.scene, condition)))) return null;
      let game: Game = { ...before, used: [...before.used, act] };
      for (const line of act.steps) game = await afterLine(game, line, false);
      return { ...game, says: await wordsIn(before.scene, act.label) };
    };
    const struck = await unlessNotNow(strike());
    if (struck !== null) return judged(struck);
  }
  return before;
}
