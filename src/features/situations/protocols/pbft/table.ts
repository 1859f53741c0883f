/**
 * A situation of PBFT as data: what each honest replica did for one slot in each view, and the thresholds.
 */

import { letterOfNumber } from '../../../../core/text/letters.ts';
import { plural } from '../../../../core/text/names.ts';
import { byzantineCluster, primaryOf, type ReplicaId, type View } from '../../../../protocols/kit/index.ts';
import { liarsAllowed } from '../../../../protocols/pbft/options.ts';
import { isPlanted } from '../../../../protocols/pbft/rules.ts';
import { commitsNeeded, preparesNeeded, quorumOf } from '../../../../protocols/pbft/turn.ts';
import { nameRows } from '../../model/cells.ts';
import { findOrder } from '../../model/rotation.ts';
import type { Place, Situation } from '../../model/situation.ts';

export const PHASES = ['pre-prepared', 'prepared', 'committed'] as const;
/** By index: the cell of a replica that has not reached that phase, and of which no more is known. */
export const BELOW = ['nothing', 'unprepared', 'uncommitted', 'unknown'] as const;
/** How many views a table has. */
export const MIN_VIEWS = 3;
export const MAX_VIEWS = 6;
/** The name of the null request. */
export const NULL = 'null';

export type Phase = (typeof PHASES)[number];

/** The furthest phase that a replica reached in one view. */
export interface Progress {
  readonly phase: Phase;
  readonly value: string;
}

export type Cell = Progress | (typeof BELOW)[number];
/** The cells of one view, by replica. A liar's cell is "nothing". */
export type Column = readonly Cell[];

export interface Table {
  readonly replicas: number;
  readonly faults: number;
  readonly bugs: ReadonlySet<string>;
  readonly liars: readonly ReplicaId[];
  readonly honest: readonly ReplicaId[];
  /** Honest replicas that crash when the past views are over. */
  readonly down: readonly ReplicaId[];
  readonly quorum: number;
  /** The user's numbers for the slot and the first column. All other views count from that column. */
  readonly slot: number;
  readonly firstView: number;
  /** The rows in the order in which they lead. */
  readonly order: readonly ReplicaId[];
  /** The number of views that the user describes. A plan for what follows has more columns. */
  readonly pastViews: number;
  /** By view, up to the last one that the user mentions. */
  readonly columns: readonly Column[];
  /** The values that the user names, in the order of their first rows. */
  readonly values: readonly string[];
  /** One more name, which stands for every request that the user does not name. */
  readonly newValue: string;
  /** The user's names for these replicas, as a list in words. */
  names(ids: readonly ReplicaId[]): string;
}

export function createTable(
  columns: readonly Column[],
  liars: readonly ReplicaId[],
  situation: Situation,
): Table {
  const { bugs, down = [], firstIndex = 1, firstView = 0 } = situation;
  const ids = [...(columns[0] ?? []).keys()];
  const cluster = {
    replicas: ids.length,
    faults: byzantineCluster.faultsOf(ids.length),
    bugs: new Set(bugs),
  };
  const values = listValues(ids.flatMap((id) => columns.flatMap((column) => column[id] ?? [])));
  const honest = ids.filter((id) => !liars.includes(id));
  return {
    ...cluster,
    liars,
    honest,
    down: honest.filter((id) => down.includes(id)),
    quorum: quorumOf(cluster),
    slot: firstIndex,
    firstView,
    order: findOrder(situation, firstView),
    pastViews: columns.length,
    columns,
    values,
    newValue: unusedName([...values, ...(situation.names ?? [])]),
    names: (some) => nameRows(situation, some),
  };
}

/** What the rows of the further liars say is only a claim, so it is left out. The views and values stay. */
export function addLiars(table: Table, further: readonly ReplicaId[]): Table {
  return {
    ...table,
    liars: [...table.liars, ...further].sort(),
    honest: table.honest.filter((id) => !further.includes(id)),
    columns: table.columns.map((column) =>
      column.map((cell, id) => (further.includes(id) ? 'nothing' : cell)),
    ),
  };
}

/** Agreement among five replicas tolerates two liars, although f is 1. */
export function liarsTolerated({ replicas, faults, quorum }: Table): number {
  return Math.max(faults, liarsAllowed(replicas, quorum));
}

export function listReplicas({ replicas }: Table): readonly ReplicaId[] {
  return Array.from({ length: replicas }, (_, id) => id);
}

/** The replicas that can take part in this view, including the liars. */
export function listUp(table: Table, view: View): readonly ReplicaId[] {
  return listReplicas(table).filter((id) => view < table.pastViews || !table.down.includes(id));
}

export function hasQuorumUp(table: Table): boolean {
  return listUp(table, table.pastViews).length >= table.quorum;
}

export function unusedName(names: readonly string[]): string {
  const taken = names.map((name) => name.toUpperCase());
  let number = 0;
  while (taken.includes(letterOfNumber(number))) number++;
  return letterOfNumber(number);
}

/** The user's values, a new request and the null request. */
export function listCandidates({ values, newValue }: Table): readonly string[] {
  return [...new Set([...values, newValue, NULL])];
}

export function hasReached(cell: Cell | undefined, phase: Phase): cell is Progress {
  return typeof cell === 'object' && PHASES.indexOf(cell.phase) >= PHASES.indexOf(phase);
}

/** The values that have reached at least this phase. */
export function listValues(cells: Column, phase: Phase = 'pre-prepared'): readonly string[] {
  return [...new Set(cells.flatMap((cell) => (hasReached(cell, phase) ? cell.value : [])))];
}

/** The replicas that have reached at least this phase, for this value or for any. */
export function whoReached(column: Column, phase: Phase, value?: string): readonly ReplicaId[] {
  return column.flatMap((cell, id) =>
    hasReached(cell, phase) && (value ?? cell.value) === cell.value ? id : [],
  );
}

/** True if the cell leaves open whether the replica has reached this phase. */
export function isOpen(cell: Cell | null | undefined, phase: Phase = 'pre-prepared'): boolean {
  return typeof cell === 'string' && BELOW.indexOf(cell) > PHASES.indexOf(phase);
}

export function listUnknown(column: Column, phase?: Phase): readonly ReplicaId[] {
  return column.flatMap((cell, id) => (isOpen(cell, phase) ? id : []));
}

export function leaderOf(table: Table, view: View): ReplicaId {
  return table.order[primaryOf(view, table.replicas)] ?? 0;
}

export function hasLyingLeader(table: Table, view: View): boolean {
  return table.liars.includes(leaderOf(table, view));
}

/** True if all honest replicas take their value in this view from one honest leader. */
export function hasOneProposal(table: Table, view: View): boolean {
  return !hasLyingLeader(table, view) && !isPlanted(table, 'no-pre-prepare');
}

/** How many honest replicas must accept a value before it has a certificate, if all liars vote for it. */
export function acceptorsNeeded(table: Table, view: View): number {
  const votesTwice = hasLyingLeader(table, view) && isPlanted(table, 'primary-prepares');
  return preparesNeeded(table) + 1 - table.liars.length - Number(votesTwice);
}

/** How many honest replicas must be prepared before one can commit, if all liars send a COMMIT. */
export function preparedNeeded(table: Table): number {
  return isPlanted(table, 'no-commit-phase') ? 1 : commitsNeeded(table) - table.liars.length;
}

/** On the page, the views follow the column that says who lies. */
export function toPlaces(replicas: readonly ReplicaId[], view: View): readonly Place[] {
  return replicas.map((row) => ({ row, column: view + 1 }));
}

/** The cells in which the value has reached at least this phase. */
export function findPlaces(
  { columns }: Table,
  value: string,
  phase: Phase = 'pre-prepared',
): readonly Place[] {
  return columns.flatMap((column, view) => toPlaces(whoReached(column, phase, value), view));
}

export function findRows(table: Table, value: string, phase: Phase = 'pre-prepared'): readonly ReplicaId[] {
  return [...new Set(findPlaces(table, value, phase).map(({ row }) => row))].sort();
}

/** "R0 has", or "R0 and R1 have". */
export function formatHave(table: Table, replicas: readonly ReplicaId[]): string {
  return `${table.names(replicas)} ${plural(replicas.length, 'has', 'have')}`;
}

export function formatView({ firstView }: Table, view: View): string {
  return `view ${firstView + view}`;
}

export function formatValue(value: string): string {
  return value === NULL ? 'the null request' : value;
}

/** Whether the row leads every view in which the table has a value, so that nobody would call it a backup. */
export function isPrimary(table: Table, row: ReplicaId): boolean {
  const views = table.columns.flatMap((column, view) => (listValues(column).length > 0 ? view : []));
  return views.length > 0 && views.every((view) => leaderOf(table, view) === row);
}
