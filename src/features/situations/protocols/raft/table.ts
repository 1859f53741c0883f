/** What the user has stated about the replicas, and what follows directly from it. */

import { numberWord } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import { LEADS, ROLE } from '../../model/leaders.ts';
import type { Place } from '../../model/situation.ts';
import { highestTerm, type Log, type Logs, lastTerm, logOf, replicasWhere, type Voting } from './logs.ts';

/** Stands in a log for an empty cell that has entries after it. */
export const GAP = 0;
/** Stands in a log for an entry whose term is unknown. */
export const ANY = -1;
/** The vote of a replica that has not voted in its current term. */
export const NOBODY = -1;

export interface Election {
  readonly term: number;
  readonly leader: ReplicaId;
}

/** What is known about the replicas. The solver also uses a table for a case that it supposes. */
export interface Table {
  readonly logs: Logs;
  /** The detail `COMMANDS` of all rows. */
  readonly commands: string;
  /** The replicas whose logs may have further entries. */
  readonly open: readonly ReplicaId[];
  /** The current term of each replica, or null if it is unknown. */
  readonly terms: readonly (number | null)[];
  /** The commit index of each replica, or null if it is unknown. */
  readonly commits: readonly (number | null)[];
  /** The role of each replica, and its vote in its current term. Null is unknown. */
  readonly roles: readonly ('leader' | 'follower' | 'candidate' | null)[];
  readonly votes: readonly (ReplicaId | null)[];
  /** These replicas won these terms, and may have stepped down since. */
  readonly led: readonly Election[];
  /** The solver counts entries from 1. Adding this gives the user's index. */
  readonly offset: number;
  /** Entries that we suppose to have been committed by the leaders of their own terms. */
  readonly committed: Logs;
  /** The run must commit no other entry, even if a majority stores it. */
  readonly commitsNoMore?: boolean;
  /** For the elections to come. The absent replicas are those that are down. */
  readonly voting: Voting;
  readonly bugs: readonly string[];
  /** Lists replicas by the names that the user gave them. */
  name(...replicas: readonly ReplicaId[]): string;
}

export function hasUnknownCells({ logs, open }: Table): boolean {
  return open.length > 0 || logs.flat().includes(ANY);
}

export function hasDetails(table: Table): boolean {
  return hasRoles(table) || [...table.terms, ...table.commits].some((number) => number !== null);
}

export function hasRoles({ roles, votes, led }: Table): boolean {
  return [...roles, ...votes, ...led].some((fact) => fact !== null);
}

/** "entry 3 of term 2", for the last entry of this log. */
export function entryName({ offset }: Table, log: Log): string {
  return `entry ${log.length + offset} of term ${lastTerm(log)}`;
}

/** The elections whose winners the table names. */
export function listElections({ led, roles, terms }: Table): readonly Election[] {
  const current = terms.flatMap((term, leader) =>
    term && roles[leader] === 'leader' ? { term, leader } : [],
  );
  return [...led, ...current];
}

/**
 * The logs after each stated leader that is up has appended its first entry. That needs no election, and
 * can make a log new enough to win one.
 */
export function appendAsLeaders({ logs, roles, terms, voting }: Table): Logs {
  return logs.map((log, id) => {
    const term = terms[id] ?? highestTerm(logs) + 1;
    return roles[id] === 'leader' && !voting.absent.includes(id) && lastTerm(log) < term
      ? [...log, term]
      : log;
  });
}

/** The cell that names the winner of this election. */
export function placeOf({ led }: Table, { term, leader }: Election): Place {
  const isPast = led.some((other) => other.term === term && other.leader === leader);
  return { row: leader, detail: isPast ? LEADS : ROLE };
}

export function leaderOf(table: Table, term: number): ReplicaId | undefined {
  return listElections(table).find((election) => election.term === term)?.leader;
}

/** Null if the vote is unknown. Leaders and candidates have voted for themselves. */
export function voteOf({ roles, votes }: Table, id: ReplicaId): ReplicaId | null {
  return roles[id] === 'leader' || roles[id] === 'candidate' ? id : (votes[id] ?? null);
}

/** A replica remembers only the vote of its current term. */
export function voteIn(table: Table, id: ReplicaId, term: number): ReplicaId | null {
  return table.terms[id] === term ? voteOf(table, id) : null;
}

/** The replicas that must have asked for votes in this term. */
export function candidatesIn(table: Table, term: number): readonly ReplicaId[] {
  const votes = table.logs.map((_, id) => voteIn(table, id, term));
  return replicasWhere(table.logs, (_, id) => votes.includes(id));
}

/** The part of a log before its first unknown term. */
export function knownPart(log: Log): Log {
  return log.includes(ANY) ? log.slice(0, log.indexOf(ANY)) : log;
}

/** Whether the replica can have followed or been the leader of this term. A candidate has done neither. */
export function mayReach({ terms, roles }: Table, replica: ReplicaId, term: number): boolean {
  const current = terms[replica] ?? Number.POSITIVE_INFINITY;
  return roles[replica] === 'candidate' ? current > term : current >= term;
}

/** The replicas that store this entry, or may store it where their logs are unknown. */
export function possibleHolders(table: Table, entry: Log): readonly ReplicaId[] {
  return replicasWhere(table.logs, (log, id) => {
    const rest = table.open.includes(id) ? ANY : GAP;
    const fits = entry.every((term, at) => [term, ANY].includes(log[at] ?? rest));
    return fits && mayReach(table, id, lastTerm(entry));
  });
}

/** For a term of the past. The replicas that are down now were still up then. */
export function votingIn(table: Table, term: number): Voting {
  return { ...table.voting, absent: replicasWhere(table.logs, (_, id) => !mayReach(table, id, term)) };
}

/** Also leaves out the replicas that are known not to have voted for this leader. */
export function votingFor(table: Table, { term, leader }: Election): Voting {
  const rivals = candidatesIn(table, term).filter((id) => id !== leader);
  const opposed = replicasWhere(
    table.logs,
    (_, id) => rivals.includes(id) || (voteIn(table, id, term) ?? leader) !== leader,
  );
  return { ...votingIn(table, term), opposed };
}

/** Whether enough replicas can have seen this term to elect a leader. */
export function mayHaveLeader(table: Table, term: number): boolean {
  return table.logs.length - votingIn(table, term).absent.length >= table.voting.needed;
}

export function upReplicas({ logs, voting }: Table): readonly ReplicaId[] {
  return replicasWhere(logs, (_, id) => !voting.absent.includes(id));
}

export function otherReplicas({ logs }: Table, replicas: readonly ReplicaId[]): readonly ReplicaId[] {
  return replicasWhere(logs, (_, id) => !replicas.includes(id));
}

export function lastCells(logs: Logs, replicas: readonly ReplicaId[]): readonly Place[] {
  return replicas.map((row) => ({ row, column: logOf(logs, row).length - 1 }));
}

/** "three", or with a noun "three votes". */
export function inWords(count: number, singular = '', many = singular && `${singular}s`): string {
  return `${numberWord(count).toLowerCase()} ${count === 1 ? singular : many}`.trim();
}
