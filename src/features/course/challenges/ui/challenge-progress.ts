/**
 * Remembers which challenges were solved in this browser, the best solutions of each, and its open game.
 * If storage is absent, full or forbidden, they last only for this visit.
 */
import * as v from 'valibot';
import { isSameData } from '../../../../core/kernel/crypto/canonical.ts';
import { load, save } from '../../path/ui/stored.ts';
import { MAX_TURNS } from '../model/challenge-state.ts';
import { compareScores, type Score } from '../model/score.ts';

const SOLVED = 'quorumscope.challenges.1';
const GAMES = 'quorumscope.games.1';
/** A challenge keeps this many solutions: the best one for each seed and owner. */
const MAX_SOLUTIONS = 5;

const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const idSchema = v.pipe(v.string(), v.regex(/^[a-z][a-z0-9-]{0,63}$/));
const gameSchema = v.object({
  seed: whole,
  turns: v.pipe(v.array(v.pipe(v.string(), v.maxLength(200))), v.maxLength(MAX_TURNS)),
  /** How many hints were shown. */
  hints: v.pipe(whole, v.maxValue(MAX_TURNS)),
  /** The answer to the challenge's question. */
  possible: v.optional(v.boolean()),
  /** The title and the rules that it was played with. They find it again after the file is corrected. */
  title: v.optional(v.pipe(v.string(), v.maxLength(200))),
  rules: v.optional(v.pipe(v.string(), v.maxLength(64))),
  /** A student's name gave its seed. */
  isNamed: v.optional(v.boolean()),
  /** A digest of the name under which this solution was handed in. */
  owner: v.optional(whole),
});
const scoreSchema = v.object({ liars: whole, moves: whole });
const solutionSchema = v.object({ ...gameSchema.entries, score: scoreSchema });
const recordSchema = v.object({
  id: idSchema,
  best: v.optional(scoreSchema),
  game: gameSchema,
  solutions: v.optional(v.pipe(v.array(solutionSchema), v.maxLength(MAX_SOLUTIONS))),
  /** The player has restored the rule of an audit. */
  isRepaired: v.optional(v.boolean()),
});

export type SavedGame = v.InferOutput<typeof gameSchema>;
export type Solution = v.InferOutput<typeof solutionSchema>;
type StoredRecord = v.InferOutput<typeof recordSchema>;

interface Progress {
  readonly solved: readonly string[];
  readonly games: readonly StoredRecord[];
}

let unsaved: Progress | null = null;

/** Storage is read each time, because another tab may have played meanwhile. */
export function challengeProgress(): Progress {
  return unsaved ?? { solved: valid(idSchema, load(SOLVED)), games: valid(recordSchema, load(GAMES)) };
}

export function solvedChallenges(): readonly string[] {
  return challengeProgress().solved;
}

export function savedProgress(id: string): StoredRecord | undefined {
  return challengeProgress().games.find((game) => game.id === id);
}

/** @param score absent while the game is not solved */
export function noteGame(id: string, game: SavedGame, score?: Score): void {
  const solutions = score && [{ ...game, score }];
  merge({ solved: score === undefined ? [] : [id], games: [{ id, game, best: score, solutions }] });
}

export function noteRepair(id: string): void {
  const saved = savedProgress(id);
  if (saved !== undefined) merge({ solved: [], games: [{ ...saved, isRepaired: true }] });
}

export function hasRepaired(id: string): boolean {
  return savedProgress(id)?.isRepaired === true;
}

/** The open game was handed in. Its entry among the solutions passes to its owner. */
export function noteOwner(id: string, score: Score, owner: number): void {
  const progress = challengeProgress();
  const games = progress.games.map((saved) => {
    if (saved.id !== id) return saved;
    const game = { ...saved.game, owner };
    const others = saved.solutions?.filter((other) => other.owner !== undefined || !isSameGame(other, game));
    return { ...saved, game, solutions: bestOfEachSeed([{ ...game, score }, ...(others ?? [])]) };
  });
  store({ ...progress, games });
}

/** Undefined unless this is the saved open game, and somebody has handed it in. */
export function findOwner(id: string, game: SavedGame): number | undefined {
  const open = savedProgress(id)?.game;
  return open && isSameGame(open, game) ? open.owner : undefined;
}

function isSameGame(a: SavedGame, b: SavedGame): boolean {
  return isSameData([a.seed, a.turns, a.hints], [b.seed, b.turns, b.hints]);
}

/** Adds what `challengeProgress` gave in another browser. The better score and the longer game stay. */
export function mergeChallengeProgress(data: unknown): void {
  const given = v.safeParse(v.object({ solved: v.unknown(), games: v.unknown() }), data);
  if (!given.success) return;
  const open = new Map(challengeProgress().games.map(({ id, game }) => [id, game]));
  const games = valid(recordSchema, given.output.games).map((saved) => {
    const here = open.get(saved.id);
    return here !== undefined && here.turns.length > saved.game.turns.length
      ? { ...saved, game: here }
      : saved;
  });
  merge({ solved: valid(idSchema, given.output.solved), games });
}

function merge(more: Progress): void {
  const before = challengeProgress();
  const games = new Map(before.games.map((game) => [game.id, game]));
  for (const game of more.games) {
    const [best] = [games.get(game.id)?.best ?? [], game.best ?? []].flat().sort(compareScores);
    const solutions = bestOfEachSeed([...(game.solutions ?? []), ...(games.get(game.id)?.solutions ?? [])]);
    const isRepaired = game.isRepaired ?? games.get(game.id)?.isRepaired;
    games.set(game.id, {
      ...game,
      best,
      solutions: solutions.length === 0 ? undefined : solutions,
      isRepaired,
    });
  }
  const solved = [...new Set([...before.solved, ...more.solved])];
  store({ solved, games: [...games.values()] });
}

function store(all: Progress): void {
  unsaved = save(SOLVED, all.solved) && save(GAMES, all.games) ? null : all;
}

/** Of equal ones, the first stays. Practice runs never push out the solution of a name. */
function bestOfEachSeed(all: readonly Solution[]): Solution[] {
  const named = new Set(all.flatMap(({ seed, isNamed }) => (isNamed ? seed : [])));
  return all
    .toSorted(
      (a, b) => Number(named.has(b.seed)) - Number(named.has(a.seed)) || compareScores(a.score, b.score),
    )
    .filter(
      ({ seed, owner }, at, sorted) =>
        sorted.findIndex((other) => other.seed === seed && other.owner === owner) === at,
    )
    .slice(0, MAX_SOLUTIONS)
    .map((solution) => ({ ...solution, isNamed: named.has(solution.seed) || undefined }));
}

/** Keeps only the valid entries of whatever was stored. */
function valid<Schema extends v.GenericSchema>(schema: Schema, stored: unknown): v.InferOutput<Schema>[] {
  if (!Array.isArray(stored)) return [];
  return stored.flatMap((entry) => {
    const read = v.safeParse(schema, entry);
    return read.success ? [read.output] : [];
  });
}
