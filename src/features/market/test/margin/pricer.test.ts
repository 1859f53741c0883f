/** What a pricer remembers, and that two of them share nothing. */
import { describe, expect, it } from 'vitest';
import { createPricer } from '../../model/margin/pricer.ts';
import type { OracleQuote, SeriesTerms } from '../../model/margin/scenarios.ts';
import { optionPrices, type PricingInputs } from '../../model/pricing/black-scholes.ts';

const wad = 10n ** 18n;
const quote: OracleQuote = { spot: 60_000n * wad, volatility: wad / 2n, rate: 0n, time: 100n };
const call: SeriesTerms = { kind: 'call', style: 'european', strike: 66_000n * wad, expiry: 1_000_000n };
const put: SeriesTerms = { ...call, kind: 'put' };

function counting() {
  const asked: PricingInputs[] = [];
  const pricer = createPricer((terms) => {
    asked.push(terms);
    return optionPrices(terms);
  });
  return { asked, pricer };
}

describe('a pricer', () => {
  it('prices a call and the put beside it once for each quote', () => {
    const { asked, pricer } = counting();
    const first = pricer.value(call, quote);
    pricer.value(put, { ...quote });
    expect(pricer.value(call, quote)).toBe(first);
    expect(asked).toHaveLength(17);
    pricer.value({ ...call, strike: 1n + call.strike }, quote);
    expect(asked).toHaveLength(2 * 17);
  });

  it.each(['spot', 'volatility', 'rate', 'time'] as const)('prices again when the %s changes', (name) => {
    const { pricer } = counting();
    pricer.value(call, quote);
    const next = { ...quote, [name]: quote[name] + wad / 10n };
    expect(pricer.value(call, next)).toEqual(createPricer().value(call, next));
    expect(pricer.value(call, quote)).toEqual(createPricer().value(call, quote));
  });

  it('has its own prices', () => {
    const wrong = createPricer(() => ({ call: 0n, put: 0n }));
    expect(wrong.value(call, quote).mark).toBe(0n);
    expect(createPricer().value(call, quote).mark).toBeGreaterThan(0n);
  });

  it('values an American option at least at what exercising it pays', () => {
    const now = { ...quote, rate: wad / 2n };
    const deep: SeriesTerms = { ...put, strike: 90_000n * wad };
    const paid = 30_000_000_000n;
    expect(createPricer().value(deep, now).mark).toBeLessThan(paid);
    const { mark, gains } = createPricer().value({ ...deep, style: 'american' }, now);
    expect(mark).toBe(paid);
    // The price falls by 15 %, or rises by 15 %.
    expect(gains.slice(10, 14).map((gain) => gain / 10n ** 36n)).toEqual([-9_000n, -9_000n, 9_000n, 9_000n]);
    const pricer = createPricer();
    pricer.value(deep, now);
    expect(pricer.value({ ...deep, style: 'american' }, now).mark).toBe(paid);
  });

  it('looks one day ahead, and not beyond the expiry', () => {
    const { asked, pricer } = counting();
    for (const left of [86_401n, 86_400n, 5n, 0n, -5n]) pricer.value({ ...call, expiry: 100n + left }, quote);
    const seconds = asked.map((terms) => terms.seconds);
    expect([0, 1, 2, 3, 4].map((at) => seconds.slice(17 * at, 17 * at + 2))).toEqual([
      [86_401n, 1n],
      [86_400n, 0n],
      [5n, 0n],
      [0n, 0n],
      [0n, 0n],
    ]);
  });
});
