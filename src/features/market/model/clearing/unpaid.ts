/**
 * Payments for which the clearing house lacks the cash. It never pays with a trader's money. So the account
 * gets a claim for the unpaid part, and collects it when the debtors of the house have paid.
 */
import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import { gatewayAccount } from '../../../../core/ledger/keys.ts';
import type { MissingAmount } from '../../../../core/ledger/operation.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { codes } from '../codes.ts';
import { larger, smaller } from '../pricing/fixed-point.ts';
import { bookOf, pay, usd } from './book.ts';
import { defineMarketOperation } from './define.ts';
import { addUnpaid, readDues, readTotalUnpaid } from './dues.ts';
import { estates } from './estate.ts';
import { liquidityOf } from './guarantee.ts';
import { collecting } from './rows/trades.ts';

export const collectUnpaid = defineMarketOperation(collecting, {
  event: variant(18, 'collected', [
    ['account', u32],
    ['paid', u128],
  ]),
  check(state, { account }) {
    const { unpaid } = readDues(state, account);
    return firstBroken<Code | MissingAmount>([
      [codes.E_NOT_HOLDER, unpaid > 0n],
      [codes.E_RESTRICTED, estates.read(state, account) === null],
      [{ code: codes.E_LIQUIDITY, asset: usd, missing: unpaid }, payableTo(state, account) > 0n],
    ]);
  },
  execute(state, { account }) {
    const paid = payableTo(state, account);
    addUnpaid(state, account, -paid);
    pay(state, account, paid);
    return { account, paid };
  },
});

/** To cancel the account's own debt, the house needs no cash. */
function payableTo(state: StateReader, account: number): bigint {
  const { unpaid, debt } = readDues(state, account);
  return smaller(unpaid, larger(availableCash(state), 0n) + debt);
}

/** The cash of the house and the fund that is not lent, and what debtors have repaid for unpaid claims. */
function availableCash(state: StateReader): bigint {
  return liquidityOf(state) + readTotalUnpaid(state);
}

/**
 * Runs `payments`, which pay `account`. What the house could not raise for that becomes a claim. Cash that
 * earlier claims wait for is not used.
 */
export function withinLiquidity(state: StateView, account: number, payments: () => void): void {
  const reserved = availableCash(state) - larger(liquidityOf(state), 0n);
  payments();
  const unpaid = smaller(reserved - availableCash(state), bookOf(state, account).cash);
  if (unpaid <= 0n) return;
  pay(state, account, -unpaid);
  addUnpaid(state, account, unpaid);
}

/** The house has no claim against itself. */
export function moveUnpaid(state: StateView, from: number, to: number): void {
  const { unpaid } = readDues(state, from);
  if (unpaid === 0n) return;
  addUnpaid(state, from, -unpaid);
  if (to === gatewayAccount) pay(state, to, unpaid);
  else addUnpaid(state, to, unpaid);
}
