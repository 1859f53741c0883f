/**
 * The margin of a portfolio: what it loses in the worst scenario. Positions that hedge each other need less
 * than the sum of their own margins.
 */
import { priceUnits } from '../pricing/black-scholes.ts';
import { ceilDivide, larger } from '../pricing/fixed-point.ts';
import { type OracleQuote, type SeriesTerms, scenarios, type Valuer } from './scenarios.ts';

export interface SeriesHolding {
  readonly series: SeriesTerms;
  /** Negative for contracts sold. */
  readonly quantity: bigint;
}

/** Amounts are in the smallest unit of USD. */
export interface Requirement {
  /** The loss in each scenario, rounded up. A negative loss is a gain. */
  readonly losses: readonly bigint[];
  /** The place of the largest loss in `losses`. */
  readonly worst: number;
  /** An account with less equity is called for more. */
  readonly maintenance: bigint;
  /** The equity that opening a position or withdrawing needs. */
  readonly initial: bigint;
  /** The price of all options, negative if more are owed than owned. With the cash it is the equity. */
  readonly optionValue: bigint;
}

/** A sold option needs at least one percent of the spot: divided by 100, and from 18 decimals to 6. */
const minMarginDivisor = 10n ** 14n;

export function requirement(book: readonly SeriesHolding[], quote: OracleQuote, pricer: Valuer): Requirement {
  const positions = book.map(({ series, quantity }) => ({
    quantity,
    isShortOption: quantity < 0n && series.kind !== 'future',
    ...pricer.value(series, quote),
  }));
  const losses = scenarios.map(({ divisor }, index) => {
    const gain = sum(positions.map(({ quantity, gains }) => quantity * (gains[index] ?? 0n)));
    return ceilDivide(-gain / divisor, priceUnits);
  });
  const optionValue = sum(positions.map(({ quantity, mark }) => quantity * mark));
  const sold = -sum(positions.map(({ quantity, isShortOption }) => (isShortOption ? quantity : 0n)));
  const minMargin = ceilDivide(sold * quote.spot, minMarginDivisor);
  const largest = losses.reduce(larger);
  const maintenance = larger(largest, minMargin);
  // Options that are paid for already cover their own margin.
  const uncovered = larger(0n, maintenance - larger(0n, optionValue));
  return {
    losses,
    worst: losses.indexOf(largest),
    maintenance,
    initial: maintenance + ceilDivide(uncovered, 4n),
    optionValue,
  };
}

function sum(amounts: readonly bigint[]): bigint {
  return amounts.reduce((total, amount) => total + amount, 0n);
}
