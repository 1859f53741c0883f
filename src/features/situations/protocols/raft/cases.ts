/**
 * Splits a table into cases, which together cover every history that fits it. A case gives each unknown entry
 * a term, and names the entries whose commit explains the commit indexes. Its logs can still be open: they
 * then say what each replica stores at least.
 */

import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { Explanation } from '../../model/situation.ts';
import {
  type ArgumentId,
  argue,
  explainLostElection,
  findContradiction,
  findDroppedRule,
  unknown,
} from './arguments.ts';
import { findUncommitted } from './commit-rule.ts';
import { findLostElection } from './history.ts';
import { conflicts, entriesOf, type Log, lastTerm, logOf, replicasWhere, startsWith } from './logs.ts';
import { findRoleConflict } from './role-arguments.ts';
import {
  ANY,
  hasRoles,
  knownPart,
  listElections,
  mayHaveLeader,
  mayReach,
  possibleHolders,
  type Table,
  voteOf,
} from './table.ts';

/** The number of tables that one search examines. */
const MAX_TABLES = 800;
/** Planning for stated roles and votes is slow, so a search tries it for only this many tables. */
const MAX_PLANS = 60;

/** Remembers whether a search has covered everything, because a "no" counts only then. */
export class Search {
  /** The answer that replaces a "no", if the search has left something out. */
  doubt: Explanation | undefined;
  /** The first table that was ruled out. */
  firstFailure: { readonly table: Table; readonly obstacle: Explanation } | undefined;
  private remaining = MAX_TABLES;
  private plans = 0;

  get isExhausted(): boolean {
    return this.remaining <= 0;
  }

  /** False if the table is impossible, or if the search has reached its limit. */
  admits(table: Table): boolean {
    if (this.isExhausted) return false;
    this.remaining--;
    if (this.isExhausted) this.doubt ??= unknown('There are too many ways to fill in the unknown entries.');
    const obstacle = findObstacle(table);
    if (obstacle?.answer !== 'no') return true;
    this.firstFailure ??= { table, obstacle };
    return false;
  }

  mayPlan(table: Table): boolean {
    return !hasRoles(table) || this.plans++ < MAX_PLANS;
  }

  /** The cases that follow are complete only if this argument holds. */
  reliesOn(table: Table, argument: ArgumentId): void {
    this.doubt ??= findDroppedRule(table, argument);
  }
}

/** An argument that no history ends in this table, whatever its unknown parts are. */
export function findObstacle(table: Table): Explanation | undefined {
  const contradiction = findContradiction(table) ?? findRoleConflict(table);
  if (contradiction !== undefined) return contradiction;
  const uncommitted = findUncommitted(table);
  if (uncommitted !== undefined) return argue(table, uncommitted);
  const election = findLostElection(keepKnownParts(table));
  return election === null ? undefined : explainLostElection(table, election);
}

/** Cuts each log before its first unknown term. What holds for the result holds for every case. */
export function keepKnownParts(table: Table): Table {
  const { logs, open } = table;
  const cut = [...logs.keys()].filter((id) => open.includes(id) || logOf(logs, id).includes(ANY));
  return { ...table, logs: logs.map(knownPart), open: cut };
}

export function* listCases(table: Table, search: Search): Generator<Table> {
  const rows = [...table.logs.keys()].filter((row) => table.commits[row]);
  const lowestFirst = rows.toSorted((a, b) => (table.commits[a] ?? 0) - (table.commits[b] ?? 0));
  for (const filled of chooseTerms(table, search)) yield* explainCommits(filled, lowestFirst, search);
}

function* chooseTerms(table: Table, search: Search): Generator<Table> {
  if (!search.admits(table)) return;
  const row = table.logs.findIndex((log) => log.includes(ANY));
  if (row < 0) return yield* chooseLeaderTerm(table, search);
  search.reliesOn(table, 'no-majority');
  const log = logOf(table.logs, row);
  const column = log.indexOf(ANY);
  const least = log[column - 1] ?? 1;
  const most = log.slice(column).find((term) => term !== ANY) ?? Number.POSITIVE_INFINITY;
  const inColumn = table.logs.map((other) => other[column] ?? ANY);
  const terms = new Set([...inColumn, ...listUsefulTerms(table, row)]);
  for (const term of terms) {
    if (term >= least && term <= most)
      yield* chooseTerms(withLog(table, row, log.with(column, term)), search);
  }
}

/** A leader whose term is unknown most likely leads the latest one, but it may also be outdated. */
function* chooseLeaderTerm(table: Table, search: Search): Generator<Table> {
  const row = table.roles.findIndex((role, id) => role === 'leader' && table.terms[id] === null);
  if (row < 0) return yield table;
  search.reliesOn(table, 'no-majority');
  const latest = Math.max(...listNamedTerms(table));
  const terms = listUsefulTerms(table, row).filter((term) => term >= lastTerm(logOf(table.logs, row)));
  const outdated = terms.filter((term) => term < latest).reverse();
  for (const term of [...terms.filter((later) => later >= latest), ...outdated])
    yield* chooseTerms({ ...table, terms: table.terms.with(row, term) }, search);
}

function* explainCommits(table: Table, rows: readonly ReplicaId[], search: Search): Generator<Table> {
  const [row, ...rest] = rows;
  if (row === undefined) return yield table;
  const entry = logOf(table.logs, row).slice(0, table.commits[row] ?? 0);
  const latest = table.terms[row] ?? Number.POSITIVE_INFINITY;
  for (const next of supposeCommitted(table, entry, latest, search))
    yield* explainCommits(next, rest, search);
}

/** The ways in which the entry was committed by term `latest`: in its own term, or with a later entry. */
export function* supposeCommitted(
  table: Table,
  entry: Log,
  latest: number,
  search: Search,
): Generator<Table> {
  search.reliesOn(table, 'commit-rule');
  const isInTime = (log: Log): boolean => lastTerm(log) <= latest;
  const committing = (base: Table, log: Log): Table => ({ ...base, committed: [...base.committed, log] });
  if (table.committed.some((log) => startsWith(log, entry) && isInTime(log))) return yield table;
  // This case supposes least about the logs, so it covers the others.
  const direct = committing(table, entry);
  if (search.admits(direct)) return yield direct;

  const tried = new Set<string>();
  const isNewCarrier = (log: Log): boolean =>
    startsWith(log, entry) && log.length > entry.length && log.at(-2) !== log.at(-1) && !tried.has(`${log}`);
  for (const log of entriesOf(table.logs).filter(isNewCarrier).filter(isInTime)) {
    tried.add(`${log}`);
    const supposed = committing(table, log);
    if (search.admits(supposed)) yield supposed;
  }
  // An entry that the table does not show needs a majority of open logs.
  const holders = possibleHolders(table, entry).filter((id) => table.open.includes(id));
  if (holders.length < table.voting.needed) return;
  for (const row of holders) {
    for (const longer of extendLog(table, row, (log) => !conflicts(log, entry) && isInTime(log), search)) {
      const log = logOf(longer.logs, row);
      const supposed = committing(longer, log);
      if (!isNewCarrier(log) || !search.admits(supposed)) continue;
      tried.add(`${log}`);
      yield supposed;
    }
  }
}

/**
 * The ways in which an open log can go on, as far as it stays `isWanted`: with entries that others store, and
 * then with one entry for each further term. More entries of one term would win no further election.
 */
export function* extendLog(
  table: Table,
  row: ReplicaId,
  isWanted: (log: Log) => boolean,
  search: Search,
): Generator<Table> {
  if (!table.open.includes(row)) return;
  search.reliesOn(table, 'no-majority');
  const own = logOf(table.logs, row);
  const queue = [own];
  for (const entry of entriesOf(table.logs)) {
    if (entry.length <= own.length || !startsWith(entry, own) || !isWanted(entry)) continue;
    const longer = withLog(table, row, entry);
    if (!search.admits(longer)) continue;
    queue.unshift(entry);
    yield longer;
  }

  const named = listNamedTerms(table);
  const unused = listUnusedTerms(table, row);
  // The loop also visits the logs that it adds to the queue.
  for (const log of queue) {
    // A further new entry helps only if it passes a term that the table names.
    const isNew = unused.includes(lastTerm(log));
    const least = isNew ? Math.min(...named.filter((term) => term > lastTerm(log))) : lastTerm(log) + 1;
    for (const term of unused.filter((later) => later >= least)) {
      if (search.isExhausted) return;
      const next = [...log, term];
      const longer = withLog(table, row, next);
      if (!isWanted(next) || !search.admits(longer)) continue;
      queue.push(next);
      yield longer;
    }
  }
}

/** Whether the replica's log may go on until it is new enough, while it stays `isWanted`. */
export function mayCatchUp(
  table: Table,
  row: ReplicaId,
  goal: { isWanted(log: Log): boolean; isNewEnough(log: Log): boolean },
  search: Search,
): boolean {
  const own = logOf(table.logs, row);
  if (goal.isNewEnough(own)) return true;
  if (!table.open.includes(row)) return false;
  search.reliesOn(table, 'no-majority');
  // This saves the long search if not even the newest entry would do.
  const known = entriesOf(table.logs).filter((entry) => startsWith(entry, own) && goal.isWanted(entry));
  const invented = listUnusedTerms(table, row).map((term) => [...own, term]);
  if (![...known, ...invented].some(goal.isNewEnough)) return false;
  for (const { logs } of extendLog(table, row, goal.isWanted, search)) {
    if (goal.isNewEnough(logOf(logs, row))) return true;
  }
  return false;
}

/** Ends the open logs early, but gives a leader its own entries, and a majority each committed one. */
export function closeLogs(table: Table): Table {
  if (table.open.length === 0) return table;
  let closed = table;
  for (const { term, leader } of listElections(table)) {
    const newest = entriesOf(table.logs).findLast((entry) => lastTerm(entry) === term) ?? [];
    if (table.open.includes(leader) && startsWith(newest, logOf(closed.logs, leader)))
      closed = withLog(closed, leader, newest);
  }
  for (const entry of table.committed.toSorted((a, b) => b.length - a.length)) {
    const holders = possibleHolders(closed, entry);
    const lacking = holders.filter((id) => !startsWith(logOf(closed.logs, id), entry));
    const missing = table.voting.needed - (holders.length - lacking.length);
    for (const id of lacking.slice(0, Math.max(0, missing))) closed = withLog(closed, id, entry);
  }
  return { ...closed, open: [] };
}

/** A vote belongs to a term. These are a few guesses for the voters whose terms the table leaves unknown. */
export function* guessVoterTerms(table: Table): Generator<Table> {
  const voters = replicasWhere(table.logs, (_, id) => table.terms[id] === null && voteOf(table, id) !== null);
  if (voters.length === 0) return yield table;
  const latest = Math.max(...listNamedTerms(table));
  const tried = new Set<string>();
  for (const first of [latest, latest + 1, latest + 2, 0]) {
    let guess = table;
    for (const id of voters) {
      const terms = [
        guess.terms[voteOf(table, id) ?? id] ?? first,
        first,
        lastTerm(logOf(table.logs, id)),
        latest + 1,
        latest + 2,
      ];
      const options = [...new Set(terms)].map((term) => ({ ...guess, terms: guess.terms.with(id, term) }));
      guess = options.find((option) => findObstacle(option) === undefined) ?? guess;
    }
    if (voters.every((id) => guess.terms[id] !== null) && !tried.has(`${guess.terms}`)) yield guess;
    tried.add(`${guess.terms}`);
  }
}

function withLog(table: Table, row: ReplicaId, log: Log): Table {
  return { ...table, logs: table.logs.with(row, log) };
}

function listNamedTerms({ logs, terms, led }: Table): readonly number[] {
  return [...new Set([0, ...logs.flat(), ...terms, ...led.map(({ term }) => term)])]
    .filter((term) => term !== null)
    .filter((term) => term >= 0);
}

/**
 * The terms that are worth trying in this log, in ascending order. Between a named term and a new one, there
 * may be one term for each replica in which a leader only copies entries. A wider gap allows nothing more.
 */
function listUsefulTerms(table: Table, row: ReplicaId): readonly number[] {
  const length = table.logs.length + 2;
  const near = listNamedTerms(table).flatMap((term) => Array.from({ length }, (_, at) => term + at));
  return [...new Set(near)].filter((term) => term > 0 && mayReach(table, row, term)).sort((a, b) => a - b);
}

/** The useful terms of which the table shows no entry. The likeliest come first: just above all entries. */
function listUnusedTerms(table: Table, row: ReplicaId): readonly number[] {
  const used = new Set(table.logs.flat());
  const highest = Math.max(0, ...used);
  const unused = listUsefulTerms(table, row).filter((term) => !used.has(term) && mayHaveLeader(table, term));
  return [...unused.filter((term) => term > highest), ...unused.filter((term) => term < highest).reverse()];
}
