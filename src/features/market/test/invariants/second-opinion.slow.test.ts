/**
 * Two implementations of prices and margins that share no code, held against each other. They agree to the
 * smallest unit of money, so a verdict may report any difference.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { referenceMargins } from '../../model/invariants/reference-margin.ts';
import { referenceMark } from '../../model/invariants/reference-price.ts';
import { createPricer } from '../../model/margin/pricer.ts';
import { requirement } from '../../model/margin/requirement.ts';
import type { OracleQuote } from '../../model/margin/scenarios.ts';
import { markOf, optionPrices } from '../../model/pricing/black-scholes.ts';
import { holding, type OptionHolding, quote, terms, wad } from '../support/market.ts';

describe('the second opinion', () => {
  it('has the same marks for 2,000 contracts', async () => {
    await fc.assert(
      fc.property(terms, (all) => {
        const { call, put } = optionPrices(all);
        const same = { style: 'european', strike: all.strike, left: all.seconds } as const;
        const marks = [
          referenceMark(all, { ...same, kind: 'call' }),
          referenceMark(all, { ...same, kind: 'put' }),
        ];
        expect(marks).toEqual([markOf(call), markOf(put)]);
      }),
      { numRuns: 2_000 },
    );
  });

  const book = fc.array(holding, { maxLength: 4 });

  it('has the same margins', async () => {
    await fc.assert(fc.property(quote, book, expectSameMargin), { numRuns: 100 });
  });

  it('has the same margins where losses are whole units of money', async () => {
    // Losses are rounded up. Without interest, an option that will surely be exercised costs a round amount,
    // and then the smallest difference would change the result by one.
    const round = (price: bigint) => (price / wad / 1_000n) * 1_000n * wad;
    await fc.assert(
      fc.property(quote, book, (now, holdings) => {
        const rounded = holdings.map(({ series, quantity }) => ({
          series: { ...series, strike: round(series.strike) },
          quantity,
        }));
        expectSameMargin({ ...now, rate: 0n, spot: round(now.spot) }, rounded);
      }),
      { numRuns: 100 },
    );
  });
});

function expectSameMargin(now: OracleQuote, holdings: readonly OptionHolding[]): void {
  const { optionValue: worth, maintenance, initial } = requirement(holdings, now, createPricer());
  const positions = holdings.map(({ series, quantity }) => ({ ...series, left: series.expiry, quantity }));
  expect(referenceMargins(now)(positions)).toEqual({ worth, maintenance, initial });
}
