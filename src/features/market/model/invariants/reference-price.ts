/**
 * An independent implementation of option prices. The invariants compare the ledger's results with it. It
 * uses the ledger's formula, but shares no code and computes every function by another method. Fractions are
 * binary here and decimal in the ledger.
 */

/** All but the time have 18 decimals. */
export interface ReferenceQuote {
  readonly spot: bigint;
  readonly volatility: bigint;
  readonly rate: bigint;
}

export interface ReferenceOption {
  readonly kind: 'call' | 'put';
  readonly style: 'european' | 'american';
  readonly strike: bigint;
  /** Seconds until expiry. */
  readonly left: bigint;
}

const bits = 256n;
const one = 1n << bits;
const decimals = 10n ** 18n;
const secondsPerYear = 31_536_000n;
/** 1 / √(2π). */
const densityAtZero = 46194360132781112550002021175736725500524138381534012844286371432913401257262n;
/** How many units of a price are the smallest unit of USD. */
export const unitOfMoney: bigint = 10n ** 12n * one;

/** In USD with 18 decimals and 256 binary places behind them. */
export function referencePrice({ spot, volatility, rate }: ReferenceQuote, option: ReferenceOption): bigint {
  const { kind, style, strike, left } = option;
  const sign = kind === 'call' ? 1n : -1n;
  const exercised = sign * (spot - strike) * one;
  if (left <= 0n) return largest(exercised, 0n);
  const interest = (rate * left * one) / (secondsPerYear * decimals);
  const variance = (volatility * volatility * left * one) / (secondsPerYear * decimals * decimals);
  const deviation = exponential(logarithm(variance) / 2n);
  // The distance between forward price and strike, in standard deviations.
  const distance = ((logarithm((spot * one) / strike) + interest) * one) / deviation;
  const owned = spot * below(sign * (distance + deviation / 2n));
  const owed = strike * times(exponential(-interest), below(sign * (distance - deviation / 2n)));
  return largest(sign * (owned - owed), style === 'american' ? exercised : 0n, 0n);
}

/** In the smallest unit of USD, half a unit rounded up. */
export function referenceMark(market: ReferenceQuote, option: ReferenceOption): bigint {
  return (2n * referencePrice(market, option) + unitOfMoney) / (2n * unitOfMoney);
}

/** The probability that a standard normal variable is below x, by the alternating series around 0. */
function below(x: bigint): bigint {
  if (x < 0n) return one - below(-x);
  // The rules of the market cut the distribution at 11 standard deviations.
  if (x >= 11n * one) return one;
  const half = times(x, x) / 2n;
  let term = x;
  let sum = x;
  for (let k = 1n; term > 0n; k++) {
    term = times(term, half) / k;
    sum += (k % 2n === 0n ? term : -term) / (2n * k + 1n);
  }
  return one / 2n + times(sum, densityAtZero);
}

/** e^x is the 65,536th power of e^(x / 65,536), which needs few terms. */
function exponential(x: bigint): bigint {
  if (x < 0n) return (one * one) / exponential(-x);
  const small = x >> 16n;
  let power = one;
  for (let n = 20n; n > 0n; n--) power = one + times(small, power) / n;
  for (let squared = 0; squared < 16; squared++) power = times(power, power);
  return power;
}

/** Halley's method on e^y = x. Each step triples the number of correct digits. */
function logarithm(x: bigint): bigint {
  // The first guess, from the number of binary digits, is less than 1 away.
  let y = (BigInt(x.toString(2).length - 257) * one * 693n) / 1000n;
  for (let step = 0; step < 5; step++) {
    const power = exponential(y);
    y += (2n * one * (x - power)) / (x + power);
  }
  return y;
}

function times(a: bigint, b: bigint): bigint {
  return (a * b) >> bits;
}

export function largest(...values: readonly bigint[]): bigint {
  return values.reduce((max, value) => (value > max ? value : max));
}
