/**
 * The money that guarantees all trades: the clearing house's capital, the guarantee fund, and the members'
 * second call. This file says how much each has, what must stay while a loss is open, and what can be lent.
 */
import { list, struct } from '../../../../core/ledger/bytes/composites.ts';
import { u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { gatewayAccount } from '../../../../core/ledger/keys.ts';
import { balanceOf, readAccount } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import type { LayerPayments, Layers } from '../margin/waterfall.ts';
import { larger } from '../pricing/fixed-point.ts';
import { bookOf, pay, usd } from './book.ts';
import type { MarketContext } from './define.ts';
import { readLent } from './dues.ts';
import { contributionOf, readFund, totalOf, withContribution, writeFund } from './fund.ts';
import { marginSummaryOf } from './margin-summary.ts';

/** Below zero if the promises that the house took over cost more than it has. */
export function houseEquity(state: StateReader, context: MarketContext): bigint {
  return marginSummaryOf(state, bookOf(state, gatewayAccount), context).equity;
}

/** Who can pay what this account cannot. Money that the house needs for its own promises is no capital. */
export function layersOf(state: StateReader, defaulter: number, context: MarketContext): Layers {
  const fund = readFund(state);
  const members = fund.contributions.filter(([account]) => account !== defaulter);
  return {
    defaulter: contributionOf(fund, defaulter),
    capital: larger(houseEquity(state, context), 0n),
    survivors: members.map(([account, contribution]) => ({
      account,
      contribution,
      cash: account === gatewayAccount ? 0n : larger(bookOf(state, account).cash, 0n),
    })),
  };
}

/** True while the waterfall may have to pay: during an auction, and while the house itself lacks money. */
export function isLossOpen(state: StateReader, context: MarketContext): boolean {
  return readFund(state).estates > 0 || houseEquity(state, context) < 0n;
}

/**
 * The cash that an account may not spend, because the waterfall may ask for it: a member's second call, or
 * the capital of the house. The house also keeps what it has lent.
 */
export function pledgeOf(state: StateReader, account: number, context: MarketContext): bigint {
  const fund = readFund(state);
  if (account === gatewayAccount)
    return larger(fund.estates > 0 ? houseEquity(state, context) : 0n, readLent(state));
  const contribution = contributionOf(fund, account);
  return contribution > 0n && isLossOpen(state, context) ? contribution : 0n;
}

/** What the house can still lend or borrow. Only its own cash and the fund are lent, never a trader's. */
export function liquidityOf(state: StateReader): bigint {
  return balanceOf(readAccount(state, gatewayAccount), usd) + totalOf(readFund(state)) - readLent(state);
}

/** Takes what each layer pays. */
export function collect(state: StateView, defaulter: number, payments: LayerPayments): void {
  const taken = [{ account: defaulter, amount: payments.defaulter }, ...payments.contributions];
  const fund = readFund(state);
  writeFund(
    state,
    taken.reduce((rest, { account, amount }) => withContribution(rest, account, -amount), fund),
  );
  pay(state, gatewayAccount, -payments.capital);
  for (const { account, amount } of payments.assessments) pay(state, account, -amount);
}

const parts = list(
  struct([
    ['account', u32],
    ['amount', u128],
  ]),
);

/** How a receipt says what was missing, and who paid it. */
export const paymentFields = [
  ['shortfall', u128],
  ['defaulter', u128],
  ['capital', u128],
  ['contributions', parts],
  ['assessments', parts],
  ['uncovered', u128],
] as const;
