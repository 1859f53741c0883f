/**
 * The price of bitcoin and the times of expiry. Prices, volatilities and rates have 18 decimals. The time of
 * the last round is the ledger's time, because a replica's own clock would differ from the others'.
 */
import type { Hex } from '../../../../core/kernel/ids.ts';
import { list, struct } from '../../../../core/ledger/bytes/composites.ts';
import { i128, u32, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { defineRecords, type Records, type StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import type { OracleQuote } from '../margin/scenarios.ts';

/** The last round. */
export interface Round extends OracleQuote {
  /** When it was executed: the age of a price is counted in ticks. */
  readonly tick: bigint;
  /** Times of expiry that still wait for their price, ascending. */
  readonly awaited: readonly bigint[];
}

/** A time at which series expire. Amounts are in the smallest unit of USD. */
export interface Expiry {
  /** The first price at or after this time; 0 before. */
  readonly price: bigint;
  /** Contracts, bought and sold ones, of accounts that are not settled yet. */
  readonly left: bigint;
  /** What those who lost have paid in. */
  readonly pool: bigint;
  /** What those who won are owed. */
  readonly owed: bigint;
}

const key = '040002';

const rounds: Records<null, Round> = defineRecords(
  () => key,
  struct([
    ['spot', u128],
    ['volatility', u128],
    ['rate', i128],
    ['time', u64],
    ['tick', u64],
    ['awaited', list(u64)],
  ]),
);

export const expiries: Records<bigint, Expiry> = defineRecords(
  (time) => `${key}${u64.write(time)}`,
  struct([
    ['price', u128],
    ['left', u128],
    ['pool', u128],
    ['owed', u128],
  ]),
);

export function isExpiryKey(found: Hex): boolean {
  return found.startsWith(key) && found.length === key.length + 16;
}

/** What an account is owed for its options that expired at one time. */
export const claims: Records<readonly [time: bigint, account: number], bigint> = defineRecords(
  ([time, account]) => `${key}${u64.write(time)}${u32.write(account)}`,
  u128,
);

/** Before the first round, all values are 0. */
export function readRound(state: StateReader): Round {
  return rounds.read(state, null) ?? none;
}

export const writeRound = (state: StateView, round: Round): void => rounds.write(state, null, round);

/** Keeps the first price at or after this time. */
export function awaitPrice(state: StateView, time: bigint): void {
  if (expiries.read(state, time) !== null) return;
  const round = readRound(state);
  writeRound(state, { ...round, awaited: [...round.awaited, time].sort((a, b) => (a < b ? -1 : 1)) });
  expiries.write(state, time, { price: 0n, left: 0n, pool: 0n, owed: 0n });
}

const none: Round = { spot: 0n, volatility: 0n, rate: 0n, time: 0n, tick: 0n, awaited: [] };
