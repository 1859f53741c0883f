/**
 * Positions. Whoever trades has the clearing house on the other side, so a position is only a number of
 * contracts: positive when they were bought, negative when they were sold. All positions of a series add up
 * to zero.
 */
import { getAsset } from '../../../../core/kernel/assets.ts';
import { map, struct } from '../../../../core/ledger/bytes/composites.ts';
import { i128, refine, u32, u64 } from '../../../../core/ledger/bytes/encoding.ts';
import {
  amountAt,
  balanceOf,
  readAccount,
  withBalance,
  withMore,
  writeAccount,
} from '../../../../core/ledger/state/account.ts';
import { defineRecords, type Records, type StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { absolute, larger } from '../pricing/fixed-point.ts';
import { claimOf, readDues, writeDebt } from './dues.ts';
import { portfolioKey } from './keys.ts';
import { expiries } from './oracle.ts';
import { allSeries, american, type Listed } from './series.ts';

/** Ascending by series. No position is zero. */
export type Positions = readonly (readonly [series: number, quantity: bigint])[];

/** What an account or an estate has. Amounts are in the smallest unit of USD. */
export interface AccountBook {
  /** Below zero if it has a debt. */
  readonly cash: bigint;
  readonly positions: Positions;
  /** Winnings that are noted, and other claims that are not paid yet. */
  readonly claimed: bigint;
}

export const usd: number = getAsset('USD').number;

export const positionsCodec = map(
  u32,
  refine(i128, 'a position that is not zero', (quantity) => quantity !== 0n),
);

export const portfolios: Records<number, Positions> = defineRecords(portfolioKey, positionsCodec);

/** An entry in the queue of a series that can be exercised. */
export interface QueuedSale {
  readonly account: number;
  readonly quantity: bigint;
}

export const sales: Records<readonly [series: number, entry: bigint], QueuedSale> = defineRecords(
  ([series, entry]) => `03${u32.write(series)}${u64.write(entry)}`,
  struct([
    ['account', u32],
    ['quantity', u64],
  ]),
);

export function bookOf(state: StateReader, account: number): AccountBook {
  const { debt, unpaid, times } = readDues(state, account);
  return {
    cash: balanceOf(readAccount(state, account), usd) - debt,
    positions: portfolios.read(state, account) ?? [],
    claimed: times.reduce((sum, time) => sum + claimOf(state, account, time), unpaid),
  };
}

/** Money that arrives repays a debt first. What an account cannot pay becomes a debt. */
export function pay(state: StateView, account: number, amount: bigint): void {
  const { debt } = readDues(state, account);
  if (amount === 0n && debt === 0n) return;
  const record = readAccount(state, account);
  const cash = balanceOf(record, usd) - debt + amount;
  writeAccount(state, account, withBalance(record, usd, larger(cash, 0n)));
  if (debt > 0n || cash < 0n) writeDebt(state, account, larger(-cash, 0n));
}

/** The book after it has got `more` contracts of one series and this cash. */
export function afterTrade(book: AccountBook, series: number, more: bigint, cash: bigint): AccountBook {
  return { ...book, cash: book.cash + cash, positions: withMore(book.positions, series, more) };
}

/** Gives an account `more` contracts of a series. A sale joins the queue for assignments. */
export function addPosition(state: StateView, account: number, series: number, more: bigint): void {
  const before = portfolios.read(state, account) ?? [];
  const after = withMore(before, series, more);
  portfolios.write(state, account, after.length === 0 ? null : after);
  const [was, is] = [amountAt(before, series), amountAt(after, series)];
  const listed = count(state, series, was, is);
  const sold = larger(-is, 0n) - larger(-was, 0n);
  if (listed.style !== american || sold <= 0n) return;
  sales.write(state, [series, listed.next], { account, quantity: sold });
  allSeries.write(state, series, { ...listed, next: listed.next + 1n });
}

/** Counts a position that changes from `was` to `is`. Settlement needs to know what is left. */
export function count(state: StateView, series: number, was: bigint, is: bigint): Listed {
  const found = allSeries.get(state, series);
  const listed = { ...found, open: found.open + larger(is, 0n) - larger(was, 0n) };
  allSeries.write(state, series, listed);
  const expiry = expiries.get(state, found.expiry);
  const left = expiry.left + absolute(is) - absolute(was);
  expiries.write(state, found.expiry, { ...expiry, left });
  return listed;
}
