/** Compares two replicas' ledgers: which records differ, and the first field that differs in each. */

import type { StateRecord, StateTable } from '../../core/kernel/application.ts';
import type { Digest, ReplicaId } from '../../core/kernel/ids.ts';
import { applicationAt } from '../../core/run/replica-process.ts';
import type { Problem } from '../open/call.ts';
import type { PageRun } from '../run/page-run.ts';
import { absentWords } from './text/absent.ts';

export interface LedgerComparison {
  /** The last executed slot on each side. */
  readonly slots: readonly [number, number];
  readonly roots: readonly [Digest, Digest];
  /** The lowest account first, each with the first field that differs. */
  readonly differences: readonly LedgerDifference[];
}

export interface LedgerDifference {
  /** The kind of the record and its id: "account" and "1". */
  readonly record: string;
  readonly id: string;
  /** "nonce" or "USD"; "exists" when one side does not have the record. */
  readonly field: string;
  readonly values: readonly [string, string];
}

export function compareLedgers(
  run: PageRun,
  cursor: number,
  a: ReplicaId,
  b: ReplicaId,
): LedgerComparison | Problem {
  const left = readLedger(run, cursor, a);
  const right = readLedger(run, cursor, b);
  if (left === null || right === null) {
    return { problem: absentWords.ledger(left === null ? a : b) };
  }
  const differences = left.tables.flatMap((table, kind) =>
    findDifferences(table, right.tables[kind]?.records ?? []),
  );
  return { slots: [left.slot, right.slot], roots: [left.root, right.root], differences };
}

function readLedger(run: PageRun, cursor: number, replica: ReplicaId) {
  const state = run.recording.stateAt(replica, cursor);
  if (state === null) return null;
  const { root, tables } = applicationAt(run.assembly, replica).describe(state.application);
  const { executedSlot } = run.assembly.manifest.glyph(state.protocol, run.contextOf(replica));
  return { root, slot: executedSlot, tables };
}

/** The first difference of each record. */
function findDifferences(
  { name, columns, records }: StateTable,
  others: readonly StateRecord[],
): readonly LedgerDifference[] {
  const [left, right] = [records, others].map((all) => new Map(all.map(({ id, values }) => [id, values])));
  const ids = [...new Set([...records, ...others].map(({ id }) => id))];
  return ids.sort(byNumber).flatMap((id) => {
    const [mine, other] = [left?.get(id), right?.get(id)];
    if (mine === undefined || other === undefined)
      return [{ record: name, id, field: 'exists', values: [mine ? 'yes' : 'no', other ? 'yes' : 'no'] }];
    const at = mine.findIndex((value, column) => value !== other[column]);
    return at === -1
      ? []
      : [{ record: name, id, field: columns[at] ?? '', values: [mine[at] ?? '', other[at] ?? ''] }];
  });
}

function byNumber(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}
