/**
 * Payoffs held in escrow: what the sides deposit, what is paid, and what is missing beyond the collateral.
 */
import { describe, expect, it } from 'vitest';
import { boundsOf, checkTerm } from '../../model/contracts/bounds.ts';
import { priceName, timeInName } from '../../model/contracts/debts.ts';
import { type Agreement, collateralFor, effectsOf, enforce } from '../../model/contracts/enforce.ts';
import { apply, number } from '../../model/contracts/expression.ts';
import {
  at,
  both,
  bought,
  call,
  callSpread,
  delivery,
  forward,
  loan,
  one,
  price,
  put,
  scale,
  straddle,
} from '../../model/contracts/instruments.ts';
import { termLimits } from '../../model/contracts/limits.ts';
import type { Payoff } from '../../model/contracts/payoff.ts';
import { checkPayoff } from '../../model/contracts/payoff-bounds.ts';

const usd = (amount: number) => BigInt(amount) * 1_000_000n;
const [start, expiry, strike] = [1000n, 2000n, usd(60_000)];
const prices = { low: usd(50_000), high: usd(75_000) };
const agreed = (payoff: Payoff): Agreement => ({
  start,
  grace: 100n,
  deposits: collateralFor(payoff, start, prices),
});
const whole = 100_000_000n;

const instruments: readonly (readonly [
  name: string,
  payoff: Payoff,
  deposits: readonly (readonly [by: string, asset: number, amount: bigint])[],
  nodes: number,
])[] = [
  ['call', call(strike, expiry), [['writer', 1, usd(15_000)]], 7],
  ['put', put(strike, expiry), [['writer', 1, usd(10_000)]], 7],
  [
    'forward',
    forward(strike, expiry),
    [
      ['writer', 1, usd(15_000)],
      ['holder', 1, usd(10_000)],
    ],
    10,
  ],
  ['call spread', callSpread(strike, usd(66_000), expiry), [['writer', 1, usd(6000)]], 8],
  ['straddle', straddle(strike, expiry), [['writer', 1, usd(15_000)]], 7],
  [
    'loan',
    loan(usd(40_000), usd(1000), expiry),
    [
      ['writer', 1, usd(40_000)],
      ['holder', 1, usd(41_000)],
    ],
    8,
  ],
  [
    'delivery',
    delivery(whole, strike, expiry),
    [
      ['writer', 2, whole],
      ['holder', 1, strike],
    ],
    8,
  ],
  [
    'bought call',
    bought(usd(2000), call(strike, expiry)),
    [
      ['writer', 1, usd(15_000)],
      ['holder', 1, usd(2000)],
    ],
    10,
  ],
];

describe('collateral and size of a', () => {
  it.each(instruments)('%s', (_, payoff, deposits, nodes) => {
    expect(checkPayoff(payoff, start)).toBeNull();
    const agreement = agreed(payoff);
    expect(agreement.deposits.map(({ by, asset, amount }) => [by, asset, amount])).toEqual(deposits);
    const term = enforce(payoff, agreement);
    expect(checkTerm(term, start)).toBeNull();
    expect(boundsOf(term).nodes).toBe(nodes);
  });
});

it('adds up 64 options in one payment', () => {
  const strikes = Array.from({ length: 63 }, (_, index) => usd(index + 1));
  const many = strikes.reduce((all, one) => both(all, call(one, expiry)), call(0n, expiry));
  const term = enforce(many, { start, grace: 100n, deposits: [] });
  expect(checkTerm(term, start)).toBeNull();
  expect(boundsOf(term).nodes).toBe(5);
});

it('leaves no payment out that is nested too deeply', () => {
  const scaled = Array.from({ length: 62 }).reduce<Payoff>(
    (of) => scale(price, of),
    straddle(strike, expiry),
  );
  const payoff = at(expiry, scaled);
  expect(checkTerm(enforce(payoff, { start, grace: 100n, deposits: [] }), start)).toMatchObject({
    rule: 'depth',
  });
});

it('asks the oracle for the price of a time', () => {
  expect([priceName(2000n), 'price', 'ok'].map(timeInName)).toEqual([2000n, null, null]);
});

it('says what is missing when the price leaves the covered range', () => {
  const payoff = straddle(strike, expiry);
  expect(effectsOf(payoff, agreed(payoff), () => usd(80_000))).toEqual([
    { kind: 'short', from: 'writer', to: 'holder', asset: 1, owed: usd(20_000), paid: usd(15_000) },
    { kind: 'pay', party: 'holder', asset: 1, amount: usd(15_000) },
  ]);
});

it('returns the deposits when the oracle names no possible price', () => {
  const payoff = forward(strike, expiry);
  expect(effectsOf(payoff, agreed(payoff), () => termLimits.price + 1n)).toEqual([
    { kind: 'pay', party: 'holder', asset: 1, amount: usd(10_000) },
    { kind: 'pay', party: 'writer', asset: 1, amount: usd(15_000) },
  ]);
});

describe('a payoff is refused', () => {
  const dollars = (by: bigint) => scale(number(by), one(1));
  const deep = (levels: number): Payoff =>
    levels === 1 ? { kind: 'zero' } : { kind: 'give', of: deep(levels - 1) };
  const wide = (levels: number): Payoff =>
    levels === 0 ? { kind: 'zero' } : { kind: 'both', left: wide(levels - 1), right: wide(levels - 1) };
  const last = start + termLimits.seconds;

  it.each([
    ['with 65 levels', deep(65), { rule: 'depth', path: Array(64).fill('of'), expected: 64n, found: 65n }],
    ['with 257 parts', wide(8), { rule: 'nodes', expected: 256n, found: 257n }],
    ['that starts in the past', call(strike, 999n), { rule: 'early', path: ['time'], expected: start }],
    ['that goes back in time', at(2000n, at(1999n, one(1))), { rule: 'early', path: ['of', 'time'] }],
    ['after five years', call(strike, last + 1n), { rule: 'late', path: ['time'], expected: last }],
    ['with an unknown asset', at(expiry, one(7)), { rule: 'asset', path: ['of', 'asset'], found: 7n }],
    [
      'with a number that a price can make too large',
      scale(apply('multiply', price, price), one(1)),
      { rule: 'number', path: ['by'], found: 10n ** 30n },
    ],
    [
      'with payments that are worth too much',
      scale(number(10n ** 12n), scale(number(10n ** 12n), one(1))),
      { rule: 'number', path: [], found: 10n ** 24n },
    ],
    [
      'with a choice between two times',
      { kind: 'best', left: at(2000n, dollars(1n)), right: at(2001n, dollars(2n)) },
      { rule: 'choice', path: [], expected: 2000n, found: 2001n },
    ],
  ] as readonly (readonly [string, Payoff, object])[])('%s', (_, payoff, refusal) => {
    expect(checkPayoff(payoff, start)).toMatchObject(refusal);
  });
});
