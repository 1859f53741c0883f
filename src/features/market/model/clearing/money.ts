/**
 * The rules for money that leaves an account: for the outside, for another account, or for the guarantee
 * fund. The account must keep its margin and its pledge.
 */

import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { i128, u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import type { LedgerOperation, MissingAmount } from '../../../../core/ledger/operation.ts';
import { firstBroken, transfer as payment } from '../../../../core/ledger/payments.ts';
import { readAccount } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import { withdrawal } from '../../../../core/ledger/withdrawal.ts';
import { codes } from '../codes.ts';
import { larger } from '../pricing/fixed-point.ts';
import { bookOf, pay, portfolios, usd } from './book.ts';
import { checkMargin } from './cover.ts';
import { defineMarketOperation, type MarketContext, type MarketOperation } from './define.ts';
import { readDues } from './dues.ts';
import { contributionOf, readFund, withContribution, writeFund } from './fund.ts';
import { isLossOpen, liquidityOf, pledgeOf } from './guarantee.ts';
import { limits } from './limits.ts';
import { funding } from './rows/defaults.ts';

type Outflow = { readonly account: number; readonly asset: number; readonly amount: bigint };

/** Bitcoin is no collateral, so it can always leave. */
export function checkOutflow(
  state: StateReader,
  { account, asset, amount }: Outflow,
  context: MarketContext,
): Code | MissingAmount {
  if (asset !== usd) return codes.OK;
  const before = bookOf(state, account);
  return checkMargin(state, { account, before, after: { ...before, cash: before.cash - amount } }, context);
}

export const withdraw = keepingMargin(withdrawal);
export const transfer = keepingMargin(payment);

/** The operation as in a ledger without a market, with the same refusals before those about margin. */
function keepingMargin(plain: LedgerOperation): MarketOperation {
  return {
    ...plain,
    check(state, values, context) {
      const fault = plain.check(state, values, context.tick);
      // Both operations declare these fields.
      return fault === codes.OK ? checkOutflow(state, values as Outflow, context) : fault;
    },
    execute: (state, values, { tick }) => plain.execute(state, values, tick),
  };
}

export const fund = defineMarketOperation(funding, {
  event: variant(10, 'funded', [
    ['account', u32],
    ['amount', i128],
    ['contribution', u128],
  ]),
  check(state, { account, amount }, context) {
    const { cash, positions } = bookOf(state, account);
    const held = readFund(state);
    const missing = amount > 0n ? amount - cash : -amount - contributionOf(held, account);
    const after = withContribution(held, account, larger(amount, 0n));
    const fault = firstBroken<Code | MissingAmount>([
      [codes.E_AMOUNT, amount !== 0n],
      [{ code: codes.E_BALANCE, asset: usd, missing }, missing <= 0n],
      [codes.E_TERM, after.contributions.length <= limits.members],
      [codes.E_RESTRICTED, amount > 0n || (positions.length === 0 && !isLossOpen(state, context))],
      [codes.E_PLEDGED, amount > 0n || -amount <= liquidityOf(state)],
    ]);
    return fault === codes.OK ? checkOutflow(state, { account, asset: usd, amount }, context) : fault;
  },
  execute(state, { account, amount }) {
    const after = withContribution(readFund(state), account, amount);
    writeFund(state, after);
    pay(state, account, -amount);
    return { account, amount, contribution: contributionOf(after, account) };
  },
});

/** Other modules know no margin, so they take no USD from an account that must keep some. */
export function checkLock(state: StateReader, account: number, asset: number, context: MarketContext): Code {
  if (asset !== usd) return codes.OK;
  const isFree =
    portfolios.read(state, account) === null &&
    readDues(state, account).debt === 0n &&
    readAccount(state, account).status.kind !== 'liquidated';
  return firstBroken([
    [codes.E_RESTRICTED, isFree],
    [codes.E_PLEDGED, pledgeOf(state, account, context) === 0n],
  ]);
}
