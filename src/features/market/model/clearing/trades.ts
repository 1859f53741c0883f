/** The rules for trades. Premium and positions change hands in one step. */
import { amountEnd } from '../../../../core/kernel/amount.ts';
import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { u32, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import { gatewayAccount } from '../../../../core/ledger/keys.ts';
import type { MissingAmount } from '../../../../core/ledger/operation.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import { amountAt, exists, readAccount } from '../../../../core/ledger/state/account.ts';
import { codes } from '../codes.ts';
import { type AccountBook, addPosition, afterTrade, bookOf, pay, usd } from './book.ts';
import { type BookChange, checkTrade } from './cover.ts';
import { defineMarketOperation } from './define.ts';
import { limits } from './limits.ts';
import { readRound } from './oracle.ts';
import { trading } from './rows/trades.ts';
import { allSeries } from './series.ts';

export const trade = defineMarketOperation(trading, {
  event: variant(4, 'traded', [
    ['buyer', u32],
    ['seller', u32],
    ['series', u32],
    ['quantity', u64],
    ['premium', u128],
  ]),
  check(state, { buyer, seller, series, quantity, premium }, context) {
    const [bought, sold] = [bookOf(state, buyer), bookOf(state, seller)];
    const listed = allSeries.read(state, series);
    const cost = quantity * premium;
    const sides = [
      { account: buyer, before: bought, after: afterTrade(bought, series, quantity, -cost) },
      { account: seller, before: sold, after: afterTrade(sold, series, -quantity, cost) },
    ] as const;
    const fault = firstBroken<Code | MissingAmount>([
      [codes.E_AMOUNT, quantity > 0n],
      [codes.E_SERIES, listed !== null],
      [codes.E_PHASE, listed !== null && readRound(state).time < listed.expiry],
      [codes.E_ACCOUNT, buyer !== seller && exists(readAccount(state, seller))],
      [codes.E_OVERFLOW, cost < amountEnd],
      [{ code: codes.E_BALANCE, asset: usd, missing: cost - bought.cash }, cost <= bought.cash],
      [codes.E_TERM, sides.every(({ after }) => isWithinLimits(after))],
      [codes.E_RESTRICTED, sides.every((side) => side.account !== gatewayAccount || reduces(side, series))],
    ]);
    if (fault !== codes.OK) return fault;
    const checkBuyer = checkTrade(state, sides[0], context);
    return checkBuyer === codes.OK ? checkTrade(state, sides[1], context) : checkBuyer;
  },
  execute(state, { buyer, seller, series, quantity, premium }) {
    pay(state, buyer, -quantity * premium);
    pay(state, seller, quantity * premium);
    addPosition(state, buyer, series, quantity);
    addPosition(state, seller, series, -quantity);
    return { buyer, seller, series, quantity, premium };
  },
});

/** The house may end positions by force. So it opens none of its own, and trades only to get rid of some. */
function reduces({ before, after }: BookChange, series: number): boolean {
  const [was, is] = [amountAt(before.positions, series), amountAt(after.positions, series)];
  return was > 0n ? 0n <= is && is < was : was < is && is <= 0n;
}

export function isWithinLimits({ positions }: Pick<AccountBook, 'positions'>): boolean {
  return positions.length <= limits.series;
}
