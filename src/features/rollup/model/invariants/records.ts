/** Reads the records that the verdicts of a rollup need. It repeats their layouts, to share no code. */
import type { Snapshot } from '../../../../core/kernel/application.ts';
import { createFold } from '../../../../core/ledger/audit/fold.ts';
import type { RawAmount, RawKind, RawReader, RawRecord } from '../../../../core/ledger/audit/raw-state.ts';

export interface RollupRecord extends RawRecord {
  /** An account that this record shows to have a part in the rollup. */
  readonly participant?: number;
  /** Only in the rollup. Its amounts are the escrow. */
  readonly rollup?: {
    readonly pending: readonly bigint[];
    readonly taken: bigint;
    readonly isClosed: boolean;
  };
  /** The tick at which this batch ends, this turn is lost, or this message allows an escape. */
  readonly deadline?: bigint;
  /** Only in the clock of the rollup. */
  readonly clock?: bigint;
}

/** The times that the manual promises. */
const [challengeTicks, escapeTicks] = [20n, 23n];

const kinds: readonly RawKind<RollupRecord>[] = [
  ['0a', 1, readRollup],
  ['0a01', 10, readBatch],
  ['0a02', 10, readMessage],
  ['0a03', 14, readDispute],
  ['0a06', 2, (_key, value) => ({ name: 'clock', amounts: [], clock: value.wide(8) })],
  ['0a08', 2, () => ({ name: 'operator’s clock', amounts: [] })],
];

/** What a state says of its rollup, by the name of each record, and the sums that accounts hold. */
export interface RollupRecords {
  readonly records: readonly RollupRecord[];
  readonly held: ReadonlyMap<number, bigint>;
}

export function createRecordsReader(): (state: Snapshot) => RollupRecords {
  const none: RollupRecords = { records: [], held: new Map() };
  const ofRecord = (record: RawRecord): RollupRecords => {
    if (record.account !== undefined) return { ...none, held: sumsOf(record.amounts) };
    return record.name === 'custody' || record.ticks !== undefined ? none : { ...none, records: [record] };
  };
  return createFold(kinds, none, ofRecord, (a, b) => ({
    records: [...a.records, ...b.records],
    held: sumsOf([...a.held, ...b.held].map(([asset, amount]) => ({ asset, amount }))),
  }));
}

export function findRecord({ records }: RollupRecords, name: string): RollupRecord | undefined {
  return records.find((record) => record.name === name);
}

export function sumsOf(amounts: readonly RawAmount[]): ReadonlyMap<number, bigint> {
  const sums = new Map<number, bigint>();
  for (const { asset, amount } of amounts) sums.set(asset, (sums.get(asset) ?? 0n) + amount);
  return sums;
}

/** u128 burned | escrow | u32 sequencer | 2 × u8 | h32 | u64 taken | pending | 3 × u64 | bool isClosed */
function readRollup(_key: RawReader, value: RawReader): RollupRecord {
  value.skip(16);
  const amounts = value.items(() => ({ asset: value.small(2), amount: value.wide(16) }));
  const participant = value.small(4);
  value.skip(2 + 32);
  const [taken, pending] = [value.wide(8), value.items(() => value.wide(8))];
  value.skip(3 * 8);
  return { name: 'rollup', amounts, participant, rollup: { pending, taken, isClosed: value.small(1) === 1 } };
}

/** u128 bond | u32 poster | 2 × h32 | 3 × u64 | h32 | optional h32 | u64 tick | … */
function readBatch(key: RawReader, value: RawReader): RollupRecord {
  value.skip(16);
  const participant = value.small(4);
  value.skip(2 * 32 + 3 * 8 + 32);
  value.skip(32 * value.small(1));
  return { name: `batch ${key.wide(8)}`, amounts: [], participant, deadline: value.wide(8) + challengeTicks };
}

/** u64 tick | u8 kind | u32 account, if the kind is 1 | … */
function readMessage(key: RawReader, value: RawReader): RollupRecord {
  const record = { name: `message ${key.wide(8)}`, amounts: [], deadline: value.wide(8) + escapeTicks };
  return value.small(1) === 1 ? { ...record, participant: value.small(4) } : record;
}

/** u128 bond | u64 left to the sequencer, and to the challenger | u64 tick | u8 kind | 80 bytes | middle */
function readDispute(key: RawReader, value: RawReader): RollupRecord {
  const [batch, participant] = [key.wide(8), key.small(4)];
  value.skip(16);
  const [sequencer, challenger, tick] = [value.wide(8), value.wide(8), value.wide(8)];
  const hasMiddle = value.small(1) === 0 && value.take(81).endsWith('01');
  const deadline = tick + (hasMiddle ? challenger : sequencer) + 1n;
  return {
    name: `the dispute of account ${participant} about batch ${batch}`,
    amounts: [],
    participant,
    deadline,
  };
}
