/**
 * Settlement of options that expired at the same time. First each account with such options pays what it
 * lost, or notes what it won; its options are deleted in the same step. When nobody is left, those who won
 * are paid. Nobody is paid with money that has not been collected. If the clearing house lacks money for
 * promises that it took over, the rest of the waterfall pays.
 */
import { option, struct, variant } from '../../../../core/ledger/bytes/composites.ts';
import { i128, u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import { gatewayAccount } from '../../../../core/ledger/keys.ts';
import type { MissingAmount } from '../../../../core/ledger/operation.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { codes } from '../codes.ts';
import { type LayerPayments, sumOf, waterfall } from '../margin/waterfall.ts';
import { larger, smaller } from '../pricing/fixed-point.ts';
import { addPosition, bookOf, type Positions, pay, usd } from './book.ts';
import { defineMarketOperation, type MarketContext } from './define.ts';
import { claimOf, readDues, writeClaim } from './dues.ts';
import { estates, openEstate } from './estate.ts';
import { collect, houseEquity, layersOf, liquidityOf, paymentFields } from './guarantee.ts';
import { limits } from './limits.ts';
import { expiries } from './oracle.ts';
import { settling } from './rows/trades.ts';
import { allSeries, payoffOf } from './series.ts';

export const settle = defineMarketOperation(settling, {
  event: variant(8, 'settled', [
    ['account', u32],
    ['result', i128],
    ['paid', u128],
    ['bill', option(struct(paymentFields))],
    ['cut', u128],
  ]),
  check(state, { series, account }, context) {
    const listed = allSeries.read(state, series);
    if (listed === null) return codes.E_SERIES;
    const time = listed.expiry;
    const expiry = expiries.read(state, time);
    const isExpired = expiry !== null && expiry.price > 0n;
    const claim = claimOf(state, account, time);
    const holds = expiredOf(state, account, time).length > 0;
    // A replica can adopt a wrong state that others have certified. There may be nothing left for a claim.
    const isPayable = expiry !== null && expiry.left === 0n && claim <= expiry.owed;
    const fault = firstBroken([
      [codes.E_PHASE, isExpired],
      [codes.E_NOT_HOLDER, holds || claim > 0n],
      // The claims of an estate go to its buyer.
      [codes.E_RESTRICTED, estates.read(state, account) === null],
      [codes.E_NOT_DUE, holds || isPayable],
      [codes.E_TERM, !holds || readDues(state, account).times.length < limits.holdings],
    ]);
    return fault === codes.OK && account === gatewayAccount ? checkLiquidity(state, time, context) : fault;
  },
  execute(state, { series, account }, context): Settled {
    const time = allSeries.read(state, series)?.expiry ?? 0n;
    const { result, owed } = outcomeOf(state, account, time);
    const isHouse = account === gatewayAccount;
    if (!isHouse && owed > larger(bookOf(state, account).cash, 0n)) {
      openEstate(state, account, context.tick);
      return { account, result, bill: null, paid: 0n, cut: 0n };
    }
    const bill = isHouse ? houseBill(state, owed, context) : null;
    if (bill !== null) {
      collect(state, account, bill);
      pay(state, account, bill.shortfall - bill.uncovered);
    }
    net(state, account, time, larger(owed - (bill?.uncovered ?? 0n), 0n));
    return { account, result, bill, ...payClaim(state, account, time) };
  },
});

/** What the receipt says. */
export interface Settled {
  readonly account: number;
  /** What its options were worth: below zero if it had to pay. */
  readonly result: bigint;
  readonly paid: bigint;
  /** The part of its claim that it will never get. */
  readonly cut: bigint;
  /** Only if the clearing house lacked money. */
  readonly bill: HouseBill | null;
}

export interface HouseBill extends LayerPayments {
  readonly shortfall: bigint;
}

/** What the options of an account that expired at `time` are worth, and what it then owes or has won. */
function outcomeOf(state: StateReader, account: number, time: bigint) {
  const { price } = expiries.get(state, time);
  const result = expiredOf(state, account, time).reduce((sum, [series, quantity]) => {
    const listed = allSeries.read(state, series);
    return listed === null ? sum : sum + quantity * payoffOf(listed, price);
  }, 0n);
  // Who took over an estate may have won already.
  const sum = result + claimOf(state, account, time);
  return { result, owed: larger(-sum, 0n), won: larger(sum, 0n) };
}

/** Others pay only what the house lacks in all. If it just has no cash for now, it borrows from the fund. */
function houseBill(state: StateReader, owed: bigint, context: MarketContext): HouseBill | null {
  const shortfall = smaller(owed - bookOf(state, gatewayAccount).cash, -houseEquity(state, context));
  if (shortfall <= 0n) return null;
  return { shortfall, ...waterfall(shortfall, layersOf(state, gatewayAccount, context)) };
}

/** If the house cannot borrow enough, the winners wait until it has cash. They are not cut for that. */
function checkLiquidity(state: StateReader, time: bigint, context: MarketContext): Code | MissingAmount {
  const { owed } = outcomeOf(state, gatewayAccount, time);
  const bill = houseBill(state, owed, context);
  const borrowed = owed - (bill?.shortfall ?? 0n) - larger(bookOf(state, gatewayAccount).cash, 0n);
  const raised = bill === null ? 0n : sumOf(bill.assessments) + bill.uncovered;
  const missing = smaller(borrowed, owed - raised - liquidityOf(state));
  return missing > 0n ? { code: codes.E_LIQUIDITY, asset: usd, missing } : codes.OK;
}

/** Deletes the options of an account that expired at `time`, takes `paid` from it, and notes what it won. */
function net(state: StateView, account: number, time: bigint, paid: bigint): void {
  const { won } = outcomeOf(state, account, time);
  const more = won - claimOf(state, account, time);
  for (const [series, quantity] of expiredOf(state, account, time))
    addPosition(state, account, series, -quantity);
  const expiry = expiries.get(state, time);
  writeClaim(state, account, time, won);
  expiries.write(state, time, { ...expiry, owed: expiry.owed + more, pool: expiry.pool + paid });
  pay(state, account, -paid);
}

/** Pays a claim when everybody has paid in. If money is missing, all claims are cut in proportion. */
function payClaim(state: StateView, account: number, time: bigint): Pick<Settled, 'paid' | 'cut'> {
  const claim = claimOf(state, account, time);
  const expiry = expiries.get(state, time);
  if (claim === 0n || expiry.left > 0n) return { paid: 0n, cut: 0n };
  const paid = (expiry.pool * claim) / expiry.owed;
  writeClaim(state, account, time, 0n);
  expiries.write(state, time, { ...expiry, pool: expiry.pool - paid, owed: expiry.owed - claim });
  pay(state, account, paid);
  return { paid, cut: larger(claim - paid, 0n) };
}

function expiredOf(state: StateReader, account: number, time: bigint): Positions {
  return bookOf(state, account).positions.filter(
    ([series]) => allSeries.read(state, series)?.expiry === time,
  );
}
