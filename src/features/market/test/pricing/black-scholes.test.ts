/**
 * Prices against numbers computed outside this project (src/features/market/test/vectors/black_scholes.json
 * and mutants.json): to the last of 36 decimals.
 */
import { describe, expect, it } from 'vitest';
import { parseUnits } from '../../../../core/kernel/amount.ts';
import { markOf, optionPrices, outOfDomain, type PricingInputs } from '../../model/pricing/black-scholes.ts';
import { exp, ln, multiply, normal, one, squareRoot } from '../../model/pricing/fixed-point.ts';
import { blackScholes, mutants } from '../support/vectors.ts';

const vectors = blackScholes();
const { float_flip: flips, exp_probe: expProbe, pow_probe: powProbe } = mutants();
const wad = 10n ** 18n;

function scaled(text: string | number, decimals: number): bigint {
  const units = parseUnits(String(text), decimals);
  if (units === null) throw new Error(`expected a number with at most ${decimals} decimals, found ${text}`);
  return units;
}

describe('functions with 36 decimals', () => {
  const functions = { ln, exp, sqrt: squareRoot, ncdf: normal };
  const rows = (['ln', 'exp', 'sqrt', 'ncdf'] as const).flatMap((name) =>
    vectors.primitives[name].map(({ x, internal }) => ({ name, x, internal })),
  );
  it.each(rows)('$name($x) = $internal', ({ name, x, internal }) => {
    expect(functions[name](scaled(x, 36))).toBe(BigInt(internal));
  });

  it('refuses an exponent above 100 and the logarithm of nothing', () => {
    expect(() => exp(100n * one + 1n)).toThrow('exponent');
    expect(() => ln(0n)).toThrow('positive');
  });
});

describe('option prices', () => {
  it.each(vectors.cases)('$name', (row) => {
    const terms: PricingInputs = {
      spot: scaled(row.S, 18),
      strike: scaled(row.K, 18),
      volatility: scaled(row.sigma, 18),
      rate: scaled(row.r, 18),
      seconds: BigInt(row.seconds),
    };
    expect(outOfDomain(terms)).toBe(row.K === '1050000' ? 'strike' : null);
    const { call, put } = optionPrices(terms);
    expect([call, put]).toEqual([BigInt(row.fx_call_internal_1e36), BigInt(row.fx_put_internal_1e36)]);
    expect([call / wad, put / wad]).toEqual([BigInt(row.fx_call_wad), BigInt(row.fx_put_wad)]);
    expect([markOf(call), markOf(put)]).toEqual([
      BigInt(row.mark_call_microusd),
      BigInt(row.mark_put_microusd),
    ]);
  });
});

describe('where two engines disagree about Math', () => {
  it.each(flips)('%d, strike %d, volatility %d, %d days', (...row) => {
    const [spot, strike, volatility, days, firefox, chromium, firefoxMark, chromiumMark] = row;
    // The same rounding turns their last bits into different marks.
    expect(markOf(scaled(firefox, 36))).toBe(BigInt(firefoxMark));
    expect(markOf(scaled(chromium, 36))).toBe(BigInt(chromiumMark));
    const { call } = optionPrices({
      spot: scaled(spot, 18),
      strike: scaled(strike, 18),
      volatility: scaled(volatility, 18),
      rate: scaled('0.05', 18),
      seconds: BigInt(days) * 86_400n,
    });
    // Both also use an approximation that is a few tenths of a cent off.
    const error = call - scaled(firefox, 36);
    expect(error > -one / 50n && error < one / 50n && markOf(call) !== BigInt(firefoxMark)).toBe(true);
  });

  it('the exact exponential and power lie between their results', () => {
    const x = exactly(Number(expProbe['x']));
    expectBetween(exp(x), expProbe['chromium156_bits'], expProbe['firefox153_bits']);
    expect(expProbe['node20_bits']).toBe(expProbe['firefox153_bits']);
    const base = exactly(0xb84293862ba38 * 2 ** -56);
    const power = exactly(0x14147dfc6329ce * 2 ** -52);
    expectBetween(exp(multiply(ln(base), power)), powProbe['node20_bits'], powProbe['firefox153_bits']);
    expect(powProbe['chromium156_bits']).toBe(powProbe['firefox153_bits']);
  });
});

describe('the domain', () => {
  const terms: PricingInputs = { spot: wad, strike: wad, volatility: wad, rate: 0n, seconds: 1n };
  const edges: readonly (readonly [keyof PricingInputs, least: string, most: string])[] = [
    ['spot', '0.000001', '1000000'],
    ['strike', '0.000001', '1000000'],
    ['volatility', '0.01', '10'],
    ['rate', '-0.5', '0.5'],
  ];
  it.each(edges)('names %s outside %s to %s', (name, min, max) => {
    const [from, to] = [scaled(min, 18), scaled(max, 18)];
    const found = [from - 1n, from, to, to + 1n].map((value) => outOfDomain({ ...terms, [name]: value }));
    expect(found).toEqual([name, null, null, name]);
  });

  it('names a time outside 0 to 5 years, and the first of several', () => {
    const end = 5n * 365n * 86_400n;
    const found = [-1n, 0n, end, end + 1n].map((seconds) => outOfDomain({ seconds }));
    expect(found).toEqual(['seconds', null, null, 'seconds']);
    expect(outOfDomain({ seconds: -1n, strike: 0n })).toBe('strike');
  });
});

/** The value of a double, with 36 decimals. */
function exactly(value: number): bigint {
  const bits = new DataView(new ArrayBuffer(8));
  bits.setFloat64(0, value);
  return valueOfBits(bits.getBigUint64(0).toString(16));
}

function valueOfBits(digits: string): bigint {
  const bits = BigInt(`0x${digits.padStart(16, '0')}`);
  const exponent = (bits >> 52n) & 0x7ffn;
  const mantissa = (bits & ((1n << 52n) - 1n)) | (1n << 52n);
  const size = (mantissa * one) >> (1075n - exponent);
  return bits >> 63n === 1n ? -size : size;
}

/** Expects a value between two doubles that differ in the last bit. */
function expectBetween(value: bigint, lower = '', upper = ''): void {
  expect(BigInt(`0x${upper}`) - BigInt(`0x${lower}`)).toBe(1n);
  expect(valueOfBits(lower) < value && value < valueOfBits(upper)).toBe(true);
}
