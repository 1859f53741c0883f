/**
 * Finds every history that ends in a table. It tries, round by round, which values get a polka. That includes
 * polkas that no honest replica sees, because a lying leader can show one later.
 */

import {
  countPolkasLeft,
  hasDecided,
  knownDecision,
  listRounds,
  listValues,
  maxPolkas,
  precommitsNeeded,
  prevotesNeeded,
  type Row,
  type Table,
} from '../table.ts';
import { choosePaths, type Decision, type History } from './demands.ts';
import {
  canEndIn,
  endsIn,
  extendPath,
  findPolkaRounds,
  listProposals,
  type Polkas,
  type Proposal,
} from './paths.ts';

/** Only tables with many rounds, or too many liars and many unknown cells, come near it. */
const MAX_PATHS = 300_000;
const MAX_PATHS_OF_PROBE = 30_000;
const MAX_SPARE_POLKAS = 2;

export interface Search {
  readonly table: Table;
  /** The shortest come first. */
  readonly histories: readonly History[];
  /** If false, a history may be missing, so the search proves no "no". */
  readonly isComplete: boolean;
  /** The last rounds were tried only without polkas, so a "no" holds only about all later rounds together. */
  readonly hasQuietRounds?: true;
}

interface Limits {
  readonly histories: number;
  readonly paths: number;
  /** Allows only so many polkas beyond those that the table names, and none for a new value. */
  readonly unnamedPolkas?: number;
}

/** The first rounds of a history. */
type Beginning = Omit<History, 'decisions'>;

/** A short search for one history, for the many variants of a table that explain a "no". */
export function probe(table: Table): 'possible' | 'impossible' | 'unknown' {
  const { histories, isComplete } = search(table, { histories: 1, paths: MAX_PATHS_OF_PROBE });
  if (histories.length > 0) return 'possible';
  return isComplete ? 'impossible' : 'unknown';
}

export function findHistories(table: Table): Search {
  const all = search(table, { histories: MAX_PATHS, paths: MAX_PATHS });
  return all.isComplete || all.histories.length > 0 ? all : findSimpleHistories(table);
}

/** Where there are too many histories to try them all, tries those with the fewest polkas. */
export function findSimpleHistories(table: Table): Search {
  for (let unnamedPolkas = 0; unnamedPolkas <= table.values.length + MAX_SPARE_POLKAS; unnamedPolkas++) {
    const { histories, isComplete } = search(table, { histories: 1, paths: MAX_PATHS, unnamedPolkas });
    if (histories.length > 0 || !isComplete) return { table, histories, isComplete: false };
  }
  return { table, histories: [], isComplete: false };
}

/** Continues each history with rounds that have no polka, up to the table's named round. */
export function addQuietRounds({ histories, isComplete }: Search, table: Table): Search {
  const longer = histories.map((history) => {
    let { polkas, options } = history;
    while (polkas.length <= table.namedRound) {
      polkas = [...polkas, []];
      options = table.rows.map((row, index) =>
        (options[index] ?? [])
          .flatMap((path) => extendPath(table, path, []))
          .filter((path) => endsIn(path, row)),
      );
    }
    return { ...history, polkas, options };
  });
  return { table, histories: longer, isComplete, hasQuietRounds: true };
}

function search(table: Table, limits: Limits): Search {
  const start = table.rows.map(({ replica }) => [{ replica, steps: [], lock: null, valid: null }]);
  let beginnings: readonly Beginning[] = [{ polkas: [], options: start }];
  const histories: History[] = [];
  let paths = 0;
  for (const round of listRounds(table.maxRound)) {
    const longer: Beginning[] = [];
    for (const beginning of addRound(table, beginnings, limits)) {
      paths += beginning.options.reduce((sum, own) => sum + own.length, 1);
      if (paths > limits.paths || histories.length >= limits.histories)
        return { table, histories, isComplete: false };
      if (!hasEnoughPrevotes(table, beginning)) continue;
      longer.push(beginning);
      if (round >= table.namedRound) histories.push(...finish(table, beginning));
    }
    beginnings = longer;
  }
  // Liars that can decide by themselves need no polka, and the search does not try that.
  return { table, histories, isComplete: precommitsNeeded(table) > 0 };
}

function* addRound(table: Table, beginnings: readonly Beginning[], limits: Limits): Generator<Beginning> {
  for (const { polkas, options } of beginnings) {
    for (const proposals of listOutcomes(table, polkas)) {
      const longer = [...polkas, proposals];
      if (!leavesRoom(table, longer) || !isSimpleEnough(table, longer, limits)) continue;
      const extended = table.rows.map((row, index) =>
        (options[index] ?? [])
          .flatMap((path) => extendPath(table, path, proposals))
          .filter((path) => canEndIn(table, path, row)),
      );
      yield { polkas: longer, options: extended };
    }
  }
}

function isSimpleEnough(table: Table, polkas: Polkas, { unnamedPolkas }: Limits): boolean {
  if (unnamedPolkas === undefined) return true;
  const unnamed = polkas.flatMap((proposals, round) =>
    proposals.filter(({ value }) => !isNamed(table, value, round)),
  );
  return unnamed.length <= unnamedPolkas && unnamed.every(({ value }) => value !== table.newValue);
}

function isNamed({ rows }: Table, value: string, round: number): boolean {
  return rows.some((row) =>
    [row.lock, row.valid, knownDecision(row)].some((cell) => cell?.value === value && cell.round === round),
  );
}

/** Every value in the table needs a polka, so enough rounds must be left for those that have had none. */
function leavesRoom(table: Table, polkas: Polkas): boolean {
  const waiting = listValues(table.rows).filter((value) => findPolkaRounds(polkas, value).length === 0);
  return waiting.length <= countPolkasLeft(table, polkas.length);
}

/** The sets of proposals that may get a polka in the next round. Each has the polkas that the table names. */
function listOutcomes(table: Table, earlier: Polkas): readonly (readonly Proposal[])[] {
  const round = earlier.length;
  let outcomes: readonly (readonly Proposal[])[] = [[]];
  for (const value of [...table.values, table.newValue]) {
    const withValue = outcomes
      .filter((outcome) => outcome.length < maxPolkas(table, round))
      .flatMap((outcome) => listProposals(table, earlier, round, value).map((each) => [...outcome, each]));
    outcomes = isNamed(table, value, round) ? withValue : [...outcomes, ...withValue];
  }
  return outcomes.toSorted((a, b) => a.length - b.length);
}

/** A quick test of the latest round, which spares the search most of its dead ends. */
function hasEnoughPrevotes(table: Table, { polkas, options }: Beginning): boolean {
  if (options.some((paths) => paths.length === 0)) return false;
  return (polkas.at(-1) ?? []).every(({ value }) => {
    const voters = options.filter((paths) => paths.some(({ steps }) => steps.at(-1)?.prevote === value));
    return voters.length >= prevotesNeeded(table);
  });
}

/** The histories that end with these rounds: one for each way to place the table's decisions in them. */
function finish(table: Table, { polkas, options }: Beginning): readonly History[] {
  const ending = table.rows.map((row, index) => (options[index] ?? []).filter((path) => endsIn(path, row)));
  if (ending.some((paths) => paths.length === 0)) return [];
  return listDecisions(table.rows, polkas)
    .map((decisions) => ({ polkas, decisions, options: ending }))
    .filter((history) => choosePaths(table, history) !== null);
}

/** Unless their rounds are stated, all who decide a value can do so in one round, the latest first. */
function listDecisions(rows: readonly Row[], polkas: Polkas): readonly (readonly Decision[])[] {
  const decided = rows.filter(hasDecided);
  let ways: readonly (readonly Decision[])[] = [[]];
  for (const value of new Set(decided.map(({ decision }) => decision))) {
    const deciders = decided.filter(({ decision }) => decision === value);
    const rounds = findPolkaRounds(polkas, value).toReversed();
    const stated = deciders.flatMap(({ decisionRound }) => decisionRound ?? []);
    if (!stated.every((round) => rounds.includes(round))) return [];
    const byRound = rounds.map((round) =>
      deciders.map(({ replica, decisionRound }) => ({ replica, value, round: decisionRound ?? round })),
    );
    ways = ways.flatMap((way) => byRound.map((decisions) => [...way, ...decisions]));
  }
  return ways;
}
