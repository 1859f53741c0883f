/**
 * Prices of European options by the formula of Black and Scholes, "The Pricing of Options and Corporate
 * Liabilities", Journal of Political Economy 81(3), 1973, without dividends.
 */
import { divide, exp, larger, ln, multiply, normal, one, squareRoot } from './fixed-point.ts';

/** What a price depends on. All but the time have 18 decimals: 0.6 is a volatility of 60 % a year. */
export interface PricingInputs {
  readonly spot: bigint;
  readonly strike: bigint;
  readonly volatility: bigint;
  readonly rate: bigint;
  /** Until expiry. */
  readonly seconds: bigint;
}

/** In USD with 36 decimals. */
export interface OptionPrices {
  readonly call: bigint;
  readonly put: bigint;
}

const wad = 10n ** 18n;
const secondsPerYear = 31_536_000n;
/** How many units of a price, with 36 decimals, are one unit of money. */
export const priceUnits: bigint = 10n ** 30n;

/** The least and the most of each value for which a price is defined. */
const domain: readonly (readonly [name: keyof PricingInputs, least: bigint, most: bigint])[] = [
  ['spot', wad / 1_000_000n, wad * 1_000_000n],
  ['strike', wad / 1_000_000n, wad * 1_000_000n],
  ['volatility', wad / 100n, wad * 10n],
  ['rate', -wad / 2n, wad / 2n],
  ['seconds', 0n, 5n * secondsPerYear],
];

/** The first of the given values that is out of its range, or null. */
export function outOfDomain(terms: Partial<PricingInputs>): keyof PricingInputs | null {
  const off = domain.find(([name, min, max]) => {
    const value = terms[name];
    return value !== undefined && (value < min || value > max);
  });
  return off?.[0] ?? null;
}

/**
 * The cheaper side is priced, and the other one follows from put-call parity, so that
 * call - put = spot - discounted strike holds exactly.
 */
export function optionPrices(terms: PricingInputs): OptionPrices {
  const [spot, strike, volatility, rate] = [
    terms.spot * wad,
    terms.strike * wad,
    terms.volatility * wad,
    terms.rate * wad,
  ];
  const years = (terms.seconds * one) / secondsPerYear;
  const discounted = discount(strike, terms.rate, terms.seconds);
  const forward = spot - discounted;
  const deviation = multiply(volatility, squareRoot(years));
  if (deviation === 0n) return { call: larger(forward, 0n), put: larger(-forward, 0n) };
  const drift = multiply(rate + multiply(volatility, volatility) / 2n, years);
  const d1 = divide(ln(spot) - ln(strike) + drift, deviation);
  const d2 = d1 - deviation;
  if (forward >= 0n) {
    const put = larger(multiply(discounted, normal(-d2)) - multiply(spot, normal(-d1)), 0n);
    return { call: put + forward, put };
  }
  const call = larger(multiply(spot, normal(d1)) - multiply(discounted, normal(d2)), 0n);
  return { call, put: call - forward };
}

/**
 * Prices of American options: at least what exercising at once pays. The chance to exercise later, before
 * expiry, is not priced.
 */
export function americanPrices(terms: PricingInputs, prices: OptionPrices): OptionPrices {
  const exercised = (terms.spot - terms.strike) * wad;
  return { call: larger(prices.call, exercised), put: larger(prices.put, -exercised) };
}

/** What an amount that is paid after some time is worth today. */
export function discount(amount: bigint, rate: bigint, seconds: bigint): bigint {
  return multiply(amount, exp(-multiply(rate * wad, (seconds * one) / secondsPerYear)));
}

/** The price in the smallest unit of USD, half a unit rounded up. */
export function markOf(price: bigint): bigint {
  return (price + priceUnits / 2n) / priceUnits;
}
