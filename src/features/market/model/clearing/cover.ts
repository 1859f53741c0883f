/**
 * What an account must keep when it pays, withdraws or trades: its initial margin, and what it has pledged to
 * the waterfall. An account without positions needs no margin, and no price.
 */
import type { Code } from '../../../../core/ledger/codes.ts';
import type { MissingAmount } from '../../../../core/ledger/operation.ts';
import { readAccount } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import { codes } from '../codes.ts';
import { smaller } from '../pricing/fixed-point.ts';
import { type AccountBook, usd } from './book.ts';
import type { MarketContext } from './define.ts';
import { pledgeOf } from './guarantee.ts';
import { isFresh, marginSummaryOf } from './margin-summary.ts';

export interface BookChange {
  readonly account: number;
  readonly before: AccountBook;
  readonly after: AccountBook;
}

/** Why an account may not make this change; OK if it may. */
export function checkMargin(
  state: StateReader,
  change: BookChange,
  context: MarketContext,
): Code | MissingAmount {
  const { account, before, after } = change;
  const { status } = readAccount(state, account);
  // All that a liquidated account receives belongs to its estate.
  if (status.kind === 'liquidated') return codes.E_RESTRICTED;
  const pledge = pledgeOf(state, account, context);
  const missing = smaller(before.cash, pledge) - after.cash;
  if (missing > 0n) return { code: pledge > 0n ? codes.E_PLEDGED : codes.E_BALANCE, asset: usd, missing };
  if (after.positions.length === 0 && after.cash >= pledge) return codes.OK;
  if (!isFresh(state, context)) return codes.E_STALE;
  if (status.kind !== 'normal') return codes.E_RESTRICTED;
  const { equity, initial } = marginSummaryOf(state, after, context);
  const lack = initial + pledge - equity;
  return lack <= 0n ? codes.OK : { code: codes.E_MARGIN, asset: usd, missing: lack };
}

/** The same for a trade, which is also allowed if it makes the account safer than it was. */
export function checkTrade(
  state: StateReader,
  change: BookChange,
  context: MarketContext,
): Code | MissingAmount {
  const fault = checkMargin(state, change, context);
  const code = typeof fault === 'number' ? fault : fault.code;
  if (code !== codes.E_MARGIN && code !== codes.E_RESTRICTED) return fault;
  if (readAccount(state, change.account).status.kind === 'liquidated') return fault;
  const pledge = pledgeOf(state, change.account, context);
  const coverOf = (book: AccountBook) =>
    marginSummaryOf(state, { ...book, cash: book.cash - pledge }, context);
  return context.pricer.isSafer(coverOf(change.before), coverOf(change.after)) ? codes.OK : fault;
}
