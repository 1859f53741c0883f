/** Plays one turn of a game. The page, the judge and the search all play through here. */

import type { TimeUs } from '../../../../core/kernel/ids.ts';
import { formatList, show } from '../../../../core/scenario/problem.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { watchRound } from '../../../../session/playback/round.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import { limits } from '../../script/model/limits.ts';
import { type ScriptLine, singleLine } from '../../script/model/lines.ts';
import { NotNow, nullIfImpossible } from '../../script/model/mistake.ts';
import { atLine } from '../../script/service/at-line.ts';
import { afterCommands } from '../../script/service/moves.ts';
import { claimHolds, fillBlanks, seenSince } from '../../script/service/script-state.ts';
import { DELIVER, MAX_TURNS, NEXT_TRY, type PlayerTurn, WAIT } from '../model/challenge-state.ts';
import { parseEffect } from './effects.ts';
import { judgeGame } from './goal.ts';
import { describeLateLie } from './late-lie.ts';
import { type ActVariant, createOffer, liarsAfter, listOffers, listVariants } from './offers.ts';
import { type GameState, isSpent, newTry } from './state.ts';
import { afterToolMove, findToolMove } from './tools.ts';

interface RunPosition {
  readonly cursor: number;
  /** Time also passes when nothing happens, so it can be later than the last event. */
  readonly now: TimeUs;
}

/** Throws `NotNow` if the turn is not offered. */
export async function afterTurn(before: GameState, turn: PlayerTurn): Promise<GameState> {
  const { outcome, challenge, turns } = before;
  if (turns.length >= MAX_TURNS) throw new NotNow(`expected at most ${MAX_TURNS} turns, found more`);
  const game = { ...before, turns: [...turns, turn], says: null };
  if (turn === NEXT_TRY && outcome !== null && outcome !== 'solved') return nextTry(game);
  if (outcome !== null) throw new NotNow(`expected nothing after the end of the try, found ${show(turn)}`);
  const latest = game.elapsed + challenge.waitMs * 1000;
  if (turn === DELIVER) return afterDelivery(game, latest);
  if (turn === WAIT) return deliverUntil(game, latest, async ({ used }) => used.length > game.used.length);
  for (const variant of await listVariants(game)) {
    const offer = variant.turn === turn ? await createOffer(game, variant) : null;
    if (offer?.refused === null) return afterAct(game, variant);
    if (offer !== null)
      throw new NotNow(`expected an allowed action, found ${show(turn)} (${offer.refused})`);
  }
  const move = findToolMove(game, turn);
  if (move !== undefined) return judgeGame(await afterToolMove(game, move));
  throw await notOffered(game, turn);
}

/** The page keeps only the tries that count, so its games stay below this limit. */
function nextTry(game: GameState): Promise<GameState> {
  const max = game.challenge.tries * limits.tryEvents;
  if (game.events <= max) return judgeGame({ ...game, ...newTry(game.start) });
  throw new NotNow(`expected at most ${groupDigits(max)} events before another try, found more`);
}

async function notOffered(game: GameState, turn: PlayerTurn): Promise<NotNow> {
  const offers = await listOffers(game);
  const near = offers.filter(({ replica }) => turn.startsWith(`R${replica}:`));
  const names = formatList((near.length > 0 ? near : offers).map((offer) => offer.turn));
  return new NotNow(`expected an action that is offered now (${names || 'none'}), found ${show(turn)}`);
}

async function afterAct(before: GameState, { act, bind, turn }: ActVariant): Promise<GameState> {
  let game: GameState = { ...before, moves: [...before.moves, turn], used: [...before.used, act] };
  for (const line of act.steps.map(bind)) {
    if (game.outcome !== null) break;
    // As in a lesson, `until: 50 ms pass` stops before the first event that is later.
    const holds = ({ scene }: GameState) =>
      claimHolds({ ...seenSince(scene, before.scene), now: undefined }, line);
    game = line.key === 'do' ? await afterLine(game, line, true) : await deliverUntil(game, Infinity, holds);
  }
  if (game.liars.length > game.challenge.budget.liars)
    throw new NotNow(`expected at most ${game.challenge.budget.liars} liars, found more`, act.label.line);
  if (game.outcome !== null) return game;
  const say = singleLine(act.label.lines, 'say');
  return judgeGame(say === undefined ? game : { ...game, says: await fillBlanks(game.scene, bind(say)) });
}

function afterLine(game: GameState, line: ScriptLine, isPlayers: boolean): Promise<GameState> {
  return atLine(line, async () => {
    const { commands = [], change } = parseEffect(line.text, game);
    const deceit = isPlayers ? change?.deceit : undefined;
    const lateLie = game.lateLie ?? (deceit && (await describeLateLie(game, deceit, line)));
    const place = commands.length === 0 ? {} : await afterCommands(game.scene, commands);
    const liars = isPlayers ? liarsAfter(game, commands) : game.liars;
    const englishSays = change?.says ?? game.englishSays;
    return { ...game, ...change, englishSays, liars, lateLie, scene: { ...game.scene, ...place } };
  });
}

async function deliverUntil(
  before: GameState,
  latest: number,
  isDone: (game: GameState) => Promise<boolean>,
) {
  let game = before;
  for (let count = 0; count < limits.turnDeliveries; count++) {
    if (game.outcome !== null || game.elapsed >= latest || (await isDone(game))) break;
    game = await afterDelivery(game, latest);
  }
  return game;
}

async function afterDelivery(before: GameState, latest: number): Promise<GameState> {
  const { scene, start, challenge } = before;
  const begun = start.run.recording.log.index.timeOf(start.cursor - 1);
  const until = begun + Math.min(latest, challenge.endMs * 1000);
  const last = start.cursor + limits.tryEvents;
  const { cursor, now } = await deliverRound(scene.run, scene.cursor, until, last);
  const events = before.events + cursor - scene.cursor;
  const game = { ...before, scene: { ...scene, cursor, now }, elapsed: now - begun, events };
  if (cursor >= last) return cutOff(game, scene.run.recording.log.index.timeOf(cursor - 1), begun);
  if (scene.run.ended?.kind === 'failed') {
    const says = 'This run cannot be simulated any further.';
    return { ...game, outcome: 'failed', says, englishSays: says };
  }
  const seen = await judgeGame(game);
  return seen.outcome === null ? afterAdversary(seen) : seen;
}

/** The clock shows the time of the last event, and not the time that the turn was to reach. */
function cutOff(game: GameState, now: TimeUs, begun: TimeUs): GameState {
  const ms = Math.floor((now - begun) / 1000);
  const reached = `${groupDigits(ms)} ms`;
  const says =
    `This try has met the limit of ${groupDigits(limits.tryEvents)} events after ${reached}. ` +
    'The challenge needs a lower “end:” or fewer replicas.';
  return {
    ...game,
    scene: { ...game.scene, now },
    elapsed: now - begun,
    outcome: 'failed',
    isCutOff: true,
    says,
    englishSays: says,
  };
}

async function afterAdversary(before: GameState): Promise<GameState> {
  for (const act of before.challenge.adversary) {
    const strike = async (): Promise<GameState | null> => {
      const condition = singleLine(act.label.lines, 'if');
      if (isSpent(before, act) || (condition && !(await claimHolds(before.scene, condition)))) return null;
      let game: GameState = { ...before, used: [...before.used, act] };
      for (const line of act.steps) game = await afterLine(game, line, false);
      return { ...game, says: await fillBlanks(before.scene, act.label) };
    };
    const struck = await nullIfImpossible(strike());
    if (struck !== null) return judgeGame(struck);
  }
  return before;
}

/**
 * What Deliver does in a challenge. The result depends only on the events, never on how far the run has been
 * simulated, so the page and the judge stop at the same moment. Goes to the end of the round, but not beyond
 * the time `latest` or the cursor `last`.
 */
async function deliverRound(run: PageRun, from: number, latest: TimeUs, last: number): Promise<RunPosition> {
  const { recording, assembly } = run;
  const picture = recording.pictureAt(from);
  const isIdle = [...picture.flights.values()].every(({ message }) =>
    assembly.manifest.idleTypes.includes(message.type),
  );
  const watch = watchRound(run, from, picture, { waitsForPaused: true });
  let [cursor, now] = [from, latest];
  const isOver = (): boolean => {
    for (let event = recording.event(cursor); event !== undefined; event = recording.event(++cursor)) {
      if (event.at > now || cursor >= last || watch.isOverBefore(event)) return true;
      // A follower may learn a decision from routine messages alone.
      if (watch.isClosed() || (isIdle && event.kind === 'replica' && event.root !== null)) now = event.at;
    }
    return false;
  };
  await run.extend(isOver);
  isOver();
  return { cursor, now };
}
