/**
 * Reads the market out of the state of one replica. Prices and margins are computed again with the rules of
 * its ledger, because the state holds none.
 */

import { btc } from '../../../core/kernel/assets.ts';
import { gatewayAccount } from '../../../core/ledger/keys.ts';
import { accountRecords, balanceOf } from '../../../core/ledger/state/account.ts';
import { bookOf } from '../model/clearing/book.ts';
import { layersOf } from '../model/clearing/guarantee.ts';
import { marginSummaryOf } from '../model/clearing/margin-summary.ts';
import { readRound } from '../model/clearing/oracle.ts';
import { oracles } from '../model/clearing/rows/prices.ts';
import { allSeries, termsOf } from '../model/clearing/series.ts';
import { scenarios } from '../model/margin/scenarios.ts';
import type { ListedOption, MarketPicture, PriceQuote, Risk, Trader } from '../model/picture.ts';
import { billFor } from './bill.ts';
import { limits } from './limits.ts';
import { listPositions, type MarketState, ofKind, optionTerms, unitsOf } from './state.ts';

/** @param wanted the account whose risk is computed; null for the one that is nearest to a call */
export function readMarket(
  state: MarketState,
  wanted: number | null,
): Pick<MarketPicture, 'quote' | 'accounts' | 'series' | 'risk'> {
  const quote = quoteOf(state);
  const accounts = ofKind(state, '01', 4).flatMap(({ id, value }) =>
    traderOf(id, value, state, quote !== null),
  );
  const series = ofKind(state, '03', 4).map(({ id, value }) => optionOf(id, value, state));
  const known = accounts.find(({ account }) => account === wanted) ?? riskiest(accounts);
  return {
    quote,
    accounts: mostAtRisk(accounts, wanted),
    series: series.sort(byExpiryAndStrike),
    risk: quote === null || known === undefined ? null : riskOf(known.account, state),
  };
}

function quoteOf({ view }: MarketState): PriceQuote | null {
  const { spot, volatility, rate, time } = readRound(view);
  if (spot === 0n) return null;
  return { spot: unitsOf(spot), volatility: Number(volatility / percent), rate, time: Number(time) };
}

/** None for accounts that never had anything, and for those that only report prices. */
function traderOf(account: number, record: string, state: MarketState, isPriced: boolean): readonly Trader[] {
  const found = accountRecords.decode(record);
  const { status, nonce } = found;
  const book = bookOf(state.view, account);
  const { positions } = book;
  const bitcoins = balanceOf(found, btc.number);
  const hasNothing = found.balances.length === 0 && positions.length === 0 && book.cash + book.claimed === 0n;
  if (hasNothing && (nonce === 0n || oracles.includes(account))) return [];
  const standing = isPriced && positions.length > 0 ? marginSummaryOf(state.view, book, state) : null;
  const trader: Trader = {
    account,
    cash: book.cash,
    ...(book.claimed > 0n && { claimed: book.claimed }),
    ...(bitcoins > 0n && { bitcoins }),
    positions: listPositions(state, positions),
    status: status.kind,
    ...(status.kind === 'called' && { deadline: Number(status.deadline) }),
    equity: isPriced ? (standing?.equity ?? book.cash + book.claimed) : null,
    maintenance: standing?.maintenance ?? 0n,
    initial: standing?.initial ?? 0n,
  };
  return [trader];
}

/** A trader who is being liquidated, or else the one that needs the largest part of what it has as margin. */
function riskiest(accounts: readonly Trader[]): Trader | undefined {
  const traders = accounts.filter(({ account }) => account !== gatewayAccount);
  const liquidated = traders.find(({ status }) => status === 'liquidated');
  return liquidated ?? traders.sort((a, b) => neededPart(b) - neededPart(a))[0];
}

/** Enough accounts for one table, ascending by number. */
function mostAtRisk(accounts: readonly Trader[], wanted: number | null): readonly Trader[] {
  if (accounts.length <= limits.accounts) return accounts;
  return accounts
    .toSorted((a, b) => neededPart(b) - neededPart(a))
    .filter(({ account }, place) => place < limits.accounts || account === wanted)
    .sort((a, b) => a.account - b.account);
}

function neededPart({ equity, maintenance }: Trader): number {
  if (equity === null || maintenance === 0n) return 0;
  return equity <= 0n ? Number.MAX_VALUE : Number(maintenance) / Number(equity);
}

/** The loss in each scenario of the margin, and who would pay what the account does not have. */
function riskOf(account: number, state: MarketState): Risk {
  const { losses, worst, equity } = marginSummaryOf(state.view, bookOf(state.view, account), state);
  const layers = layersOf(state.view, account, state);
  const outcomes = scenarios.map(({ price, volatility, divisor }, index) => {
    const loss = (losses[index] ?? 0n) * divisor;
    return {
      price: Number(price),
      volatility: Number(volatility),
      loss,
      divisor: Number(divisor),
      bill: billFor(loss - equity, layers),
    };
  });
  return { account, outcomes, worst: (losses[worst] ?? 0n) > 0n ? worst : null };
}

function optionOf(code: number, record: string, { view, pricer }: MarketState): ListedOption {
  const listed = allSeries.decode(record);
  const quote = readRound(view);
  const isPriced = quote.spot > 0n && quote.time < listed.expiry;
  const price = isPriced ? pricer.value(termsOf(listed), quote).mark : null;
  return { ...optionTerms(code, listed), price, open: listed.open };
}

function byExpiryAndStrike(a: ListedOption, b: ListedOption): number {
  return a.expiry - b.expiry || (a.strike < b.strike ? -1 : a.strike > b.strike ? 1 : 0);
}

/** One percent with 18 decimals. */
const percent = 10n ** 16n;
