/**
 * Remembers which challenges were solved in this browser, the best score of each, and its open game. If
 * storage is absent, full or forbidden, they last only for this visit.
 */
import * as v from 'valibot';
import { load, save } from '../../path/ui/stored.ts';
import { compareScores, type Score } from '../model/score.ts';
import { MAX_TURNS } from '../model/standing.ts';

const SOLVED = 'quorumscope.challenges.1';
const GAMES = 'quorumscope.games.1';
const MAX_CHALLENGES = 100;

const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const idSchema = v.pipe(v.string(), v.regex(/^[a-z][a-z0-9-]{0,63}$/));
const gameSchema = v.object({
  seed: whole,
  turns: v.pipe(v.array(v.pipe(v.string(), v.maxLength(200))), v.maxLength(MAX_TURNS)),
  /** How many hints were shown. */
  hints: v.pipe(whole, v.maxValue(MAX_TURNS)),
  /** The answer to the challenge's question. */
  possible: v.optional(v.boolean()),
});
const recordSchema = v.object({
  id: idSchema,
  best: v.optional(v.object({ liars: whole, moves: whole })),
  game: gameSchema,
});

export type SavedGame = v.InferOutput<typeof gameSchema>;
type Kept = v.InferOutput<typeof recordSchema>;

interface Progress {
  readonly solved: readonly string[];
  readonly games: readonly Kept[];
}

let unsaved: Progress | null = null;

/** Storage is read each time, because another tab may have played meanwhile. */
export function challengeProgress(): Progress {
  return unsaved ?? { solved: valid(idSchema, load(SOLVED)), games: valid(recordSchema, load(GAMES)) };
}

export function solvedChallenges(): readonly string[] {
  return challengeProgress().solved;
}

export function keptOf(id: string): Kept | undefined {
  return challengeProgress().games.find((one) => one.id === id);
}

/** @param score absent while the game is not solved */
export function noteGame(id: string, game: SavedGame, score?: Score): void {
  merge({ solved: score === undefined ? [] : [id], games: [{ id, game, best: score }] });
}

/** Adds what `challengeProgress` gave in another browser. The better score and the longer game stay. */
export function mergeChallengeProgress(data: unknown): void {
  const given = v.safeParse(v.object({ solved: v.unknown(), games: v.unknown() }), data);
  if (!given.success) return;
  const games = valid(recordSchema, given.output.games).map((one) => {
    const here = keptOf(one.id)?.game;
    return here !== undefined && here.turns.length > one.game.turns.length ? { ...one, game: here } : one;
  });
  merge({ solved: valid(idSchema, given.output.solved), games });
}

function merge(more: Progress): void {
  const before = challengeProgress();
  const games = new Map(before.games.map((one) => [one.id, one]));
  for (const one of more.games) {
    const [best] = [games.get(one.id)?.best ?? [], one.best ?? []].flat().sort(compareScores);
    games.set(one.id, { ...one, best });
  }
  const solved = [...new Set([...before.solved, ...more.solved])].slice(-MAX_CHALLENGES);
  const all = { solved, games: [...games.values()].slice(-MAX_CHALLENGES) };
  const hasMove = more.games.some(({ game }) => game.turns.length > 0);
  unsaved = save(SOLVED, all.solved, hasMove) && save(GAMES, all.games, hasMove) ? null : all;
}

/** Keeps only the valid entries of whatever was stored. */
function valid<Schema extends v.GenericSchema>(schema: Schema, stored: unknown): v.InferOutput<Schema>[] {
  if (!Array.isArray(stored)) return [];
  return stored.slice(0, MAX_CHALLENGES).flatMap((entry) => {
    const read = v.safeParse(schema, entry);
    return read.success ? [read.output] : [];
  });
}
