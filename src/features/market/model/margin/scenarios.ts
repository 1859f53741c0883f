/**
 * What one contract gains or loses in 16 scenarios of the next day, after the method of SPAN: the price of
 * bitcoin moves by up to 15 % while its volatility rises or falls by a quarter, or moves by 45 %.
 */
import {
  americanPrices,
  markOf,
  type optionPrices,
  type PricingInputs,
  priceUnits,
} from '../pricing/black-scholes.ts';
import { larger } from '../pricing/fixed-point.ts';

export type OptionKind = 'call' | 'put';

/** Contracts on one bitcoin with the same terms. Of a future, only the kind counts. */
export interface SeriesTerms {
  readonly kind: OptionKind | 'future';
  /** An American option can be exercised before its expiry. */
  readonly style: 'european' | 'american';
  /** In USD, with 18 decimals. */
  readonly strike: bigint;
  /** In seconds of the ledger's time. */
  readonly expiry: bigint;
}

/** The last round of the oracles. All but the time have 18 decimals. */
export interface OracleQuote {
  readonly spot: bigint;
  readonly volatility: bigint;
  readonly rate: bigint;
  /** In seconds since the start of the ledger. */
  readonly time: bigint;
}

export interface MarginScenario {
  /** Changes of the price and of the volatility, in percent of what they are. */
  readonly price: bigint;
  readonly volatility: bigint;
  /** The loss is divided by this number, because an extreme move is unlikely. */
  readonly divisor: bigint;
}

/** Seen from one bought contract. */
export interface Valuation {
  /** Its price in the smallest unit of USD. A future has none. */
  readonly mark: bigint;
  /** What it gains in each scenario, in USD with 36 decimals. */
  readonly gains: readonly bigint[];
}

/** Whoever knows what contracts are worth. */
export interface Valuer {
  value(series: SeriesTerms, quote: OracleQuote): Valuation;
}

const lookAhead = 86_400n;
/** The lowest price that a scenario assumes: 0.000001 USD. */
const minSpot = 10n ** 12n;

export const scenarios: readonly MarginScenario[] = [
  ...[0n, 5n, -5n, 10n, -10n, 15n, -15n].flatMap((price) => [
    { price, volatility: 25n, divisor: 1n },
    { price, volatility: -25n, divisor: 1n },
  ]),
  { price: 45n, volatility: 0n, divisor: 3n },
  { price: -45n, volatility: 0n, divisor: 3n },
];

/** A call and a put with the same terms, because one calculation prices both. */
export function optionValuations(
  { style, strike, expiry }: Omit<SeriesTerms, 'kind'>,
  { spot, volatility, rate, time }: OracleQuote,
  prices: typeof optionPrices,
): Readonly<Record<OptionKind, Valuation>> {
  const pricesOf = (terms: PricingInputs) =>
    style === 'american' ? americanPrices(terms, prices(terms)) : prices(terms);
  const now = pricesOf({ spot, strike, volatility, rate, seconds: larger(expiry - time, 0n) });
  const seconds = larger(expiry - time - lookAhead, 0n);
  const moved = scenarios.map((scenario) =>
    pricesOf({
      spot: movedSpot(spot, scenario),
      strike,
      volatility: changeByPercent(volatility, scenario.volatility),
      rate,
      seconds,
    }),
  );
  const valuation = (kind: OptionKind): Valuation => {
    // Measured from the rounded mark, so that a paid option can never lose more than its price.
    const mark = markOf(now[kind]);
    return { mark, gains: moved.map((price) => price[kind] - mark * priceUnits) };
  };
  return { call: valuation('call'), put: valuation('put') };
}

export function futureValuation({ spot }: OracleQuote): Valuation {
  const gains = scenarios.map((scenario) => (movedSpot(spot, scenario) - spot) * 10n ** 18n);
  return { mark: 0n, gains };
}

function movedSpot(spot: bigint, { price }: MarginScenario): bigint {
  return larger(changeByPercent(spot, price), minSpot);
}

function changeByPercent(value: bigint, percent: bigint): bigint {
  return value + (value * percent) / 100n;
}
