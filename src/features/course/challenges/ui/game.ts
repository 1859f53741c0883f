/**
 * A challenge on the page. The page only collects turns, and the engine says what they lead to. Each change
 * is saved, so a game outlasts the browser.
 */

import type { PageServices } from '../../../../app/store/hooks/use-store.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { wholeSentence } from '../../../../core/text/names.ts';
import type { EngineApi } from '../../../../engine/engine.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { isCustomId } from '../../path/model/custom-file.ts';
import { isPreview, notifyEditor } from '../../path/ui/preview.ts';
import { type Clip, getClipPlayer } from '../../picture/ui/clip-player.ts';
import type { Challenge } from '../model/challenge.ts';
import { type ChallengeState, NEXT_TRY, type PlayerTurn, WAIT } from '../model/challenge-state.ts';
import { asksWhy } from '../model/explanation.ts';
import type { HandIn } from '../model/hand-in.ts';
import type { MenuLie } from '../model/menu-lie.ts';
import type { Presentation, Repair } from '../model/presentation.ts';
import { compareScores, type Score, withHints } from '../model/score.ts';
import { isSimilarTitle, likeliestFirst, rulesId } from '../model/versions.ts';
import { challengeCalls } from './calls.ts';
import { queueCaughtLiar } from './caught-liars.ts';
import {
  challengeProgress,
  findOwner,
  hasRepaired,
  noteGame,
  noteRepair,
  type SavedGame,
  savedProgress,
} from './challenge-progress.ts';
import { findExplanation } from './kept-explanations.ts';
import { bestSolution, fitsName, ownSeed, player, titleOfSeed } from './student.ts';

export interface GameView extends SavedGame, Presentation {
  readonly challenge: Challenge;
  /** Today's text. A saved game may go on with an earlier one. */
  readonly current?: Challenge | undefined;
  readonly standing: ChallengeState;
  /** The last turn as the picture plays it, and the game before it. Without a turn, the clip is empty. */
  readonly clip: Clip;
  readonly before: ChallengeState;
  /** A hint, or why the last turn was impossible. It is shown until the next turn. */
  readonly aside?: { readonly hint: number } | Problem;
  /** The lies that are open on the ring. Any other turn closes them. */
  readonly lying?: Lying | undefined;
  /** True if the player wants to go on with a try that can no longer succeed. */
  readonly playsOn?: boolean | undefined;
  /** Present while a solved audit is shown with its rule restored. */
  readonly repair?: Repair | undefined;
}

export interface Lying {
  readonly liar: ReplicaId;
  readonly lies: readonly MenuLie[];
  /** The index of the one that is shown. */
  readonly shown: number;
  /** The number of turns when they were opened. The later turns are the player's selection. */
  readonly since: number;
}

const MAX_REPLAYS = 10;

/** A player waits many times, so a long wait hurries. In ms. */
const TURN_MS = 4000;

type Unplayed = Omit<GameView, 'standing' | 'clip' | 'before' | 'aside' | 'seed' | keyof Presentation> & {
  readonly seed: number | undefined;
};

/** Goes on with the saved game, unless the address or the player's name asks for another seed. */
export async function openGame(
  page: PageServices,
  challenge: Challenge,
  asked?: number,
): Promise<GameView | Problem> {
  await replayEarlierWork(page.engine, challenge);
  const own = player.name === '' ? undefined : ownSeed(challenge, player.name);
  const seed = challenge.seed === 'fixed' ? own : (asked ?? own);
  const saved = savedProgress(challenge.id)?.game;
  const resumed = saved && (seed ?? saved.seed) === saved.seed && (await resumeGame(page, challenge, saved));
  if (!resumed) return shown(page, { challenge, seed, turns: [], hints: 0 });
  const isRepaired =
    resumed.audit !== null && resumed.standing.outcome === 'solved' && hasRepaired(challenge.id);
  return isRepaired ? restoreRule(page, resumed) : resumed;
}

export async function openSolution(
  page: PageServices,
  game: GameView,
  solution: SavedGame,
): Promise<GameView | Problem> {
  const opened = await resumeGame(page, game.current ?? game.challenge, solution);
  return opened ?? { ...game, aside: { problem: 'That solution no longer fits this challenge.' } };
}

/** If a built-in challenge has changed since the game was saved, the game continues with its earlier text. */
async function resumeGame(
  page: PageServices,
  current: Challenge,
  saved: SavedGame,
): Promise<GameView | null> {
  const resume = async (texts: readonly Challenge[]): Promise<GameView | null> => {
    for (const challenge of texts) {
      const resumed = await shown(page, { ...saved, challenge, current });
      if (!('problem' in resumed)) return resumed;
    }
    return null;
  };
  const unchanged =
    (saved.turns.length === 0 || saved.rules === rulesId(current)) && (await resume([current]));
  if (unchanged) return unchanged;
  const { loadEarlierTexts } = await import('./earlier.ts');
  return resume(likeliestFirst(current, await loadEarlierTexts(current), saved.rules));
}

/** Several turns play as one clip. */
export async function takeTurn(
  page: PageServices,
  game: GameView,
  ...turns: PlayerTurn[]
): Promise<GameView> {
  const next = await shown(page, { ...game, turns: [...game.turns, ...turns] }, game.standing);
  return 'problem' in next ? { ...game, aside: { problem: wholeSentence(next.problem) } } : next;
}

/** Presses Wait until the try is over. The engine's limit on turns ends the loop otherwise. */
export async function runToEnd(page: PageServices, game: GameView): Promise<GameView> {
  const waits: PlayerTurn[] = [];
  let standing: ChallengeState | Problem = game.standing;
  while (!('problem' in standing) && standing.outcome === null) {
    waits.push(WAIT);
    standing = await challengeCalls(page.engine).playChallenge(game.challenge.text, game.seed, [
      ...game.turns,
      ...waits,
    ]);
  }
  return takeTurn(page, game, ...waits);
}

export function replaceTurns(
  page: PageServices,
  game: GameView,
  turns: readonly PlayerTurn[],
): Promise<GameView | Problem> {
  return shown(page, { ...game, turns: [...turns], playsOn: false });
}

export function playOn(page: PageServices, game: GameView): Promise<GameView | Problem> {
  return shown(page, { ...game, playsOn: true });
}

/** Plays the winning try of an audit again, with its rule restored. The saved solution does not change. */
export async function restoreRule(page: PageServices, game: GameView): Promise<GameView | Problem> {
  const repair = await challengeCalls(page.engine).repairChallenge(
    game.challenge.text,
    game.seed,
    game.turns,
  );
  if ('problem' in repair) return repair;
  noteRepair(game.challenge.id);
  const { shot } = repair;
  const clip = { session: shot.session, from: shot.from, to: shot.to, maxMs: 2 * TURN_MS };
  const problem = await getClipPlayer(page).start(clip);
  const standing = { ...game.standing, checklist: repair.checklist };
  const checklist = repair.checklist.map((item) => ({ ...item, state: 'open' as const }));
  return problem ?? { ...game, repair, shot, clip, standing, before: { ...standing, checklist } };
}

export function undo(page: PageServices, game: GameView): Promise<GameView | Problem> {
  return replaceTurns(page, game, game.turns.slice(0, -1));
}

/** The tries that count and the hints stay, until the challenge is solved. */
export function startAgain(page: PageServices, game: GameView): Promise<GameView | Problem> {
  const { seed, turns, standing } = game;
  const challenge = game.current ?? game.challenge;
  if (standing.outcome === 'solved') return shown(page, { challenge, seed, turns: [], hints: 0 });
  const kept = turns.slice(0, standing.counted.turns);
  if (kept.length === 0) return replaceTurns(page, { ...game, challenge }, []);
  return replaceTurns(page, game, [...kept, NEXT_TRY]);
}

/** The next hint. After the last one, those that were paid for come again. */
export function withNextHint(game: GameView): GameView {
  const { hints, aside, standing } = game;
  const count = standing.words.hints.length;
  if (hints < count) return saveGame({ ...game, hints: hints + 1, aside: { hint: hints } });
  return { ...game, aside: { hint: aside !== undefined && 'hint' in aside ? (aside.hint + 1) % count : 0 } };
}

export function withPrediction(game: GameView, possible: boolean): GameView {
  return saveGame({ ...game, possible });
}

/** Null until the challenge is solved, and without a prediction or an answer. */
export function isPredictionRight({ challenge: { answer }, possible, standing }: GameView): boolean | null {
  if (standing.outcome !== 'solved' || possible === undefined || answer === undefined) return null;
  return possible === (answer === 'yes');
}

export function scoreWithHints({ standing, hints }: GameView): Score {
  return withHints(standing.score, hints);
}

export function createHandIn(game: GameView, name: string): HandIn {
  const verdict = game.standing.outcome === 'solved' ? 'solved' : 'not solved';
  return writeHandIn(game.challenge, { ...game, rules: rulesId(game.challenge) }, name, verdict);
}

export function writeHandIn(
  challenge: Challenge,
  game: SavedGame,
  name: string,
  verdict: HandIn['handIn']['verdict'],
): HandIn {
  const { seed, turns, hints, possible } = game;
  const predictions = possible === undefined ? {} : { possible };
  const [id, title] = [challenge.id, titleOfSeed(challenge, seed)];
  const handIn = { name, challenge: id, title, seed, turns, hints, predictions, verdict };
  // The id of a teacher's challenge already identifies its text, but not the version of its tools.
  const rules = isCustomId(id) && challenge.tools.length === 0 ? undefined : game.rules;
  const { keyHash } = challenge;
  return {
    version: 2,
    handIn: {
      ...handIn,
      ...(rules !== undefined && { rules }),
      ...(keyHash && { keyHash }),
      ...(asksWhy(challenge) && { explanation: findExplanation(id, seed) }),
    },
  };
}

async function shown(
  page: PageServices,
  game: Unplayed,
  before?: ChallengeState,
): Promise<GameView | Problem> {
  const next = await showGame(page, game, before);
  return 'problem' in next ? next : saveGame(next);
}

/**
 * Shows a game without saving it.
 * @param before the game before its last turn, from which the picture plays; absent: it jumps
 */
export async function showGame(
  page: PageServices,
  game: Unplayed,
  before?: ChallengeState,
): Promise<GameView | Problem> {
  const { challenge, current, turns, hints, possible, playsOn } = game;
  const standing = await challengeCalls(page.engine).playChallenge(challenge.text, game.seed, turns);
  if ('problem' in standing) return standing;
  const { seed, evidence, outcome } = standing;
  const presented = await challengeCalls(page.engine).presentChallenge(challenge.text, seed, turns);
  if ('problem' in presented) return presented;
  const answer = playsOn && outcome === null ? null : presented.answer;
  const { shot } = answer ?? presented;
  const isHidden = evidence !== null && outcome !== 'solved';
  if (evidence !== null && !isHidden) queueCaughtLiar(challenge.text, seed, turns);
  const start = before === undefined || turns.at(-1) === NEXT_TRY ? standing : before;
  const viewer = isHidden ? (page.store.getState().frame?.viewer ?? 1) : undefined;
  const from = Math.min(start.cursor, shot.from);
  const clip = { session: shot.session, from, to: shot.to, viewer, maxMs: TURN_MS };
  const problem = await getClipPlayer(page).start(clip);
  const played = { challenge, current, seed, turns, hints, possible, playsOn };
  return problem ?? { ...played, ...presented, answer, shot, standing, clip, before: start };
}

/** True at the end of a try, and while the page explains why it can no longer succeed. */
export function isJudged({ standing, answer }: GameView): boolean {
  return standing.outcome !== null || Boolean(answer);
}

/** True until the changed rule of an audit is restored. The run's own captions would give it away. */
export function hidesRule({ audit, repair }: GameView): boolean {
  return audit !== null && repair === undefined;
}

/** The game without the outcome of its last turn. The page shows it while that turn still plays. */
export function withoutLastOutcome(game: GameView): GameView {
  const { standing, before } = game;
  const { checklist, outcome, says, language, comment, counted, ms } = before;
  const offers = standing.outcome === null ? standing.offers : before.offers;
  return {
    ...game,
    answer: null,
    stall: '',
    standing: { ...standing, checklist, outcome, says, language, comment, counted, ms, offers },
  };
}

export function saveGame(game: GameView): GameView {
  const { challenge, seed, turns, hints, possible, standing } = game;
  const score = standing.outcome === 'solved' ? scoreWithHints(game) : undefined;
  const origin = { title: titleOfSeed(challenge, seed), rules: rulesId(challenge) };
  const isNamed = seed === ownSeed(challenge, player.name);
  const owner = findOwner(challenge.id, game);
  noteGame(challenge.id, { seed, turns, hints, possible, ...origin, isNamed, owner }, score);
  sendToSite(game);
  if (score !== undefined) notifyEditor({ turns, score: standing.score });
  return game;
}

/** Does nothing without a course site, or for a run that is not the student's. */
export function sendToSite(game: GameView): void {
  const { site } = player;
  if (site === null || !fitsName(game.challenge, game.seed, site.student)) return;
  const score = scoreWithHints(game);
  const best = bestSolution(game.challenge, site.student)?.score ?? score;
  const isBest = game.standing.outcome === 'solved' && compareScores(score, best) === 0;
  site.take(createHandIn(game, site.student), isBest);
}

/**
 * Takes over solutions from before a teacher corrected the file, which gives it another id. A solution counts
 * only if it still solves the challenge.
 */
async function replayEarlierWork(engine: EngineApi, challenge: Challenge): Promise<void> {
  if (savedProgress(challenge.id)?.solutions !== undefined) return;
  // The best one is noted last, and so becomes the open game.
  for (const game of candidatesFor(challenge).slice(0, MAX_REPLAYS).reverse()) {
    const standing = await challengeCalls(engine).playChallenge(challenge.text, game.seed, game.turns);
    if ('problem' in standing || standing.outcome !== 'solved') continue;
    const replayed = { ...game, seed: standing.seed, rules: rulesId(challenge) };
    noteGame(challenge.id, replayed, withHints(standing.score, game.hints));
  }
}

function candidatesFor(challenge: Challenge): readonly SavedGame[] {
  const { solved, games } = challengeProgress();
  // An earlier release and a course site keep only one game, which may be the solution.
  if (solved.includes(challenge.id)) return [savedProgress(challenge.id)?.game ?? []].flat();
  if (!isCustomId(challenge.id) || isPreview() || player.site !== null) return [];
  const rules = rulesId(challenge);
  return games
    .flatMap(({ id, solutions = [] }) => (isCustomId(id) ? solutions : []))
    .filter((game) => game.rules === rules || isSimilarTitle(game.title ?? '', challenge.title));
}
