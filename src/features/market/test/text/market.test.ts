/** The market in words. */
import { describe, expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import type { MarketDifference } from '../../model/difference.ts';
import type { Default, OptionTerms, Payer, SettledPart, Settlement, Trader } from '../../model/picture.ts';
import {
  bidWords,
  changeWords,
  defaultWords,
  differenceName,
  differenceWords,
  durationWords,
  endWords,
  inUsd,
  lossWords,
  marginWords,
  payerWords,
  promiseWords,
  roundUsd,
  settlementWords,
  wholeUsd,
} from '../../text/market.ts';

const says = goldenWords();
const day = 86_400;

it.each([
  [2_033_873_926n, '2,033.87 USD'],
  [-312_500_000n, '−312.50 USD'],
  [1n, '0.000001 USD'],
  [999_999n, '1.00 USD'],
  [0n, '0.00 USD'],
])('%s units are %s', (amount, text) => expect(inUsd(amount)).toBe(text));

it('names a whole price without cents', () => {
  expect([66_000_000_000n, 66_000_500_000n].map(wholeUsd)).toEqual(['66,000', '66,000.50']);
});

it.each([
  [30 * day, '30 days'],
  [day + 8 * 3600, '32 hours'],
  [59, '1 minute'],
])('%s seconds are %s', (seconds, text) => expect(durationWords(seconds)).toBe(text));

describe('a position', () => {
  const call: OptionTerms = { code: 'C66', kind: 'call', strike: 66_000_000_000n, expiry: 30 * day };
  const put: OptionTerms = { ...call, code: 'P54', kind: 'put', strike: 54_000_000_000n };
  it.each([
    ['sold calls', call, -10n, 0],
    ['one bought call', call, 1n, 28.5 * day],
    ['a sold put', put, -1n, 0],
    ['bought puts', put, 5n, 0],
    ['an expired call', call, -1n, 30 * day],
  ])('%s', (_, option, quantity, now) => says(promiseWords(1004, { option, quantity }, now)));
});

const trader: Trader = {
  account: 1004,
  cash: 0n,
  positions: [],
  status: 'normal',
  equity: 96_000_000_000n,
  maintenance: 65_000_000_000n,
  initial: 81_000_000_000n,
};

describe('the margin of', () => {
  it.each([
    ['a safe account', {}],
    ['one with just enough', { equity: 70_000_000_000n }],
    ['one with too little', { equity: 60_000_000_000n }],
    ['one without promises', { maintenance: 0n }],
    ['one that owes more than it has', { equity: -44_930_139_042n }],
    ['an account with a small number', { account: 2 }],
  ])('%s', (_, changes) => says(marginWords({ ...trader, ...changes })));
});

describe('a day on which', () => {
  const nothing = { missing: 0n, payers: [] };
  it.each([
    ['the price rises', 15, 25, 54_000_000_000n, 1],
    ['the price jumps', 45, 0, 195_000_000_000n, 3],
    ['only the volatility changes', 0, -25, -9_000_000_000n, 1],
  ])('%s', (_, price, volatility, loss, divisor) =>
    says(lossWords({ account: 1004 }, { price, volatility, loss, divisor, bill: nothing })),
  );
});

it.each<Payer['who']>(['trader', 'house', 'members', 'again', 'nobody'])('%s pays', (who) =>
  says(payerWords(who, 1004)),
);

const lost: Default = {
  account: 1004,
  opened: 130,
  closed: 134,
  cash: 101_533_326_938n,
  positions: [],
  worth: -146_463_465_980n,
  reserve: 176_393_605_022n,
  buyer: 1002,
  demand: 162_063_465_980n,
  returned: 0n,
  penalty: 0n,
  bill: { missing: 60_530_139_042n, payers: [] },
};

describe('a default', () => {
  it.each([
    ['that others pay', {}],
    ['during its auction', { closed: null }],
    ['without a bid', { buyer: 0 }],
    [
      'that leaves money',
      { worth: 5n, demand: -5n, returned: 9_000_000n, bill: { missing: 0n, payers: [] } },
    ],
  ])('%s', (_, changes) => says(defaultWords({ ...lost, ...changes })));
});

it('rounds amounts in tables to dollars', () => {
  expect([499_999n, -500_000n, 66_000_500_000n].map(roundUsd)).toEqual(['0', '−1', '66,001']);
});

describe('options that end', () => {
  const part = (result: bigint, state: SettledPart['state']): SettledPart => ({ account: 1, result, state });
  const price = 77_600_000_000n;
  it.each([
    ['later and are worth nothing', null, 0n, [part(0n, 'open')]],
    ['later', null, 0n, [part(5n, 'open')]],
    ['while they are paid', price, 31_200_000_000n, [part(-5n, 'done'), part(5n, 'owed')]],
    ['and are paid', price, 0n, [part(5n, 'done')]],
  ])('%s', (_, settled, pot, parts) =>
    says(settlementWords({ time: 2 * day, price: settled, pot, parts }, 0)),
  );
});

describe('another replica', () => {
  it.each<readonly [string, MarketDifference['kind'], string, bigint, bigint]>([
    ['has another price', 'spot', 'BTC', 5_000_000n, 3_000_000n],
    ['has another balance', 'cash', '1004', 0n, 312_500_000n],
    ['has another price of an option', 'price', 'C66', 2_939_907_560n, 2_939_907_559n],
    ['has a larger debt', 'options', '1004', -20_000_000_000n, -20_312_500_000n],
    ['has a smaller gain', 'options', '1001', 20_312_500_000n, 20_000_000_000n],
    ['wants more margin', 'margin', '1004', 1n, 312_500_001n],
  ])('%s', (_, kind, about, mine, theirs) => {
    says(differenceWords(2, { kind, about, mine, theirs }));
    says(differenceName({ kind, about, mine, theirs }));
  });
});

describe('the end of a run', () => {
  const late: Settlement = {
    time: 0,
    price: 1n,
    pot: 1n,
    parts: [{ account: 1001, result: 5n, state: 'owed' }],
  };
  const cut = { account: 1001, result: 5_000_000n, state: 'done', cut: 2_000_000n } as const;
  const nobody: Payer = { who: 'nobody', has: 0n, pays: 98_000_000n, shares: [] };
  it.each<readonly [string, Parameters<typeof endWords>[0]]>([
    ['at which all are paid', { defaults: [], settlements: [] }],
    ['before some options end', { defaults: [], settlements: [{ ...late, price: null }] }],
    ['with a winner who waits', { defaults: [], settlements: [late] }],
    ['with a winner who got less', { defaults: [], settlements: [{ ...late, parts: [cut] }] }],
    ['during an auction', { defaults: [{ ...lost, closed: null }], settlements: [] }],
    [
      'after a loss',
      { defaults: [{ ...lost, bill: { missing: 98_000_000n, payers: [nobody] } }], settlements: [] },
    ],
  ])('%s', (_, market) => says(endWords(market)));
});

it.each([
  [78_000n, 60_000n, '30 % more than before'],
  [59_000n, 60_000n, '2 % less than before'],
  [60_100n, 60_000n, null],
  [60_000n, null, null],
])('a price of %s after %s', (price, before, text) => expect(changeWords(price, before)).toBe(text));

it('explains the margin of somebody who only bought', () => {
  const option: OptionTerms = { code: 'C66', kind: 'call', strike: 66_000_000_000n, expiry: 30 * day };
  says(marginWords({ ...trader, positions: [{ option, quantity: 10n }] }));
});

it('explains what a bidder asks for beyond the price', () => {
  expect(bidWords(lost)).toContain('15,600.00 USD');
  says(bidWords(lost) ?? '');
  expect(bidWords({ ...lost, worth: 9_000_000n, demand: -7_000_000n })).toContain('2.00 USD');
  expect(bidWords({ ...lost, demand: -lost.worth })).toBeNull();
});
