/** Explains a run with a market: why its ledgers went apart, and where its turning points are. */

import type { Hex, ReplicaId } from '../../core/kernel/ids.ts';
import { createReceiptCodec, firstEventOf, type LedgerEvent } from '../../core/ledger/receipt.ts';
import type { Narrator } from '../../session/run/narrator.ts';
import type { RecordedRun } from '../../session/run/on-disk.ts';
import { createMarket } from './model/clearing/market.ts';
import { explainSplit } from './service/split.ts';

export const narrator: Narrator = { explain: explainSplit, turnsAt };

/** Members that some events have. */
interface EventDetails extends LedgerEvent {
  readonly status?: number;
  readonly spot?: bigint;
  readonly cut?: bigint;
  readonly bill?: object | null;
}

/**
 * The turning points of a market at one replica: the first price and each jump of it, a refusal, an account
 * in trouble, the end of an auction, the start of a settlement, and a loss in it. Most commands in between
 * are alike. Tells whether the event at an index is a turning point.
 */
function turnsAt({ recording }: RecordedRun, replica: ReplicaId): (index: number) => boolean {
  const { operations } = createMarket();
  const receipts = createReceiptCodec(operations);
  const tagOf = (kind: string) => operations.find(({ event }) => event[1] === kind)?.event[0];
  const [priced, settled] = [tagOf('priced'), tagOf('settled')];

  /** The last receipt that this replica wrote before a row and that `wanted` accepts. */
  const before = (row: number, wanted: (receipt: Hex) => boolean): Hex | null => {
    const { executions } = recording.log.work;
    for (let at = row - 1; at >= 0; at--) {
      const execution = executions.at(at);
      const found = execution?.replica === replica ? execution.receipts?.findLast(wanted) : undefined;
      if (found !== undefined) return found;
    }
    return null;
  };

  /** Null for a refusal. */
  const eventOf = (receipt: Hex): EventDetails | null => {
    const read = receipts.read(receipt);
    // The operations of the market declare these members.
    return 'ok' in read && read.ok.code === 0 ? (read.ok.events[0] as EventDetails) : null;
  };

  const isTurn = (receipt: Hex, row: number): boolean => {
    const event = eventOf(receipt);
    if (event === null || event.kind === 'closed') return true;
    if (event.kind === 'checked') return event.status !== 0;
    if (event.cut || event.bill) return true;
    if (event.kind === 'settled') return firstEventOf(before(row, () => true) ?? '') !== settled;
    if (event.kind !== 'priced') return false;
    const last = before(row, (candidate) => firstEventOf(candidate) === priced);
    return last === null || isJump(eventOf(last)?.spot ?? 0n, event.spot ?? 0n);
  };

  return (index) => {
    const { work } = recording.log;
    if (!work.isAt(index, replica)) return false;
    // One event can make several blocks final.
    for (let row = work.executionsUpTo(index); row < work.executionsUpTo(index + 1); row++)
      if (work.executions.at(row)?.receipts?.some((receipt) => isTurn(receipt, row))) return true;
    return false;
  };
}

/** At least a tenth. */
function isJump(from: bigint, to: bigint): boolean {
  const change = to > from ? to - from : from - to;
  return change * 10n >= from;
}
