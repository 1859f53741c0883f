/**
 * The estate of a trader who cannot pay: its USD and positions, until somebody takes the positions over. Its
 * claims, its debt and money that arrives later stay in the account, and belong to the estate too.
 */

import { option, struct } from '../../../../core/ledger/bytes/composites.ts';
import { i128, u32, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { readAccount, writeAccount } from '../../../../core/ledger/state/account.ts';
import { defineRecords, type Records, type StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { larger } from '../pricing/fixed-point.ts';
import { type AccountBook, bookOf, pay, portfolios, positionsCodec } from './book.ts';
import { readFund, writeFund } from './fund.ts';

export interface Estate extends Pick<AccountBook, 'cash' | 'positions'> {
  /** The tick in which the auction began. */
  readonly opened: bigint;
  /** The lowest demand so far. */
  readonly bid: Bid | null;
}

export interface Bid {
  readonly account: number;
  readonly demand: bigint;
}

export const estates: Records<number, Estate> = defineRecords(
  (account) => `08${u32.write(account)}`,
  struct([
    ['cash', u128],
    ['positions', positionsCodec],
    ['opened', u64],
    [
      'bid',
      option(
        struct([
          ['account', u32],
          ['demand', i128],
        ]),
      ),
    ],
  ]),
);

/** All that an account has, with its estate if it has one. */
export function wholeBookOf(state: StateReader, account: number): AccountBook {
  const [book, estate] = [bookOf(state, account), estates.read(state, account)];
  return estate === null ? book : { ...book, cash: book.cash + estate.cash, positions: estate.positions };
}

/** Takes the USD and the positions from the account, and opens the auction. */
export function openEstate(state: StateView, account: number, tick: bigint): void {
  const book = bookOf(state, account);
  const cash = larger(book.cash, 0n);
  pay(state, account, -cash);
  portfolios.write(state, account, null);
  writeAccount(state, account, { ...readAccount(state, account), status: { kind: 'liquidated' } });
  estates.write(state, account, { cash, positions: book.positions, opened: tick, bid: null });
  const fund = readFund(state);
  writeFund(state, { ...fund, estates: fund.estates + 1 });
}
