/**
 * Rules out that an entry was committed. By Figure 2, a leader commits only an entry of its own term that a
 * majority stores, and with it all entries before it.
 */

import { joinWithAnd, plural } from '../../../../core/text/names.ts';
import type { Place } from '../../model/situation.ts';
import { type Argument, besideMajority } from './arguments.ts';
import { conflicts, entriesOf, findLastEntry, type Log, lastTerm, logOf, startsWith } from './logs.ts';
import {
  entryName,
  inWords,
  knownPart,
  leaderOf,
  listElections,
  mayHaveLeader,
  mayReach,
  otherReplicas,
  placeOf,
  possibleHolders,
  type Table,
} from './table.ts';

type Objection = Pick<Argument, 'reason' | 'groups'> & { readonly clash: readonly Place[] };

/** Why the commit indexes, or the entries that we suppose to be committed, do not fit the logs. */
export function findUncommitted(table: Table): Argument | undefined {
  for (const entry of table.committed.toReversed()) {
    const objection = objectToCommit(table, entry);
    if (objection !== undefined) return toArgument(table, entry, objection);
  }
  for (const [row, log] of table.logs.entries()) {
    const entry = knownPart(log).slice(0, table.commits[row] ?? 0);
    const objection = findMinority(table, entry);
    if (objection !== undefined) return toArgument(table, entry, objection);
  }
  return undefined;
}

function describeCommit({ commits, offset, name }: Table, row: number): string {
  const commit = commits[row];
  return `${name(row)} has ${commit ? `commit index ${commit + offset}` : 'committed nothing'}`;
}

function toArgument(table: Table, entry: Log, { clash, ...objection }: Objection): Argument {
  const claimants = [...table.logs.keys()].filter(
    (row) => (table.commits[row] ?? 0) >= entry.length && startsWith(logOf(table.logs, row), entry),
  );
  const claims = claimants.slice(0, 1).map((row) => `${describeCommit(table, row)}.`);
  return {
    ...objection,
    reason: [...claims, objection.reason].join(' '),
    argument: 'commit-rule',
    headline: `No, ${entryName(table, entry)} cannot have been committed.`,
    marks: { clash: [...claimants.map((row) => ({ row, detail: 'commit' })), ...clash] },
  };
}

/** Why the leader of the entry's own term cannot have committed it. */
export function objectToCommit(table: Table, entry: Log): Objection | undefined {
  return (
    findMinority(table, entry) ??
    findCommittedRival(table, entry) ??
    findLaterRival(table, entry) ??
    findLaterLeader(table, entry) ??
    findUnawareLeader(table, entry)
  );
}

function copies({ logs }: Table, entry: Log): readonly Place[] {
  const rows = [...logs.keys()].filter((row) => startsWith(logOf(logs, row), entry));
  return rows.map((row) => ({ row, column: entry.length - 1 }));
}

function findMinority(table: Table, entry: Log): Objection | undefined {
  const holders = possibleHolders(table, entry);
  if (holders.length >= table.voting.needed) return undefined;
  const isCertain = copies(table, entry).length === holders.length;
  const stores = isCertain ? plural(holders.length, 'stores', 'store') : 'can store';
  return {
    reason:
      `Only ${table.name(...holders)} ${stores} ${entryName(table, entry)}. A committed entry was ` +
      `stored by at least ${inWords(table.voting.needed, 'replica')}, and none of them ever deletes it.`,
    groups: besideMajority(table, 'Lack the entry', otherReplicas(table, holders)),
    clash: copies(table, entry),
  };
}

function findCommittedRival(table: Table, entry: Log): Objection | undefined {
  const rival = table.committed.find((other) => conflicts(entry, other));
  if (rival === undefined) return undefined;
  return {
    reason: `No log can hold both ${entryName(table, entry)} and the committed ${entryName(table, rival)}.`,
    groups: besideMajority(table, `May store ${entryName(table, rival)}`, possibleHolders(table, rival)),
    clash: [...copies(table, entry), ...copies(table, rival)],
  };
}

function findLaterRival(table: Table, entry: Log): Objection | undefined {
  const rival = entriesOf(table.logs.map(knownPart)).find(
    (other) => lastTerm(other) > lastTerm(entry) && !startsWith(other, entry),
  );
  if (rival === undefined) return undefined;
  const term = lastTerm(rival);
  return {
    reason:
      `The leader of term ${term} was elected without ${entryName(table, entry)}, so no majority stored ` +
      'the entry by then. A later leader commits it only together with an entry of its own term, and no ' +
      'such entry can have been committed.',
    groups: besideMajority(table, 'May store it now', possibleHolders(table, entry), `Voted in term ${term}`),
    clash: [...copies(table, entry), ...copies(table, rival)],
  };
}

function findLaterLeader(table: Table, entry: Log): Objection | undefined {
  const holders = possibleHolders(table, entry);
  const later = listElections(table).find(
    ({ term, leader }) => term > lastTerm(entry) && !holders.includes(leader),
  );
  if (later === undefined) return undefined;
  return {
    reason:
      `${table.name(later.leader)} won term ${later.term}, but lacks ${entryName(table, entry)}. A leader ` +
      'has every entry that was committed in an earlier term (Leader Completeness).',
    groups: besideMajority(table, 'May store it now', holders, `Voted in term ${later.term}`),
    clash: [...copies(table, entry), placeOf(table, later)],
  };
}

/**
 * A leader that commits an entry raises its own commit index. A restart resets that to 0, and only a later
 * leader could then raise it again. Without a later leader, it also keeps all entries of its term.
 */
function findUnawareLeader(table: Table, entry: Log): Objection | undefined {
  const { logs, commits, name } = table;
  const term = lastTerm(entry);
  const last = findLastEntry(logs.map(knownPart), term) ?? entry;
  const isUnchanged = (id: number): boolean =>
    !mayHaveLeader(table, term + 1) || !mayReach(table, id, term + 1);
  const leaders = possibleHolders(table, entry).filter(
    (id) =>
      (leaderOf(table, term) ?? id) === id && (!isUnchanged(id) || possibleHolders(table, last).includes(id)),
  );
  const mayHaveRestarted = (id: number): boolean => commits[id] === 0 && table.roles[id] !== 'leader';
  const isUnaware = (id: number): boolean =>
    isUnchanged(id) && !mayHaveRestarted(id) && (commits[id] ?? entry.length) < entry.length;
  if (leaders.length === 0 || !leaders.every(isUnaware)) return undefined;
  const stated = joinWithAnd(leaders.map((id) => describeCommit(table, id)));
  return {
    reason:
      `Only ${name(...leaders)} can have led term ${term}, but ${stated}. ` +
      `After that commit, the leader’s index would be at least ${entry.length + table.offset}, ` +
      'unless a restart had cleared it and ended its leadership. The current terms show that it has heard ' +
      'from no later leader.',
    groups: [
      { label: 'May store the entry', rows: possibleHolders(table, entry) },
      { label: `May have led term ${term}`, rows: leaders },
    ],
    clash: leaders.map((row) => ({ row, detail: 'commit' })),
  };
}
