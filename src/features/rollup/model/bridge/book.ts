/**
 * What the main ledger knows of a rollup: its batches, its messages, its disputes and the money in escrow.
 */
import type { Digest } from '../../../../core/kernel/ids.ts';
import { list, map, option, struct, union, variant } from '../../../../core/ledger/bytes/composites.ts';
import { bool, h32, u8, u16, u32, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { defineRecords, type Records, type StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { type InboxMessage, messageCodec } from '../execution/payload.ts';
import type { Amounts } from '../execution/program.ts';

export interface Rollup {
  readonly sequencer: number;
  /** 0: all transactions are posted. 1: only their root is. 2: each batch needs a simulated proof. */
  readonly type: number;
  /** 0: the current program decides disputes. 1: the outdated one does. */
  readonly judge: number;
  /** The state after the last final batch, and how many messages it has taken. */
  readonly root: Digest;
  readonly taken: bigint;
  /** Batches that wait for their end. Each one continues the one before it. */
  readonly pending: readonly bigint[];
  /** Batches and messages so far. */
  readonly batches: bigint;
  readonly messages: bigint;
  /** The tick in which a batch was refuted last: messages start to wait anew. */
  readonly since: bigint;
  /** Somebody has left because the sequencer was silent. */
  readonly isClosed: boolean;
  /** USD of bonds that nobody gets. */
  readonly burned: bigint;
  /** What the accounts of the rollup own together. */
  readonly escrow: Amounts;
}

const amounts = map(u16, u128);

const rollups: Records<null, Rollup> = defineRecords(
  () => '0a',
  struct([
    ['burned', u128],
    ['escrow', amounts],
    ['sequencer', u32],
    ['type', u8],
    ['judge', u8],
    ['root', h32],
    ['taken', u64],
    ['pending', list(u64)],
    ['batches', u64],
    ['messages', u64],
    ['since', u64],
    ['isClosed', bool],
  ]),
);

/** A batch that waits for its end. */
export interface PendingBatch {
  readonly poster: number;
  /** In the smallest unit of USD. */
  readonly bond: bigint;
  /** The roots before its first step and after its last one. */
  readonly from: Digest;
  readonly root: Digest;
  /** The messages that all batches before it have taken, and that it has taken too. */
  readonly taken: bigint;
  readonly messages: bigint;
  readonly transactions: bigint;
  readonly dataRoot: Digest;
  /** The root over the state roots before the first step and after each one; null if they were not posted. */
  readonly traceRoot: Digest | null;
  readonly tick: bigint;
  /** Disputes that go on, and the tick in which the last one ended. */
  readonly disputes: number;
  readonly settled: bigint;
}

export const batches: Records<bigint, PendingBatch> = defineRecords(
  (number) => `0a01${u64.write(number)}`,
  struct([
    ['bond', u128],
    ['poster', u32],
    ['from', h32],
    ['root', h32],
    ['taken', u64],
    ['messages', u64],
    ['transactions', u64],
    ['dataRoot', h32],
    ['traceRoot', option(h32)],
    ['tick', u64],
    ['disputes', u32],
    ['settled', u64],
  ]),
);

export const messages: Records<bigint, { readonly tick: bigint; readonly message: InboxMessage }> =
  defineRecords(
    (number) => `0a02${u64.write(number)}`,
    struct([
      ['tick', u64],
      ['message', messageCodec],
    ]),
  );

/** The steps from `low` to `high`: both sides agree on the root `from`, and not on `to`. */
export interface DisputedRange {
  readonly kind: 'root';
  readonly low: bigint;
  readonly high: bigint;
  readonly from: Digest;
  readonly to: Digest;
  /** What the sequencer says of the middle. The challenger answers, and it is gone again. */
  readonly middle: Digest | null;
}

export interface Dispute {
  readonly bond: bigint;
  /** Ticks that each side may still use. */
  readonly left: { readonly sequencer: bigint; readonly challenger: bigint };
  /** The tick of the last move. */
  readonly tick: bigint;
  /**
   * A dispute that the challenger lost stays, because an account may doubt a batch only once. Who demanded
   * the data, and was shown them, may doubt the root too.
   */
  readonly about: DisputedRange | { readonly kind: 'data' | 'shown' | 'lost' };
}

export const disputes: Records<readonly [batch: bigint, challenger: number], Dispute> = defineRecords(
  ([batch, challenger]) => `0a03${u64.write(batch)}${u32.write(challenger)}`,
  struct([
    ['bond', u128],
    [
      'left',
      struct([
        ['sequencer', u64],
        ['challenger', u64],
      ]),
    ],
    ['tick', u64],
    [
      'about',
      union([
        variant(0, 'root', [
          ['low', u64],
          ['high', u64],
          ['from', h32],
          ['to', h32],
          ['middle', option(h32)],
        ]),
        variant(1, 'data', []),
        variant(2, 'lost', []),
        variant(3, 'shown', []),
      ]),
    ],
  ]),
);

/** True while somebody has to move. */
export function goesOn({ about }: Dispute): boolean {
  return about.kind === 'root' || about.kind === 'data';
}

/** What an account was paid of its withdrawals. */
export const paid: Records<number, Amounts> = defineRecords(
  (account) => `0a04${u32.write(account)}`,
  amounts,
);
/** Accounts that left a closed rollup. */
export const escaped: Records<number, boolean> = defineRecords(
  (account) => `0a05${u32.write(account)}`,
  bool,
);

export const readRollup = (state: StateReader): Rollup | null => rollups.read(state, null);
export const needsProof = (state: StateReader): boolean => readRollup(state)?.type === 2;

/** For operations whose check has found it. */
export const getRollup = (state: StateReader): Rollup => rollups.get(state, null);

export const writeRollup = (state: StateView, rollup: Rollup): void => rollups.write(state, null, rollup);

/** What the next batch continues: the state after all pending ones, and the messages that they took. */
export function tipOf(state: StateReader, { pending, root, taken }: Rollup): Pick<Rollup, 'root' | 'taken'> {
  const last = pending.at(-1);
  if (last === undefined) return { root, taken };
  const batch = batches.get(state, last);
  return { root: batch.root, taken: batch.taken + batch.messages };
}

/** The batch if it can still become final. */
export function pendingBatch(state: StateReader, number: bigint): PendingBatch | null {
  return readRollup(state)?.pending.includes(number) ? batches.read(state, number) : null;
}
