/**
 * The end of positions that nobody bid for. While the clearing house keeps them, the other side can win the
 * house's capital and the guarantee fund. So the house ends them at their price, together with as many
 * opposite positions of an account. Clearing houses call this a partial tear-up.
 */
import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { i128, u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { gatewayAccount } from '../../../../core/ledger/keys.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import { amountAt } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import { codes } from '../codes.ts';
import { larger, smaller } from '../pricing/fixed-point.ts';
import { addPosition, bookOf, pay, usd } from './book.ts';
import { defineMarketOperation } from './define.ts';
import { estates } from './estate.ts';
import { houseEquity } from './guarantee.ts';
import { isFresh } from './margin-summary.ts';
import { readRound } from './oracle.ts';
import { terminating } from './rows/defaults.ts';
import { allSeries, termsOf } from './series.ts';
import { withinLiquidity } from './unpaid.ts';

export const terminate = defineMarketOperation(terminating, {
  event: variant(17, 'terminated', [
    ['account', u32],
    ['series', u32],
    ['quantity', i128],
    ['price', u128],
  ]),
  check(state, { series, account }, context) {
    const listed = allSeries.read(state, series);
    if (listed === null) return codes.E_SERIES;
    const fault = firstBroken([
      [codes.E_PHASE, readRound(state).time < listed.expiry],
      [codes.E_RESTRICTED, estates.read(state, account) === null],
      [codes.E_NOT_HOLDER, oppositeOf(state, account, series) !== 0n],
      [codes.E_STALE, isFresh(state, context)],
    ]);
    if (fault !== codes.OK) return fault;
    // An insolvent house may not pay one winner in full. The waterfall shares its loss at the settlement.
    const missing = -houseEquity(state, context);
    return missing > 0n ? { code: codes.E_MARGIN, asset: usd, missing } : codes.OK;
  },
  execute(state, { series, account }, { pricer }) {
    const listed = allSeries.get(state, series);
    const quantity = oppositeOf(state, account, series);
    const price = pricer.value(termsOf(listed), readRound(state)).mark;
    withinLiquidity(state, account, () => {
      pay(state, gatewayAccount, -quantity * price);
      pay(state, account, quantity * price);
    });
    addPosition(state, account, series, -quantity);
    addPosition(state, gatewayAccount, series, quantity);
    return { account, series, quantity, price };
  },
});

/** The part of an account's position that the house has the other side of. Below zero if it was sold. */
function oppositeOf(state: StateReader, account: number, series: number): bigint {
  const held = amountAt(bookOf(state, account).positions, series);
  const wanted = -amountAt(bookOf(state, gatewayAccount).positions, series);
  return held > 0n ? smaller(held, larger(wanted, 0n)) : larger(held, smaller(wanted, 0n));
}
