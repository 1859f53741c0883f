/**
 * A challenge on the page. The page only collects turns, and the engine says what they lead to. Each change
 * is saved, so a game outlasts the browser.
 */

import { type Clip, clipPlayerOf } from '../../../app/player/clip-player.ts';
import type { Page } from '../../../app/store/hooks/use-store.ts';
import { wholeSentence } from '../../../core/text/names.ts';
import type { Problem } from '../../../session/open/call.ts';
import { queueCaughtLiar } from '../../path/ui/caught-liars.ts';
import { tellEditor } from '../../path/ui/preview.ts';
import type { Challenge } from '../model/challenge.ts';
import type { HandIn } from '../model/hand-in.ts';
import { compareScores, type Score, withHints } from '../model/score.ts';
import { NEXT_TRY, type Standing, type Turn } from '../model/standing.ts';
import { keptOf, noteGame, type SavedGame } from './challenge-progress.ts';
import { player, siteSeed } from './student.ts';
export interface Game extends SavedGame {
  readonly challenge: Challenge;
  readonly standing: Standing;
  /** The last turn as the picture plays it, and the game before it. Without a turn, the clip is empty. */
  readonly clip: Clip;
  readonly before: Standing;
  /** A hint, or why the last turn was impossible. It is shown until the next turn. */
  readonly aside?: { readonly hint: number } | Problem;
}

/** A player waits many times, so a long wait hurries. In ms. */
const TURN_MS = 4000;

type Unplayed = Omit<Game, 'standing' | 'clip' | 'before' | 'aside' | 'seed'> & {
  readonly seed: number | undefined;
};

/** Goes on with the saved game, unless the address asks for another seed. */
export async function begin(page: Page, challenge: Challenge, asked?: number): Promise<Game | Problem> {
  const seed = challenge.seed === 'fixed' ? undefined : (asked ?? siteSeed(challenge));
  const saved = keptOf(challenge.id)?.game;
  const resumed =
    saved && (seed ?? saved.seed) === saved.seed && (await shown(page, { ...saved, challenge }));
  // The file may have changed since the game was saved.
  return resumed && !('problem' in resumed) ? resumed : shown(page, { challenge, seed, turns: [], hints: 0 });
}

export async function take(page: Page, game: Game, turn: Turn): Promise<Game> {
  const next = await shown(page, { ...game, turns: [...game.turns, turn] }, game.standing);
  return 'problem' in next ? { ...game, aside: { problem: wholeSentence(next.problem) } } : next;
}

export function undo(page: Page, game: Game): Promise<Game | Problem> {
  return shown(page, { ...game, turns: game.turns.slice(0, -1) });
}

/** The tries that count and the hints stay, until the challenge is solved. */
export function startAgain(page: Page, game: Game): Promise<Game | Problem> {
  const { challenge, seed, turns, standing } = game;
  if (standing.outcome === 'solved') return shown(page, { challenge, seed, turns: [], hints: 0 });
  const kept = turns.slice(0, standing.counted.turns);
  return shown(page, { ...game, turns: kept.length === 0 ? [] : [...kept, NEXT_TRY] });
}

/** The next hint. After the last one, those that were paid for come again. */
export function hinted(game: Game): Game {
  const { hints, aside, standing } = game;
  const count = standing.words.hints.length;
  if (hints < count) return saved({ ...game, hints: hints + 1, aside: { hint: hints } });
  return { ...game, aside: { hint: aside !== undefined && 'hint' in aside ? (aside.hint + 1) % count : 0 } };
}

export function predicted(game: Game, possible: boolean): Game {
  return saved({ ...game, possible });
}

export function scoreOf({ standing, hints }: Game): Score {
  return withHints(standing.score, hints);
}

export function handInOf(game: Game, name: string): HandIn {
  const { challenge, seed, turns, hints, possible, standing } = game;
  const predictions = possible === undefined ? {} : { possible };
  const verdict = standing.outcome === 'solved' ? 'solved' : 'not solved';
  const { id, title } = challenge;
  return { version: 2, handIn: { name, challenge: id, title, seed, turns, hints, predictions, verdict } };
}

async function shown(page: Page, game: Unplayed, before?: Standing): Promise<Game | Problem> {
  const next = await staged(page, game, before);
  return 'problem' in next ? next : saved(next);
}

/**
 * Shows a game without saving it.
 * @param before the game before its last turn, from which the picture plays; absent: it jumps
 */
export async function staged(page: Page, game: Unplayed, before?: Standing): Promise<Game | Problem> {
  const { challenge, turns, hints, possible } = game;
  const standing = await page.engine.playChallenge(challenge.text, game.seed, turns);
  if ('problem' in standing) return standing;
  const { session, cursor, seed, evidence, outcome } = standing;
  const isHidden = evidence !== null && outcome !== 'solved';
  if (evidence !== null && !isHidden) queueCaughtLiar(challenge.text, seed, turns);
  const start = before === undefined || turns.at(-1) === NEXT_TRY ? standing : before;
  const viewer = isHidden ? (page.store.getState().frame?.viewer ?? 1) : undefined;
  const clip = { session, from: Math.min(start.cursor, cursor), to: cursor, viewer, maxMs: TURN_MS };
  const problem = await clipPlayerOf(page).start(clip);
  return problem ?? { challenge, seed, turns, hints, possible, standing, clip, before: start };
}

/** The game as it is told while its last turn still plays. What the turn leads to is left out. */
export function untold(game: Game): Game {
  const { standing, before } = game;
  const { checklist, outcome, says, counted, ms } = before;
  const offers = standing.outcome === null ? standing.offers : before.offers;
  return { ...game, standing: { ...standing, checklist, outcome, says, counted, ms, offers } };
}

function saved(game: Game): Game {
  const { challenge, seed, turns, hints, possible, standing } = game;
  const score = standing.outcome === 'solved' ? scoreOf(game) : undefined;
  noteGame(challenge.id, { seed, turns, hints, possible }, score);
  const best = keptOf(challenge.id)?.best;
  const isBest = score !== undefined && compareScores(score, best ?? score) === 0;
  if (seed === (siteSeed(challenge) ?? seed)) player.site?.take(handInOf(game, player.site.student), isBest);
  if (score !== undefined) tellEditor({ turns, score: standing.score });
  return game;
}
