/**
 * Two ways in which a clearing house decides by a price that is not the true one: oracles lie, or nothing is
 * decided while the price moves.
 */
import type { OperationRow } from '../../../core/kernel/operation.ts';
import { balances } from '../../../core/scenario/builders.ts';
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

const put: OperationRow = {
  ...{ kind: 'series', series: 'P54', type: 'put', style: 'european' },
  ...{ strike: '54000', expiry: '30d' },
};
/** Account 1002 promises to buy five bitcoins at 54,000 USD each. */
const promise: OperationRow = {
  ...{ kind: 'trade', buyer: 1001, seller: 1002 },
  ...{ series: 'P54', quantity: 5, premium: '1549.58' },
};

function prices(time: string, ...reported: readonly number[]): OperationRow {
  return {
    kind: 'price',
    reporters: [101, 102, 103],
    prices: reported,
    volatility: '0.6',
    rate: '0.05',
    time,
  };
}

function check(account: number): OperationRow {
  return { kind: 'check', account };
}

const market = {
  version: 1,
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: { min: 20, max: 20 } },
  until: { quiet: true, ms: 60_000 },
} satisfies Partial<ScenarioSource>;

export const lyingOracles: ScenarioSource = {
  ...market,
  id: 'lying-oracles',
  title: 'Two oracles lie about the price',
  story: [
    'Three oracles report the price of bitcoin, and the middle one counts. One liar changes little.',
    'Now two of them say 43,000 USD instead of 60,000. By that price, account 1002 cannot keep its promise.',
    'Its positions are sold. An hour later the true price is back: 1002 has lost 50,834.02 USD.',
  ],
  workload: {
    everyMs: 0,
    opening: balances({ 1001: '100000', 1002: '60000', 1003: '100000' }),
    commands: [
      prices('0s', 60_000, 60_010, 59_990),
      put,
      promise,
      prices('1h', 60_000, 43_000, 43_000),
      check(1002),
      { kind: 'bid', account: 1003, estate: 1002, demand: '57000' },
      check(1001),
      check(1003),
      { kind: 'close', estate: 1002 },
      prices('2h', 60_000, 60_000, 60_000),
    ],
  },
  expect: { verdicts: safeAndLive, commits: 10 },
};

export const haltedMarket: ScenarioSource = {
  ...market,
  id: 'halted-market',
  title: 'The price falls while nothing is decided',
  story: [
    'Two of four replicas are down for ten seconds. The others can decide nothing, not even a new price.',
    'Bitcoin falls from 60,000 to 38,000 USD. Nobody can ask account 1002 for more money in time.',
    'Account 1002 loses all it has and lacks 11,461.16 USD. 1001 and 1003 pay 3,230.58 USD each for it.',
  ],
  workload: {
    everyMs: 0,
    opening: balances({ 0: '3000', 1001: '100000', 1002: '62000', 1003: '100000' }),
    commands: [
      { kind: 'fund', account: 1001, amount: '10000' },
      { kind: 'fund', account: 1003, amount: '10000' },
      { kind: 'fund', account: 1002, amount: '2000' },
      prices('0s', 60_000, 60_010, 59_990),
      put,
      promise,
      prices('1d', 38_000, 38_000, 38_010),
      ...[1002, 1001, 1003, 1001].map(check),
      { kind: 'close', estate: 1002 },
    ],
  },
  commands: [2, 3].flatMap((replica) => [
    { atMs: 600, do: 'crash', replica },
    { atMs: 10_000, do: 'recover', replica },
  ]),
  expect: { verdicts: safeAndLive, commits: 12 },
};
