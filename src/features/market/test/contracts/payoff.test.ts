/** The ready-made payoffs at known prices, and the points of their lines. Prices are in USD here. */
import { describe, expect, it } from 'vitest';
import { apply, number } from '../../model/contracts/expression.ts';
import {
  at,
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
import { bitcoin, dollar, flows, type Payoff, payoffAt } from '../../model/contracts/payoff.ts';
import { payoffLine } from '../../model/contracts/payoff-line.ts';

const usd = (amount: number) => BigInt(amount) * 1_000_000n;
const strike = usd(60_000);
const expiry = 2000n;
const holdsAbove = { kind: 'at-least', left: price, right: number(strike) } as const;
const digital: Payoff = at(expiry, {
  kind: 'cond',
  test: holdsAbove,
  yes: scale(number(usd(1000)), one(dollar)),
  no: { kind: 'zero' },
});
/** Both sides deliver if the holder gains by it. */
const physicalCall: Payoff = at(expiry, {
  kind: 'best',
  left: delivery(100_000_000n, strike, expiry),
  right: { kind: 'zero' },
});

const values: readonly (readonly [name: string, payoff: Payoff, at: number, value: number])[] = [
  ['call above', call(strike, expiry), 63_500, 3500],
  ['call below', call(strike, expiry), 59_000, 0],
  ['put above', put(strike, expiry), 63_500, 0],
  ['put below', put(strike, expiry), 59_000, 1000],
  ['forward', forward(strike, expiry), 45_000, -15_000],
  ['call spread', callSpread(strike, usd(66_000), expiry), 90_000, 6000],
  ['straddle', straddle(strike, expiry), 52_000, 8000],
  ['loan', loan(usd(40_000), usd(1000), expiry), 52_000, -1000],
  ['delivery of half a bitcoin', delivery(50_000_000n, usd(30_000), expiry), 70_000, 5000],
  ['call with delivery above', physicalCall, 63_500, 3500],
  ['call with delivery below', physicalCall, 59_000, 0],
  ['call with its premium', bought(usd(2000), call(strike, expiry)), 63_500, 1500],
];

describe('the value of a', () => {
  it.each(values)('%s', (_, payoff, at, value) => {
    expect(payoffAt(payoff, usd(at))).toBe(usd(value));
  });
});

it('a delivery pays in both assets', () => {
  expect(flows(delivery(100_000_000n, strike, expiry), 0n, () => 0n)).toEqual([
    { time: expiry, asset: bitcoin, amount: 100_000_000n },
    { time: expiry, asset: dollar, amount: -strike },
  ]);
});

const lines: readonly (readonly [
  name: string,
  payoff: Payoff,
  points: readonly [at: number, value: number][],
])[] = [
  [
    'call',
    call(strike, expiry),
    [
      [0, 0],
      [60_000, 0],
      [100_000, 40_000],
    ],
  ],
  [
    'put',
    put(strike, expiry),
    [
      [0, 60_000],
      [60_000, 0],
      [100_000, 0],
    ],
  ],
  [
    'forward',
    forward(strike, expiry),
    [
      [0, -60_000],
      [100_000, 40_000],
    ],
  ],
  [
    'call spread',
    callSpread(strike, usd(66_000), expiry),
    [
      [0, 0],
      [60_000, 0],
      [66_000, 6000],
      [100_000, 6000],
    ],
  ],
  [
    'straddle',
    straddle(strike, expiry),
    [
      [0, 60_000],
      [60_000, 0],
      [100_000, 40_000],
    ],
  ],
  [
    'loan',
    loan(usd(40_000), usd(1000), expiry),
    [
      [0, -1000],
      [100_000, -1000],
    ],
  ],
  [
    'call with delivery',
    physicalCall,
    [
      [0, 0],
      [60_000, 0],
      [100_000, 40_000],
    ],
  ],
  [
    'payment above a price',
    digital,
    [
      [0, 0],
      [59_999.999999, 0],
      [60_000, 1000],
      [100_000, 1000],
    ],
  ],
];

describe('the line of a', () => {
  it.each(lines)('%s', (_, payoff, points) => {
    const line = payoffLine(payoff, { low: 0n, high: usd(100_000) });
    expect(line.map(({ price, value }) => [Number(price) / 1e6, Number(value) / 1e6])).toEqual(points);
  });
});

it('a curved line has points close to the curve', () => {
  const square = at(
    expiry,
    scale(apply('divide', apply('multiply', price, price), number(strike)), one(dollar)),
  );
  const line = payoffLine(square, { low: 0n, high: usd(100_000) });
  expect(line.length).toBeGreaterThan(16);
  for (const point of line) expect(payoffAt(square, point.price)).toBe(point.value);
});
