/** What a book is worth at the last price, and what margin it needs. */
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import type { Requirement, SeriesHolding } from '../margin/requirement.ts';
import type { AccountBook } from './book.ts';
import type { MarketContext } from './define.ts';
import { limits } from './limits.ts';
import { expiries, readRound } from './oracle.ts';
import { allSeries, payoffOf, termsOf } from './series.ts';

/** Amounts are in the smallest unit of USD. */
export interface MarginSummary extends Requirement {
  /** The price of all positions and claims: negative if they would cost more to buy back than they bring. */
  readonly value: bigint;
  /** Cash and that value together. */
  readonly equity: bigint;
}

export function marginSummaryOf(
  state: StateReader,
  { cash, positions, claimed }: AccountBook,
  { pricer }: MarketContext,
): MarginSummary {
  const quote = readRound(state);
  let settled = claimed;
  const book: SeriesHolding[] = [];
  for (const [code, quantity] of positions) {
    const series = allSeries.read(state, code);
    const price = series && (expiries.read(state, series.expiry)?.price ?? 0n);
    // Options that expired are worth a fixed amount and bear no risk.
    if (series && price) settled += quantity * payoffOf(series, price);
    else if (series) book.push({ series: termsOf(series), quantity });
  }
  const needed = pricer.requirement(book, quote, pricer);
  const value = needed.optionValue + settled;
  return { ...needed, value, equity: cash + value };
}

/** False when a decision about margin has to wait for the next price. */
export function isFresh(state: StateReader, { tick }: MarketContext): boolean {
  const round = readRound(state);
  return round.spot > 0n && tick - round.tick <= limits.priceTicks;
}
