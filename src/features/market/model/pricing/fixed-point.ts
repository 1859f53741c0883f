/**
 * Arithmetic for prices, in integers with 36 decimals. Engines may differ in the last bits of Math.exp and
 * Math.log, so replicas that used them would disagree. Here every step is exact or truncated the same way.
 */
import { invariant } from '../../../../core/kernel/assert.ts';

/** The number 1. */
export const one: bigint = 10n ** 36n;

const bitsOfOne = bitsOf(one);
const ln2 = 693147180559945309417232121458176568n;
/** 1 / √(2π), the height of the normal density at 0. */
const densityAtZero = 398942280401432677939946059934381868n;
/** Beyond 11 standard deviations the normal distribution counts as 0 or 1. The error is below 2e-28. */
const normalEnd = 11n * one;

export function multiply(a: bigint, b: bigint): bigint {
  return (a * b) / one;
}

export function divide(a: bigint, b: bigint): bigint {
  return (a * one) / b;
}

/** Rounded down. */
export function squareRoot(x: bigint): bigint {
  const square = x * one;
  if (square === 0n) return 0n;
  // Newton's steps from above decrease until they reach the root.
  let root = 1n << BigInt((bitsOf(square) + 1) >> 1);
  for (;;) {
    const next = (root + square / root) >> 1n;
    if (next >= root) return root;
    root = next;
  }
}

/** The natural logarithm of a positive number. */
export function ln(x: bigint): bigint {
  invariant(x > 0n, `expected a positive number, found ${x}`);
  // x = 2^k m with m near 1, and ln m = 2 (s + s³/3 + s⁵/5 + …) with s = (m - 1) / (m + 1).
  const k = bitsOf(x) - bitsOfOne;
  const m = k >= 0 ? x >> BigInt(k) : x << BigInt(-k);
  const s = divide(m - one, m + one);
  const square = multiply(s, s);
  let sum = s;
  let power = multiply(s, square);
  for (let i = 3n; power !== 0n; i += 2n) {
    sum += power / i;
    power = multiply(power, square);
  }
  return BigInt(k) * ln2 + 2n * sum;
}

/** e^x for x up to 100. */
export function exp(x: bigint): bigint {
  invariant(x <= 100n * one, `expected an exponent up to 100, found ${x / one}`);
  if (x < -85n * one) return 0n;
  // x = k ln 2 + r with |r| ≤ ln 2 / 2, and e^r is a Taylor series.
  const k = floorDivide(x + ln2 / 2n, ln2);
  const r = x - k * ln2;
  let sum = one;
  let term = one;
  for (let n = 1n; term !== 0n; n++) {
    term = multiply(term, r) / n;
    sum += term;
  }
  return k >= 0n ? sum << k : sum >> -k;
}

/** The probability that a standard normal variable is below x. */
export function normal(x: bigint): bigint {
  if (x <= -normalEnd) return 0n;
  if (x >= normalEnd) return one;
  const square = multiply(x, x);
  let sum = x;
  let term = x;
  for (let i = 3n; term !== 0n; i += 2n) {
    term = multiply(term, square) / i;
    sum += term;
  }
  // To multiply by e^(-x²/2) instead would lose all digits far from 0.
  return one / 2n + (sum * densityAtZero) / exp(square / 2n);
}

/** The quotient of a number and a positive one, rounded towards minus infinity; `/` rounds towards zero. */
export function floorDivide(a: bigint, b: bigint): bigint {
  const quotient = a / b;
  return a < 0n && quotient * b !== a ? quotient - 1n : quotient;
}

/** Rounded towards plus infinity. */
export function ceilDivide(a: bigint, b: bigint): bigint {
  return -floorDivide(-a, b);
}

export function larger(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}

export function smaller(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}

export function absolute(x: bigint): bigint {
  return x < 0n ? -x : x;
}

function bitsOf(x: bigint): number {
  return x.toString(2).length;
}
