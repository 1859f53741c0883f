/**
 * A challenge while it is played: acts, deliveries, undo, and the judge's word after each of them. The page
 * only collects sessions; the judge replays them.
 */

import { isAllDone } from '../../../app/store/playback/move-shown.ts';
import { invariant } from '../../../core/kernel/assert.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Problem } from '../../../session/open/call.ts';
import { goTo, type Moment, momentNow, openRun, type Stage } from '../../frame/ui/moment.ts';
import { noteSolved } from '../../path/ui/challenge-progress.ts';
import { noteNaming } from '../../path/ui/namings.ts';
import { PLAYED_MS } from '../model/judge.ts';
import type { Statement } from '../model/statements.ts';
import type { Attempt, Challenge, HandIn, Predictions } from '../model/types.ts';
import { type Act, commandsIn, liesIn } from './acts.ts';

/** What Undo takes back. */
interface Turn {
  readonly moves: number;
  /** The replicas that were asked, and what they were told. */
  readonly asked: readonly ReplicaId[];
  readonly statements: readonly Statement[];
}

/**
 * `tried`: the run counts as one more try. `again`: it does not. `innocent`: the wrong replica was accused.
 */
export type Outcome = 'solved' | 'missed' | 'tried' | 'again' | 'innocent';

export interface Game extends Turn {
  readonly challenge: Challenge;
  readonly seed: number;
  readonly predictions: Predictions;
  /** The runs that count, with their moves. They outlast Undo and a new start. */
  readonly tries: readonly (Attempt & { readonly moves: number })[];
  readonly outcome: Outcome | null;
  /** What the last act will do. It is shown until the next turn. */
  readonly news: string | null;
  readonly trail: readonly (Turn & { readonly moment: Moment })[];
}

const FIRST_TURN = { moves: 0, asked: [], statements: [], outcome: null, news: null, trail: [] } as const;
const MAX_UNDO = 200;

export async function begin(page: Stage, challenge: Challenge, seed: number): Promise<Game | Problem> {
  const problem = await openRun(page, { kind: 'catalogue', id: challenge.scenario, seed });
  if (problem !== null) return problem;
  // The engine shows a liar that was named before.
  if (challenge.goal.goal === 'name-liar') await page.store.getState().actions.setLocalView(1);
  return { ...FIRST_TURN, challenge, seed, predictions: {}, tries: [] };
}

export async function startAgain(page: Stage, game: Game): Promise<Game | Problem> {
  const begun = await begin(page, game.challenge, game.seed);
  if ('problem' in begun || game.outcome === 'solved') return begun;
  return { ...begun, predictions: game.predictions, tries: game.tries };
}

export async function undo(page: Stage, game: Game): Promise<Game | Problem> {
  const last = game.trail.at(-1);
  if (last === undefined) return game;
  const { moment, ...turn } = last;
  return (
    (await goTo(page, moment)) ?? {
      ...game,
      ...turn,
      outcome: null,
      news: null,
      trail: game.trail.slice(0, -1),
    }
  );
}

export async function act(page: Stage, game: Game, { does }: Act): Promise<Game | Problem> {
  const { actions } = page.store.getState();
  if (does.kind === 'sit') return actions.setLocalView(does.replica).then(() => game);
  const next = { ...nextTurn(page, game), moves: game.moves + 1 };
  if (does.kind === 'commands')
    return (await actions.interveneAll(does.commands)) ? { ...next, news: does.news ?? null } : game;
  if (does.kind === 'ask') return heard(page, { ...next, asked: [...game.asked, does.replica] });
  const named = await judged(page, { ...next, predictions: { ...game.predictions, liar: does.replica } });
  if ('problem' in named || named.outcome !== 'solved') return { ...named, outcome: 'innocent' };
  noteNaming(handInOf(named, ''));
  await actions.setLocalView(null);
  return named;
}

export async function deliver(page: Stage, game: Game, left?: AbortSignal): Promise<Game | Problem> {
  const next = nextTurn(page, game);
  const before = runIn(page).frame.cursor;
  await page.store.getState().actions.move({ kind: 'round' });
  if (left?.aborted) return game;
  if (game.challenge.goal.goal === 'name-liar') return heard(page, next);
  const { frame, info } = runIn(page);
  const isOver = frame.cursor === before || isAllDone(frame, info);
  const isForked = frame.broken?.property === 'agreement';
  if (!isOver && !isForked && frame.at < PLAYED_MS * 1000) return next;
  const result = await judged(page, next, isOver);
  return 'problem' in result || result.outcome !== null || !isOver
    ? result
    : { ...result, outcome: 'missed' };
}

/** The moves of all runs that count, and of the open one. */
export function movesOf({ moves, tries, outcome }: Game): number {
  const isCounted = outcome === 'solved' || outcome === 'tried';
  return tries.reduce((sum, one) => sum + one.moves, isCounted ? 0 : moves);
}

export function handInOf({ challenge, tries, predictions, outcome }: Game, name: string): HandIn {
  const attempts = tries.map(({ moves: _, ...attempt }) => attempt);
  const verdict = outcome === 'solved' ? 'solved' : 'not solved';
  return { version: 1, handIn: { name, challenge: challenge.id, attempts, predictions, verdict } };
}

function nextTurn(page: Stage, game: Game): Game {
  const { moves, asked, statements, trail } = game;
  const turn = { moves, asked, statements, moment: momentNow(page) };
  return { ...game, outcome: null, news: null, trail: [...trail, turn].slice(-MAX_UNDO) };
}

async function heard(page: Stage, game: Game): Promise<Game> {
  const all = await page.engine.statementsTo(game.asked, runIn(page).frame.cursor);
  // What is known stays first, because the table names values in this order.
  const news = all.filter(
    ({ from, to }) => !game.statements.some((one) => one.from === from && one.to === to),
  );
  return { ...game, statements: [...game.statements, ...news] };
}

/** @param isOver nothing is left to deliver, so the run counts as played to its end */
async function judged(page: Stage, game: Game, isOver = false): Promise<Game | Problem> {
  const { frame, info } = runIn(page);
  const commands = commandsIn(info);
  const playedMs = Math.max(Math.floor(frame.at / 1000), isOver ? PLAYED_MS : 0);
  const tries = [...game.tries, { seed: game.seed, commands, playedMs, moves: game.moves }];
  const counts = game.challenge.goal.goal === 'cannot-violate';
  const hasVictim = [...liesIn(commands).values()].some((victims) => victims.length > 0);
  // A lie to nobody is no try, and the same lie at another moment is no new one.
  if (counts && (!hasVictim || game.tries.some((one) => sameLies(one.commands, commands))))
    return { ...game, outcome: 'again' };
  const judgement = await page.engine.gradeChallenge(handInOf({ ...game, tries }, ''));
  if ('problem' in judgement) return judgement;
  if (judgement.solved) noteSolved(game.challenge.id);
  if (judgement.solved) return { ...game, tries, outcome: 'solved' };
  if (!counts) return game;
  return judgement.tries > game.tries.length
    ? { ...game, tries, outcome: 'tried' }
    : { ...game, outcome: 'again' };
}

function sameLies(one: Attempt['commands'], other: Attempt['commands']): boolean {
  return JSON.stringify([...liesIn(one)]) === JSON.stringify([...liesIn(other)]);
}

function runIn({ store }: Stage) {
  const { frame, info } = store.getState();
  invariant(frame !== null && info !== null, 'expected an open run');
  return { frame, info };
}
