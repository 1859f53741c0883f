/** A situation of Tendermint as data: what each honest replica holds at one height, and the thresholds. */

import type { ReplicaId, View } from '../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../protocols/tendermint/rules.ts';
import { rotate } from '../../model/rotation.ts';
import { type Place, UNKNOWN } from '../../model/situation.ts';

/** A decision, or a value without its round, is first looked for in at least so many rounds. */
export const MIN_ROUNDS = 3;
export const MAX_ROUNDS = 12;
export const OPEN = { value: UNKNOWN, round: UNKNOWN } as const;
/** The column of each value. The round of a lock or a valid value stands in the next one. */
export const COLUMNS = { liar: 0, lock: 1, valid: 3, decision: 5 } as const;
/** The ids of the form's details. */
export const DECISION_ROUND = 'decided';
export const CURRENT_ROUND = 'round';

/** A locked or valid value, with the round of its polka. */
export interface Polka {
  readonly value: string;
  readonly round: View;
}

/** What the table says about a lock or a valid value. Either part may be unknown, and null is nil. */
export type Cell = { readonly value: string; readonly round: View | typeof UNKNOWN } | null;

/** An honest replica. If it has decided, its lock and valid value are those that it had at that moment. */
export interface Row {
  readonly replica: ReplicaId;
  readonly lock: Cell;
  readonly valid: Cell;
  /** It may be unknown. Null: the replica has not decided. */
  readonly decision: string | null;
  /** The round of the PRECOMMITs behind its decision, if that is stated. */
  readonly decisionRound?: View | undefined;
  /** The last round that it has entered. Only `current-rounds.ts` sets it. */
  readonly currentRound?: View | undefined;
}

export interface Table {
  readonly replicas: number;
  readonly quorum: number;
  readonly bugs: ReadonlySet<string>;
  /** The user's numbers for the height and the first round. All other rounds here count from that one. */
  readonly height: number;
  readonly firstRound: number;
  /** The rows in the order in which they lead. */
  readonly order: readonly ReplicaId[];
  readonly liars: readonly ReplicaId[];
  readonly down: readonly ReplicaId[];
  readonly rows: readonly Row[];
  /** The highest round that the table names. */
  readonly namedRound: View;
  /** The highest round that may be over. It is higher if the table names a value without its round. */
  readonly maxRound: View;
  /** The values that the user names, in the order of their first rows. */
  readonly values: readonly string[];
  /** One more name, which stands for every value that the user does not name. */
  readonly newValue: string;
  /** The user's names for these replicas, as a list in words. */
  names(ids: readonly ReplicaId[]): string;
}

export function fits(cell: Cell, held: Polka | null): boolean {
  if (cell === null) return held === null;
  const valueFits = cell.value === UNKNOWN || cell.value === held?.value;
  return valueFits && (cell.round === UNKNOWN || cell.round === held?.round);
}

/** The cell's value and round, if it names both. */
export function knownPolka(cell: Cell): Polka | null {
  if (cell === null || cell.value === UNKNOWN || cell.round === UNKNOWN) return null;
  return { value: cell.value, round: cell.round };
}

export function lacksRound(cell: Cell): boolean {
  return cell !== null && cell.value !== UNKNOWN && cell.round === UNKNOWN;
}

export function hasDecided(row: Row): row is Row & { readonly decision: string } {
  return row.decision !== null && row.decision !== UNKNOWN;
}

/** The row's decision and its round, if it names both. */
export function knownDecision(row: Row): Polka | null {
  if (!hasDecided(row) || row.decisionRound === undefined) return null;
  return { value: row.decision, round: row.decisionRound };
}

/** True if some value is decided, and no row says in which round. */
export function hasOpenDecision(rows: readonly Row[]): boolean {
  const dated = rows.map((row) => knownDecision(row)?.value);
  return rows.some((row) => hasDecided(row) && !dated.includes(row.decision));
}

/** The highest round that some replica has to be in. */
export function findCurrentRound({ rows }: Table): View {
  return Math.max(0, ...rows.map(({ currentRound = 0 }) => currentRound));
}

/** True if the replica can still propose and vote at this height. */
export function isActive(table: Table, row: Row): boolean {
  return !hasDecided(row) && !table.down.includes(row.replica);
}

/** The values that these rows name, in their order. */
export function listValues(rows: readonly Row[]): readonly string[] {
  const named = rows.flatMap(({ lock, valid, decision }) => [lock?.value, valid?.value, decision]);
  return [...new Set(named.flatMap((value) => value ?? []))].filter((value) => value !== UNKNOWN);
}

export function idsOf(rows: readonly { readonly replica: ReplicaId }[]): readonly ReplicaId[] {
  return rows.map(({ replica }) => replica);
}

export function listReplicas({ replicas }: Table): readonly ReplicaId[] {
  return Array.from({ length: replicas }, (_, id) => id);
}

/** Rounds 0 to `last`. */
export function listRounds(last: View): readonly View[] {
  return Array.from({ length: last + 1 }, (_, round) => round);
}

export function leaderOf(table: Table, round: View): ReplicaId {
  return table.order[round % table.replicas] ?? 0;
}

export function formatRound({ firstRound }: Table, round: View): string {
  return `round ${firstRound + round}`;
}

/** The same table, counted from another of the user's rounds. */
export function startAt(table: Table, firstRound: number): Table {
  const shift = table.firstRound - firstRound;
  const move = (cell: Cell): Cell =>
    cell === null || cell.round === UNKNOWN ? cell : { ...cell, round: cell.round + shift };
  return {
    ...table,
    firstRound,
    order: rotate(table.order, -shift),
    rows: table.rows.map((row) => ({
      ...row,
      lock: move(row.lock),
      valid: move(row.valid),
      decisionRound: row.decisionRound === undefined ? undefined : row.decisionRound + shift,
    })),
    namedRound: table.namedRound + shift,
    maxRound: table.maxRound + shift,
  };
}

export function hasLyingLeader(table: Table, round: View): boolean {
  return table.liars.includes(leaderOf(table, round));
}

/** The PRECOMMITs that decide a value (L49). */
export function decisionQuorum(table: Table): number {
  return table.quorum - Number(isPlanted(table, 'short-precommit-quorum'));
}

/** How many honest PREVOTEs a polka needs, if all liars vote for it. */
export function prevotesNeeded(table: Table): number {
  return table.quorum - table.liars.length;
}

/** How many honest PRECOMMITs a decision needs, if all liars vote for it. */
export function precommitsNeeded(table: Table): number {
  return decisionQuorum(table) - table.liars.length;
}

/** How many values can have a polka in this round. An honest replica prevotes only once. */
export function maxPolkas(table: Table, round: View): number {
  if (!hasLyingLeader(table, round)) return 1;
  return Math.floor(table.rows.length / Math.max(1, prevotesNeeded(table)));
}

/** How many values can have a polka in all rounds from this one on. */
export function countPolkasLeft(table: Table, first: View): number {
  const rounds = listRounds(table.maxRound).slice(first);
  return rounds.reduce((sum, round) => sum + maxPolkas(table, round), 0);
}

/** With so many liars, two quorums still share an honest replica. */
export function liarsTolerated({ replicas, quorum }: Table): number {
  return 2 * quorum - replicas - 1;
}

/** True if the locks behind a decision keep every other value from a polka, from that round on. */
export function decisionsBind(table: Table): boolean {
  const hasLiars = table.liars.length > 0;
  if (isPlanted(table, 'no-lock') || isPlanted(table, 'lock-forgotten')) return false;
  if (hasLiars && isPlanted(table, 'polka-unchecked')) return false;
  return precommitsNeeded(table) > table.replicas - table.quorum;
}

/** The cells that name this value: all of them, or those of one kind. */
export function findPlaces(table: Table, value: string, kind?: 'lock' | 'decision'): readonly Place[] {
  return table.rows.flatMap(({ replica, lock, valid, decision }) => {
    const named = { lock: lock?.value, valid: valid?.value, decision };
    const kinds = kind === undefined ? (['lock', 'valid', 'decision'] as const) : [kind];
    return kinds.flatMap((each) => (named[each] === value ? { row: replica, column: COLUMNS[each] } : []));
  });
}

export function toPlaces(replicas: readonly ReplicaId[], kind?: keyof typeof COLUMNS): readonly Place[] {
  return replicas.map((row) => (kind === undefined ? { row } : { row, column: COLUMNS[kind] }));
}
