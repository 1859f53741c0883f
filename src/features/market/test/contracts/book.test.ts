/** A payoff as a book of calls and puts: the book pays the same at every price. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { wholeBitcoin } from '../../../../core/kernel/assets.ts';
import { bookOf } from '../../model/contracts/book.ts';
import { number } from '../../model/contracts/expression.ts';
import {
  at,
  both,
  call,
  callSpread,
  delivery,
  forward,
  give,
  loan,
  one,
  price,
  put,
  scale,
  straddle,
  zero,
} from '../../model/contracts/instruments.ts';
import { dollar, type Payoff, payoffAt } from '../../model/contracts/payoff.ts';

const usd = 1_000_000n;
const bitcoins = wholeBitcoin;

function paidBy(payoff: Payoff, spot: bigint): bigint {
  const { lots, fixed } = bookOf(payoff);
  return lots.reduce((sum, { kind, strike, quantity }) => {
    const gain = kind === 'call' ? spot - strike : strike - spot;
    return gain > 0n ? sum + (gain * quantity) / bitcoins : sum;
  }, fixed);
}

describe('the fewest options', () => {
  it.each([
    ['call', call(66_000n * usd, 5n), ['call 66000 1']],
    ['put', put(54_000n * usd, 5n), ['put 54000 1']],
    ['forward', forward(60_000n * usd, 5n), ['put 60000 -1', 'call 60000 1']],
    ['spread', callSpread(60_000n * usd, 66_000n * usd, 5n), ['call 60000 1', 'call 66000 -1']],
    ['straddle', straddle(60_000n * usd, 5n), ['put 60000 1', 'call 60000 1']],
    ['delivery', delivery(2n * bitcoins, 120_000n * usd, 5n), ['put 60000 -2', 'call 60000 2']],
    ['loan', loan(50_000n * usd, 500n * usd, 5n), []],
  ])('%s', (_name, payoff, expected) => {
    const lots = bookOf(payoff).lots.map(
      ({ kind, strike, quantity }) => `${kind} ${strike / usd} ${quantity / bitcoins}`,
    );
    expect(lots).toEqual(expected);
  });

  it('a jump is a slope that ends where it was', () => {
    const test = { kind: 'at-least', left: price, right: number(70_000n * usd) } as const;
    const prize = scale(number(1_000n * usd), one(dollar));
    const bet = at(5n, { kind: 'cond', test, yes: prize, no: zero });
    expect([69_000n, 69_500n, 70_000n, 90_000n].map((spot) => paidBy(bet, spot * usd) / usd)).toEqual([
      0n,
      500n,
      1_000n,
      1_000n,
    ]);
  });
});

it('pays what the payoff pays, at every price', async () => {
  const strikes = fc.bigInt(1_000n, 100_000n).map((whole) => whole * usd);
  const parts = fc.oneof(
    strikes.map((strike) => call(strike, 5n)),
    strikes.map((strike) => put(strike, 5n)),
    strikes.map((strike) => forward(strike, 5n)),
  );
  const sides = fc.tuple(parts, fc.boolean()).map(([part, sold]) => (sold ? give(part) : part));
  const contracts = fc.array(sides, { minLength: 1, maxLength: 5 }).map((some) => some.reduce(both));
  await fc.assert(
    fc.property(contracts, strikes, (payoff, spot) => {
      expect(paidBy(payoff, spot)).toBe(payoffAt(payoff, spot));
    }),
  );
});
