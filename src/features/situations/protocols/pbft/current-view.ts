/** A stated current view that lies after the table. Nobody has accepted anything in the views between. */

import type { View } from '../../../../protocols/kit/index.ts';
import { readCurrentTurn } from '../../model/reader/current-turn.ts';
import type { Situation } from '../../model/situation.ts';
import { type Column, listReplicas, type Table } from './table.ts';

/** A run plays every view. The answers name a later one as left out. */
const MAX_CURRENT_VIEW = 12;

/** The view that the sentence gives, counted from the table's first. Undefined if we cannot use it. */
export function readCurrentView(table: Table, sentence: string): View | undefined {
  const stated = readCurrentTurn(sentence, 'view');
  if (stated === undefined) return undefined;
  const view = stated - table.firstView;
  return view >= table.pastViews - 1 && view <= MAX_CURRENT_VIEW ? view : undefined;
}

export function findCurrentView({ sentences = [] }: Situation, table: Table): View {
  return Math.max(0, ...sentences.flatMap((sentence) => readCurrentView(table, sentence) ?? []));
}

/** The table with at least so many views. */
export function addEmptyViews(table: Table, count: number): Table {
  if (count <= table.pastViews) return table;
  const empty: Column = listReplicas(table).map(() => 'nothing');
  const columns = Array.from({ length: count }, (_, view) => table.columns[view] ?? empty);
  return { ...table, columns, pastViews: count };
}
