/**
 * Laws of prices, margins and shares that hold for every market: put-call parity to the last decimal, no
 * dependence on any order, and no unit created or lost.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createPricer } from '../model/margin/pricer.ts';
import { requirement } from '../model/margin/requirement.ts';
import { proRata, sumOf, waterfall } from '../model/margin/waterfall.ts';
import { optionPrices, outOfDomain } from '../model/pricing/black-scholes.ts';
import { exp, multiply } from '../model/pricing/fixed-point.ts';
import { holding, quote, terms, wad } from './support/market.ts';

describe('option prices', () => {
  it('call - put = spot - discounted strike, exactly; a call costs at least that, and no price is negative', async () => {
    await fc.assert(
      fc.property(terms, (all) => {
        expect(outOfDomain(all)).toBeNull();
        const { call, put } = optionPrices(all);
        const years = (all.seconds * 10n ** 36n) / 31_536_000n;
        const forward = all.spot * wad - multiply(all.strike * wad, exp(-multiply(all.rate * wad, years)));
        expect(call - put).toBe(forward);
        expect(call >= forward && call >= 0n && put >= 0n).toBe(true);
      }),
      { numRuns: 1_000 },
    );
  });
});

describe('margin', () => {
  it('does not depend on the order of the book, nor on what was priced before', async () => {
    const pricer = createPricer();
    const shuffled = fc
      .array(holding, { minLength: 2, maxLength: 5 })
      .chain((book) => fc.tuple(fc.constant(book), fc.shuffledSubarray(book, { minLength: book.length })));
    await fc.assert(
      fc.property(quote, shuffled, (now, [book, other]) => {
        const found = requirement(book, now, pricer);
        expect(requirement(other, now, createPricer())).toEqual(found);
        expect(found.initial >= found.maintenance && found.maintenance >= 0n).toBe(true);
      }),
    );
  });

  it('of options that are paid for is at most what they are worth', async () => {
    await fc.assert(
      fc.property(quote, holding, (now, { series, quantity }) => {
        const bought = { series, quantity: quantity < 0n ? -quantity : quantity };
        const { initial, optionValue } = requirement([bought], now, createPricer());
        expect(initial).toBeLessThanOrEqual(optionValue);
      }),
    );
  });
});

describe('shares', () => {
  const parts = fc.uniqueArray(
    fc.record({ account: fc.nat(2_000), amount: fc.oneof(fc.bigInt(0n, 5n), fc.bigInt(0n, 10n ** 18n)) }),
    { selector: ({ account }) => account, minLength: 1, maxLength: 12 },
  );
  const total = fc.oneof(fc.bigInt(0n, 50n), fc.bigInt(0n, 10n ** 19n));

  it('sum exactly, do not depend on the order and never exceed what is there', async () => {
    await fc.assert(
      fc.property(parts, total, (weights, wanted) => {
        const amount = wanted < sumOf(weights) ? wanted : sumOf(weights);
        const shares = proRata(amount, weights);
        expect(sumOf(shares)).toBe(amount);
        expect(proRata(amount, weights.toReversed())).toEqual(shares);
        const maxByAccount = new Map(weights.map((part) => [part.account, part.amount]));
        expect(shares.every((share) => share.amount <= (maxByAccount.get(share.account) ?? -1n))).toBe(true);
      }),
      { numRuns: 1_000 },
    );
  });

  it('of a waterfall sum to the amount', async () => {
    await fc.assert(
      fc.property(
        parts,
        total,
        total,
        total,
        fc.bigInt(0n, 9n),
        (members, amount, defaulter, capital, cash) => {
          const survivors = members.map((part) => ({
            account: part.account,
            contribution: part.amount,
            cash,
          }));
          const paid = waterfall(amount, { defaulter, capital, survivors });
          const shared = sumOf(paid.contributions) + sumOf(paid.assessments);
          expect(paid.defaulter + paid.capital + shared + paid.uncovered).toBe(amount);
          expect(paid.uncovered).toBeGreaterThanOrEqual(0n);
        },
      ),
    );
  });
});
