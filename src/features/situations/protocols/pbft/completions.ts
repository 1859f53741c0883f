/** Lists the useful ways to fill in the unknown cells of one view, beginning with those that add least. */

import type { ReplicaId, View } from '../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../protocols/pbft/rules.ts';
import { preparesNeeded } from '../../../../protocols/pbft/turn.ts';
import { listSubsets } from '../../model/subsets.ts';
import {
  acceptorsNeeded,
  type Cell,
  type Column,
  hasOneProposal,
  isOpen,
  leaderOf,
  listUnknown,
  listValues,
  preparedNeeded,
  type Table,
  whoReached,
} from './table.ts';

const MAX_COMPLETIONS = 500;

export function listCompletions(table: Table, view: View): readonly Column[] {
  const given = table.columns[view] ?? [];
  let columns: readonly Column[] = [given];
  const named = listValues([...given, ...table.columns.flat()]);
  for (const value of new Set([...named, table.newValue])) {
    const extended = columns.flatMap((column) => addValue(table, view, column, value));
    const distinct = new Map(extended.map((column) => [JSON.stringify(column), column]));
    columns = [...distinct.values()].slice(0, MAX_COMPLETIONS);
  }
  return [...columns]
    .sort((a, b) => listUnknown(b).length - listUnknown(a).length)
    .map((column) => fill(column, listUnknown(column), 'nothing'));
}

/** The value stays as it is, is only proposed, or gets a certificate that some replicas hold. */
function addValue(table: Table, view: View, column: Column, value: string): readonly Column[] {
  const leader = leaderOf(table, view);
  const isSingle = hasOneProposal(table, view);
  if (isSingle && listValues(column).some((other) => other !== value)) return [column];
  const accepted: Cell = { phase: 'pre-prepared', value };
  const prepared: Cell = { phase: 'prepared', value };
  const propose = (cells: Column): Column => (isSingle ? fill(cells, [leader], accepted) : cells);
  const missing = countMissing(table, view, column, value).commits;
  // Further holders would only bind later views, unless a bug lets a new certificate hide an old one.
  const sizes = isPlanted(table, 'lowest-view-wins') ? [...column.keys()] : [missing, Math.max(1, missing)];
  const certified = [...new Set(sizes)]
    .flatMap((size) => listSubsets(listUnknown(column, 'prepared'), size))
    .map((holders) => {
      const cells = propose(fill(column, holders, prepared));
      const count = Math.max(
        0,
        acceptorsNeeded(table, view) - whoReached(cells, 'pre-prepared', value).length,
      );
      // If one PREPARE is enough, a follower is prepared as soon as it accepts.
      return fill(cells, listUnknown(cells).slice(0, count), preparesNeeded(table) > 1 ? accepted : prepared);
    });
  const proposed = [column, propose(column), ...certified].filter((cells) => {
    const acceptors = whoReached(cells, 'pre-prepared', value);
    return !isSingle || acceptors.length === 0 || acceptors.includes(leader);
  });
  const backed = proposed.filter((cells) => {
    const { prepares, commits } = countMissing(table, view, cells, value);
    return prepares + commits === 0;
  });
  const canRepeatVotes = isPlanted(table, 'duplicates-counted') && table.liars.length > 0;
  return backed.length === 0 && canRepeatVotes ? proposed : backed;
}

/** The votes that the cells of this value still lack when every liar has voted once. */
export function countMissing(
  table: Table,
  view: View,
  column: Column,
  value: string,
): { readonly prepares: number; readonly commits: number } {
  const accepted = whoReached(column, 'pre-prepared', value).length;
  const prepared = whoReached(column, 'prepared', value).length;
  const committed = whoReached(column, 'committed', value).length;
  return {
    prepares: prepared === 0 ? 0 : Math.max(0, acceptorsNeeded(table, view) - accepted),
    commits: committed === 0 ? 0 : Math.max(0, preparedNeeded(table) - prepared),
  };
}

/** Writes only into unknown cells. */
function fill(column: Column, replicas: readonly ReplicaId[], cell: Cell): Column {
  const phase = typeof cell === 'object' ? cell.phase : undefined;
  return column.map((old, id) => (isOpen(old, phase) && replicas.includes(id) ? cell : old));
}
