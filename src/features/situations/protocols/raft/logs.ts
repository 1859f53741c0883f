/**
 * Logs as lists of terms, and plans as lists of whole terms. A replica ignores every term below its own, so
 * any run can be reordered into one term after another, even if an old leader acted late.
 */
import type { ReplicaId } from '../../../../protocols/kit/index.ts';

/** The term of each entry. By Log Matching, a log also stands for its last entry. */
export type Log = readonly number[];
export type Logs = readonly Log[];

/** What it takes to win an election. A dropped rule can change it. */
export interface Voting {
  readonly needed: number;
  readonly comparesLogs: boolean;
  /** These take no part, because they are down or have never reached the term. */
  readonly absent: readonly ReplicaId[];
  /** These vote for another candidate or for nobody, but may then follow the winner. */
  readonly opposed?: readonly ReplicaId[];
}

/** One term of a plan: the leader is elected, may append entries, and sends parts of its log to others. */
export interface PlannedTerm {
  readonly term: number;
  readonly leader: ReplicaId;
  /** All logs at the end of the term. */
  readonly logs: Logs;
}

export function logOf(logs: Logs, replica: ReplicaId): Log {
  return logs[replica] ?? [];
}

export function lastTerm(log: Log): number {
  return log.at(-1) ?? 0;
}

export function highestTerm(logs: Logs): number {
  return Math.max(...logs.map(lastTerm));
}

/** §5.4.1: positive if the first log is more up to date. */
export function compareLogs(one: Log, other: Log): number {
  return lastTerm(one) - lastTerm(other) || one.length - other.length;
}

export function sharedLength(one: Log, other: Log): number {
  const differs = one.findIndex((term, index) => term !== other[index]);
  return differs < 0 ? one.length : differs;
}

export function startsWith(log: Log, prefix: Log): boolean {
  return sharedLength(prefix, log) === prefix.length;
}

/** No log can hold both of these. */
export function conflicts(one: Log, other: Log): boolean {
  return !startsWith(one, other) && !startsWith(other, one);
}

/** Every entry of these logs once, as the log that ends with it. Earlier entries come first. */
export function entriesOf(logs: Logs): Logs {
  const all = logs.flatMap((log) => log.map((_, at) => log.slice(0, at + 1)));
  const distinct = new Map(all.map((entry) => [`${entry.length} ${lastTerm(entry)}`, entry]));
  return [...distinct.values()].sort((a, b) => a.length - b.length || compareLogs(a, b));
}

export function findLastEntry(logs: Logs, term: number): Log | undefined {
  return entriesOf(logs).findLast((entry) => lastTerm(entry) === term);
}

export function replicasWhere(logs: Logs, test: (log: Log, id: ReplicaId) => boolean): readonly ReplicaId[] {
  return [...logs.keys()].filter((id) => test(logOf(logs, id), id));
}

/** The replica with the most up-to-date log among those that pass the test. */
export function newestWhere(logs: Logs, test: (log: Log) => boolean): ReplicaId | undefined {
  return replicasWhere(logs, test).toSorted((a, b) => compareLogs(logOf(logs, b), logOf(logs, a)))[0];
}

export function votersFor(candidate: Log, logs: Logs, voting: Voting): readonly ReplicaId[] {
  const willing = replicasWhere(logs, (log) => !voting.comparesLogs || compareLogs(candidate, log) >= 0);
  return willing.filter((id) => !voting.absent.includes(id) && !voting.opposed?.includes(id));
}

export function canWin(candidate: Log, logs: Logs, voting: Voting): boolean {
  return votersFor(candidate, logs, voting).length >= voting.needed;
}

/** One replica for each branch, which is a log that no other log continues. */
export function branchHolders(logs: Logs): readonly ReplicaId[] {
  return replicasWhere(logs, (log, id) =>
    logs.every((other, at) => !startsWith(other, log) || (other.length === log.length && at >= id)),
  );
}

/** Each branch as it was when this term began. The logs that only repeat a part of one are empty. */
export function branchesBefore(term: number, logs: Logs): Logs {
  const earlier = logs.map((log) => log.filter((entry) => entry < term));
  const holders = branchHolders(earlier);
  return earlier.map((log, id) => (holders.includes(id) ? log : []));
}
