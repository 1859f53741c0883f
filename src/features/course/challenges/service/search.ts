/**
 * Looks for a try that beats the par, or for any solution, with the acts of the challenge itself. It is no
 * proof: after the single moves and the changed solutions, it draws tries at random.
 */
import { drawAt, streamKey } from '../../../../core/kernel/random.ts';
import { limits } from '../../script/model/limits.ts';
import { nullIfImpossible } from '../../script/model/mistake.ts';
import { DELIVER, type PlayerTurn, WAIT } from '../model/challenge-state.ts';
import { compareScores } from '../model/score.ts';
import { listOffers } from './offers.ts';
import { runRehearsal } from './play-solution.ts';
import { computeScore, type GameState } from './state.ts';
import { afterTurn } from './turns.ts';

/** Single moves are tried at the start, and after this many deliveries at most. */
const MOMENTS = 12;

/** The first such game among `most` tries; null for none. */
export async function beatPar(
  begun: GameState,
  maxTries: number,
  onTry?: (number: number) => void,
): Promise<GameState | null> {
  let tried = 0;
  for await (const open of tries(begun)) {
    if (tried++ >= maxTries) break;
    onTry?.(tried);
    const game = await runRehearsal(open);
    if (game.outcome === 'solved' && compareScores(computeScore(game), game.challenge.par) < 0) return game;
  }
  return null;
}

/**
 * The first solved game among `max` tries; null for none. The search also ends at its limit on events.
 * @param known presses that may solve another seed
 */
export async function findSolution(
  begun: GameState,
  known: readonly PlayerTurn[],
  max: number,
): Promise<GameState | null> {
  let [tried, events] = [0, 0];
  for await (const open of guesses(begun, known)) {
    if (tried++ >= max || events > limits.checkEvents) break;
    const game = await runRehearsal(open);
    if (game.outcome === 'solved') return game;
    events += game.events;
  }
  return null;
}

/** Another seed often needs the same acts on other replicas. */
async function* guesses(begun: GameState, known: readonly PlayerTurn[]): AsyncGenerator<GameState, void> {
  const { replicas } = begun.scene.run.assembly.plan;
  const { moves } = begun.challenge.par;
  for (let shift = 1; shift < replicas && known.length > 0; shift++) {
    const shiftReplicas = (turn: PlayerTurn) =>
      turn.replace(/\bR(\d+)/g, (_, id) => `R${(Number(id) + shift) % replicas}`);
    yield playTurns(begun, known.map(shiftReplicas));
  }
  if (moves <= 1) yield* earlyMoves(begun);
  for (let draw = 0; ; draw++) yield drawn(begun, known, draw, moves + (draw % 2));
}

/** Each single move at the start, and after each of the first deliveries. */
async function* earlyMoves(begun: GameState): AsyncGenerator<GameState, void> {
  for (let [game, moment] = [begun, 0]; moment <= MOMENTS && game.outcome === null; moment++) {
    yield* singleMoves(game);
    game = await afterTurn(game, DELIVER);
  }
}

/** Each act that is allowed now, done. */
async function* singleMoves(game: GameState): AsyncGenerator<GameState, void> {
  for (const turn of await allowedTurns(game)) {
    const next = await nullIfImpossible(afterTurn(game, turn));
    if (next !== null) yield next;
  }
}

async function* tries(begun: GameState): AsyncGenerator<GameState, void> {
  const { turns } = await runRehearsal(begun, begun.challenge.solution);
  for (const [at, turn] of turns.entries())
    if (turn !== DELIVER && turn !== WAIT) yield playTurns(begun, turns.toSpliced(at, 1));
  yield* earlyMoves(begun);
  for (let draw = 0; ; draw++) yield drawn(begun, turns, draw, begun.challenge.par.moves - 1);
}

/** Leaves out the turns that are not possible. */
export async function playTurns(from: GameState, turns: readonly PlayerTurn[]): Promise<GameState> {
  let game = from;
  for (const turn of turns) game = (await nullIfImpossible(afterTurn(game, turn))) ?? game;
  return game;
}

/** Half of the tries begin like the solution. */
async function drawn(
  begun: GameState,
  solution: readonly PlayerTurn[],
  draw: number,
  moves: number,
): Promise<GameState> {
  let counter = 0;
  const below = (limit: number) => Math.floor(drawAt(streamKey(draw, 'challenge/search'), counter++) * limit);
  let game = await playTurns(begun, solution.slice(0, below(2) * below(solution.length)));
  const { par } = game.challenge;
  const extra = par.liars > 0 ? below(2) * par.moves : 0;
  for (let left = moves + extra - computeScore(game).moves; left > 0; left--) {
    game = await playTurns(game, Array(below(2) * below(MOMENTS / 2)).fill(below(4) === 0 ? WAIT : DELIVER));
    const turns = await allowedTurns(game);
    const at = below(turns.length);
    const next = await playTurns(game, turns.slice(at, at + 1));
    // More moves than the par can win only with fewer liars.
    if (extra === 0 || next.liars.length < par.liars) game = next;
  }
  return game;
}

async function allowedTurns(game: GameState): Promise<readonly PlayerTurn[]> {
  return (await listOffers(game)).flatMap(({ turn, refused }) => (refused === null ? turn : []));
}
