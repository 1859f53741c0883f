/** Plays the moves that a learner can make in the picture of a lesson's task. */
import { shuffle, streamKey } from '../../../src/core/kernel/random.ts';
import { formatSizes, readSizes } from '../../../src/features/course/lessons/model/sizes.ts';
import { readAccounts } from '../../../src/features/course/lessons/service/accounts/accounts.ts';
import { runAttempt } from '../../../src/features/course/lessons/service.ts';
import { RANGES } from '../../../src/features/course/script/model/figures/settings.ts';
import { stretchOf } from '../../../src/features/course/script/service/script-state.ts';

export const MAX_MOVES = 50;
const MAX_CLICKS = 4;
const MAX_MOMENTS = 30;

/** Each move with the answers that it makes, or with the reason why the page does not accept it. */
export async function* playMoves(played, task, limit = MAX_MOVES) {
  for (const did of await listMoves(played, task, limit)) {
    const step = await runAttempt(played, task, did);
    yield { did, problem: step.problem, answers: step.answers?.filter(({ preview }) => preview) ?? [] };
  }
}

async function listMoves(played, task, limit: number): Promise<string[]> {
  if (played.race) return sample(await listRaces(played, task), limit);
  if (played.lie) return sample(listLies(played.lie), limit);
  if (played.hasSizes) return sample(listSizes(task), limit);
  if (played.slider) return sample(listPositions(played.slider), limit);
  if (played.hasDeliveries) return sample(listDeliveries(task), limit);
  return listFaults(played, task, limit);
}

/** The same random moves in every run. */
function sample<T>(moves: T[], limit: number): T[] {
  const drawn = new Set(shuffle(moves, streamKey(1, 'moves')).slice(0, limit));
  return moves.filter((move) => drawn.has(move));
}

/** Every way to take one option of each list. */
function combine(lists: string[][]): string[][] {
  let ways: string[][] = [[]];
  for (const options of lists) ways = ways.flatMap((way) => options.map((option) => [...way, option]));
  return ways;
}

function listLies({ choice, rounds }): string[] {
  const initials = choice.options.map(({ id }) => id[0]);
  const lists = [...choice.receivers.map(() => initials), rounds.length > 0 ? rounds : ['']];
  return combine(lists).map((way) => `lie:${way.join('')}`);
}

function listSizes({ scene }): string[] {
  const numbers = Array.from({ length: RANGES.n.max }, (_, index) => `${index + 1}`);
  const allowed = combine([numbers, numbers]).map(([n, q]) => readSizes(scene.show, `n${n}q${q}`));
  return [...new Set(allowed.map(formatSizes))];
}

function listPositions({ min, max, step }): string[] {
  return Array.from({ length: (max - min) / step + 1 }, (_, index) => `${min + index * step}`);
}

function listDeliveries({ scene }): string[] {
  const { replicas } = readAccounts(stretchOf(scene));
  const lists = replicas.map(({ id, deliverable }) => ['', ...deliverable.map((letter) => `${letter}${id}`)]);
  return combine(lists)
    .slice(1)
    .map((way) => way.filter(Boolean).join());
}

/** One publication at each moment, to each audience. The chain is kept secret before and after it. */
async function listRaces(played, task): Promise<string[]> {
  const ways = combine(played.race.choice.receivers.map(() => ['b', 'a']));
  const [keep, ...audiences] = ways.map((way) => `lie:${way.join('')}`);
  const never = Array(MAX_MOMENTS).fill(keep);
  const secret = never.slice(0, (await runAttempt(played, task, never.join())).race.decisions.length);
  const published = secret.flatMap((_, moment) => audiences.map((one) => secret.with(moment, one).join()));
  return [secret.join(), ...published];
}

/** Learners seldom click much, so each number of clicks gets half of the remaining room. */
function listFaults({ tools }, { frame }, limit: number): string[] {
  const clicks = tools.flatMap(({ tool, replicas }) => {
    const messages = tool === 'drop' || tool === 'delay' ? frame.inFlight.map(({ id }) => id) : [];
    const links = replicas.flatMap((a) => replicas.filter((b) => a < b).map((b) => `${a}-${b}`));
    const targets = [...replicas, ...sample(tool === 'partition' ? links : messages, 12)];
    return targets.map((target) => `${tool}:${target}`);
  });
  const bySize = [clicks.map((click) => [click])];
  while (bySize.length < MAX_CLICKS) {
    const later = (move: string[]): string[] => clicks.slice(clicks.indexOf(move.at(-1)) + 1);
    bySize.push(bySize.at(-1).flatMap((move) => later(move).map((click) => [...move, click])));
  }
  if (bySize.flat().length <= limit) return bySize.flat().map((move) => move.join());
  const moves: string[][] = [];
  for (const alike of bySize) {
    const room = limit - moves.length;
    moves.push(...sample(alike, alike === bySize.at(-1) ? room : Math.ceil(room / 2)));
  }
  return moves.map((move) => move.join());
}
