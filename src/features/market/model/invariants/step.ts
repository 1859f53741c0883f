/**
 * One transaction as the invariants of a market see it: its bytes, its receipt, and the states around it. A
 * replica shows only the state after a whole slot, so its ledger is asked for the states within one. These
 * are judged like all others, and the last step must lead to the state that the replica showed.
 */
import type { Snapshot } from '../../../../core/kernel/application.ts';
import type { Hex } from '../../../../core/kernel/ids.ts';
import { isChange } from '../../../../core/kernel/members.ts';
import { isRead } from '../../../../core/kernel/reads.ts';
import type { Audited } from '../../../../core/ledger/module.ts';
import type { SlotExecution } from '../../../../core/sim/world/trace-world.ts';
import { changesBetween, type RecordChange, recordAt } from './records.ts';
import { type RawReceipt, type RawTransaction, readReceipt, readTransaction } from './transaction.ts';

export interface TransactionStep {
  /** Its number among all transactions. */
  readonly tick: bigint;
  /** Null for bytes that are no transaction. */
  readonly transaction: RawTransaction | null;
  readonly receipt: RawReceipt;
  readonly before: Snapshot;
  readonly after: Snapshot;
  /** What it did to the records, by key. */
  readonly changes: ReadonlyMap<Hex, RecordChange>;
}

/** The receipt of bytes that are no transaction. An empty slot may change as little as they do. */
const unreadable: RawReceipt = { code: 1 };

/** Reads each execution once, because several checks ask for the same one. */
export function createStepReader(run: Audited): (execution: SlotExecution) => readonly TransactionStep[] {
  let last: { readonly of: SlotExecution['receipts']; readonly steps: readonly TransactionStep[] } | null =
    null;
  return (execution) => {
    if (last?.of !== execution.receipts) last = { of: execution.receipts, steps: stepsOf(execution, run) };
    return last.steps;
  };
}

/** To the ledger, a read or a change of members is no transaction, but it still takes a tick. */
function readReceipts({ operations, receipts }: SlotExecution): readonly RawReceipt[] {
  if (receipts.length === 0) return [unreadable];
  return receipts.map((receipt, index) => {
    const operation = operations[index] ?? '';
    return isRead(operation) || isChange(operation) ? unreadable : readReceipt(receipt);
  });
}

function stepsOf(
  execution: SlotExecution,
  { genesis, ledgerOf, operations: declared }: Audited,
): readonly TransactionStep[] {
  const { replica, slot, operations } = execution;
  const receipts = readReceipts(execution);
  const start = execution.before ?? genesis;
  const within = receipts.length > 1 ? ledgerOf(replica).statesIn(start, slot, operations).slice(0, -1) : [];
  const ticks = recordAt(start, '0602')?.ticks ?? BigInt(slot - 1);
  return receipts.map((receipt, index) => {
    const [before, after] = [within[index - 1] ?? start, within[index] ?? execution.after];
    const transaction =
      receipt.code === unreadable.code ? null : readTransaction(operations[index] ?? '', declared);
    const changes = changesBetween(before, after);
    return { tick: ticks + BigInt(index + 1), transaction, receipt, before, after, changes };
  });
}
