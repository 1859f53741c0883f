/** Finds in the receipts of one replica what the state no longer tells, such as who paid for a default. */
import type { Hex, ReplicaId } from '../../../core/kernel/ids.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import {
  createReceiptCodec,
  firstEventOf,
  type Lacked,
  type LedgerEvent,
} from '../../../core/ledger/receipt.ts';
import { lastUpTo } from '../../../session/history/last-up-to.ts';
import type { LoggedExecution } from '../../../session/history/work-log.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import { usd } from '../model/clearing/book.ts';
import { createMarket } from '../model/clearing/market.ts';

export interface RecordedEvent<Event> {
  readonly execution: LoggedExecution;
  /** The number of its transaction among all. */
  readonly tick: number;
  readonly row: OperationRow | undefined;
  readonly event: Event;
}

/** The kinds that somebody asks for. */
export type MarketEventKind = 'closed' | 'settled' | 'priced' | 'advanced';
const asked: readonly string[] = [
  'closed',
  'settled',
  'priced',
  'advanced',
] satisfies readonly MarketEventKind[];

/** What has been read of a run. It only grows, so each receipt is read once. */
interface ReceiptCache {
  /** Executions that were looked at. */
  rows: number;
  /** By slot: the transactions up to its end. A replica that skips slots does not count them itself. */
  readonly ticks: number[];
  /** By replica: the last slot that it decided. */
  readonly slots: number[];
  /**
   * By replica: where it went back to a slot, after a restart or for a longer chain. That undoes later ones.
   */
  readonly returns: Map<ReplicaId, readonly LoggedExecution[]>;
  /** By replica and kind. */
  readonly found: Map<string, RecordedEvent<LedgerEvent>[]>;
}

const known = new WeakMap<PageRun, ReceiptCache>();

/** What one kind of operation did at a replica before `cursor`, the oldest first. */
export function eventsOfKind<Event>(
  run: PageRun,
  cursor: number,
  replica: ReplicaId,
  kind: MarketEventKind,
): readonly RecordedEvent<Event>[] {
  const read: ReceiptCache = known.get(run) ?? {
    rows: 0,
    ticks: [0],
    slots: [],
    returns: new Map(),
    found: new Map(),
  };
  known.set(run, read);
  readOn(run, read);
  // The operation of this kind declares the members of its event.
  const all = (read.found.get(`${replica} ${kind}`) ?? []) as unknown as readonly RecordedEvent<Event>[];
  const returns = (read.returns.get(replica) ?? []).filter((restart) => restart.cursor <= cursor);
  return all
    .slice(0, 1 + lastUpTo(all, ({ execution }) => execution.cursor, cursor))
    .filter(
      ({ execution }) =>
        !returns.some((restart) => restart.cursor > execution.cursor && restart.slot <= execution.slot),
    );
}

/** The USD that a refusal names as missing. */
export function readMissing(receipt: Hex): { readonly missing?: bigint } {
  const read = createReceiptCodec(createMarket().operations).read(receipt);
  const lack = 'ok' in read ? read.ok.events.find((event): event is Lacked => event.kind === 'lacked') : null;
  return lack?.asset === usd ? { missing: lack.missing } : {};
}

function readOn({ recording, assembly }: PageRun, read: ReceiptCache): void {
  const { executions } = recording.log.work;
  if (read.rows === executions.length) return;
  const { operations } = createMarket();
  const tags = new Set(operations.flatMap(({ event: [tag, kind] }) => (asked.includes(kind) ? tag : [])));
  const receipts = createReceiptCodec(operations);
  for (const execution of executions.slice(read.rows)) {
    const before = read.ticks[execution.slot - 1] ?? 0;
    if (execution.digest !== undefined) noteDecision(read, execution, before);
    for (const [position, receipt] of (execution.receipts ?? []).entries()) {
      const result = tags.has(firstEventOf(receipt)) ? receipts.read(receipt) : null;
      const event = result !== null && 'ok' in result ? result.ok.events[0] : undefined;
      if (event === undefined) continue;
      const row = assembly.application.readOperation(execution.commands[position]?.operation ?? '')?.row;
      const name = `${execution.replica} ${event.kind}`;
      getOrInsert(read.found, name, () => []).push({ execution, tick: before + position + 1, row, event });
    }
  }
  read.rows = executions.length;
}

function noteDecision(
  { ticks, slots, returns }: ReceiptCache,
  execution: LoggedExecution,
  ticksBefore: number,
): void {
  const { replica, slot, commands } = execution;
  if (slot <= (slots[replica] ?? 0)) returns.set(replica, [...(returns.get(replica) ?? []), execution]);
  slots[replica] = slot;
  ticks[slot] = ticksBefore + commands.length;
}
