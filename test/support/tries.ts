/** Seeded tries of a challenge: random moves, and its solution with a move left out, changed or mistimed. */
import { drawAt, integerBetween, streamKey } from '../../src/core/kernel/random.ts';
import type { Challenge } from '../../src/features/course/challenges/model/challenge.ts';
import { DELIVER, NEXT_TRY, WAIT } from '../../src/features/course/challenges/model/challenge-state.ts';
import type { Presentation, TryAnswer } from '../../src/features/course/challenges/model/presentation.ts';
import { beginGame } from '../../src/features/course/challenges/service/begin.ts';
import { answerTry } from '../../src/features/course/challenges/service/explain/answer.ts';
import { presentGame } from '../../src/features/course/challenges/service/explain/present.ts';
import { listOffers } from '../../src/features/course/challenges/service/offers.ts';
import { runRehearsal } from '../../src/features/course/challenges/service/play-solution.ts';
import type { GameState } from '../../src/features/course/challenges/service/state.ts';
import { afterTurn } from '../../src/features/course/challenges/service/turns.ts';
import { nullIfImpossible } from '../../src/features/course/script/model/mistake.ts';

export interface PlayedTry extends Presentation {
  readonly title: string;
  readonly game: GameState;
  /** The first answer that came before the end, because the try was hopeless. */
  readonly early: { readonly answer: TryAnswer; readonly game: GameState } | null;
}

/** Null stands for a random move. */
type Plan = readonly (string | null)[];
/** Draws a whole number below a limit. */
type Draw = (limit: number) => number;

/** The solution and the misconceptions come first, and then `count` seeded tries. */
export async function* playTries(challenge: Challenge, count: number): AsyncGenerator<PlayedTry> {
  const begun = await beginGame(challenge);
  const solution = firstTry(await runRehearsal(begun, challenge.solution));
  yield playPlan('Solution', begun, solution, () => 0);
  for (const section of challenge.misconceptions)
    yield playPlan(section.text, begun, firstTry(await runRehearsal(begun, section)), () => 0);
  const plans = new Set<string>();
  for (let seed = 0; seed < count; seed++) {
    let counter = 0;
    const draw: Draw = (limit) =>
      integerBetween(drawAt(streamKey(seed, challenge.id), counter++), 0, limit - 1);
    const varied = vary(solution, seed, draw);
    const plan = plans.has(String(varied)) && !varied.includes(null) ? randomPlan(draw) : varied;
    plans.add(String(plan));
    yield playPlan(`Seed ${seed}`, begun, plan, draw);
  }
}

function firstTry({ turns }: GameState): Plan {
  return turns.includes(NEXT_TRY) ? turns.slice(0, turns.indexOf(NEXT_TRY)) : turns;
}

function vary(solution: Plan, seed: number, draw: Draw): Plan {
  const moves = solution.flatMap((turn, index) => (turn === DELIVER || turn === WAIT ? [] : index));
  const index = moves[draw(moves.length)];
  const without = solution.toSpliced(index, 1);
  const mistimed = without.toSpliced(draw(solution.length), 0, DELIVER, solution[index]);
  return [without, solution.with(index, null), mistimed, randomPlan(draw)][seed % 4];
}

function randomPlan(draw: Draw): Plan {
  return Array.from({ length: 1 + draw(5) }, () => [...Array(draw(3)).fill(DELIVER), null]).flat();
}

/** A move that is not offered is skipped. After the plan, the player waits for the end. */
async function playPlan(title: string, begun: GameState, plan: Plan, draw: Draw): Promise<PlayedTry> {
  const history: GameState[] = [];
  let game = begun;
  let early: PlayedTry['early'] = null;
  for (let index = 0; game.outcome === null; index++) {
    const answer = early === null && (await answerTry(game, history));
    if (answer) early = { answer, game };
    const next =
      index < plan.length
        ? await nullIfImpossible(afterTurn(game, plan[index] ?? (await randomMove(game, draw))))
        : await afterTurn(game, WAIT);
    if (next === null) continue;
    history.push(game);
    game = next;
  }
  return { ...(await presentGame(game, history)), title, game, early };
}

async function randomMove(game: GameState, draw: Draw): Promise<string> {
  const offers = (await listOffers(game)).filter(({ refused }) => refused === null);
  return offers.length === 0 ? DELIVER : offers[draw(offers.length)].turn;
}
