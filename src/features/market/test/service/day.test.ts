/** The runs that play inside the market's lab. */
import { expect, it } from 'vitest';
import { good } from '../../../../../test/support/pages.ts';
import { booksOf, seller } from '../../model/day.ts';
import { cascadeOf } from '../../model/drawings.ts';
import { playDay } from '../../service/day/play.ts';
import { layerNote, roleWords } from '../../text/drawings.ts';

it.each([
  [10, 100_000, undefined, 20_000],
  [20, 100_000, 'trader', 15_369],
  [25, 100_000, 'members', 6_249],
  [30, 100_000, 'members', 20_000],
  [30, 20_000, 'again', 20_000],
  [40, 20_000, 'nobody', 0],
])(
  'after %i percent with a fund of %i USD, the last payer is %s, and the fee %i',
  async (rise, fund, last, fee) => {
    const markets = good(await playDay({ rise, fund, fault: 'none' })).moments.map(({ market }) => market);
    const [end] = markets.at(-1)?.defaults ?? [];
    if (end === undefined) throw new Error('expected a default, found none');
    // If no bid can be paid, the clearing house takes the calls at their price.
    const buyer = last === 'nobody' ? 0 : 1002;
    expect(end).toMatchObject({ account: seller, buyer, closed: expect.any(Number) });
    expect(end.bill.payers.findLast(({ pays }) => pays > 0n)?.who).toBe(last);
    expect(cascadeOf(markets.at(-1)).layers.at(-1).paid > 0n).toBe(last === 'nobody');
    expect(Number(end.demand + end.worth) / 1e6).toBeCloseTo(fee, 0);
    // From the trade to the sale, the panel explains the seller, and the figure keeps its debt in view.
    expect(markets.map(({ risk }) => risk?.account)).toEqual(markets.map(() => seller));
    const debts = markets.map((market) => booksOf(market).find(({ account }) => account === seller)?.worth);
    expect(debts.slice(2)).toEqual([...Array(3).fill(end.worth), 0n]);
  },
);

it.each([
  ['call', -1n, 'must sell'],
  ['call', 1n, 'may buy'],
  ['put', -1n, 'must buy'],
  ['put', 1n, 'may sell'],
] as const)('who holds a %s %s times %s', (kind, quantity, act) => {
  const positions = [{ option: { code: 'X', kind, strike: 1n, expiry: 1 }, quantity }];
  expect(roleWords({ account: 1, cash: 0n, worth: 0n, margin: 0n, positions, isDefaulted: false })).toContain(
    act,
  );
});

it('the collateral that a close-out leaves is split into what is returned and the penalty', () => {
  const layer = { who: 'collateral', from: 0n, has: 900_000_000n, paid: 400_000_000n };
  const sale = { closed: 9, returned: 380_000_000n, penalty: 120_000_000n };
  expect(layerNote(layer, sale).match(/\d+/g)).toEqual(['380', '120']);
});
