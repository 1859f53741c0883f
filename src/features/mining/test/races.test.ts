/** Races between miners: chance, the exact laws and the published numbers agree. */
import { expect, it } from 'vitest';
import {
  enoughBlocks,
  likelyWins,
  selfishByChance,
  selfishByLaw,
  undoneByChance,
  undoneByLaw,
  undoneByPaper,
} from '../model/races.ts';

it('a payment is undone as often as published, if the attacker has a head start', () => {
  const percent = (share: number) => Number((100 * share).toFixed(3));
  expect([1, 2, 3, 4, 5, 6].map((blocks) => percent(undoneByLaw(0.1, blocks, { headStart: 1 })))).toEqual([
    20, 5.6, 1.712, 0.546, 0.178, 0.059,
  ]);
  expect([1, 2, 3, 5, 10].map((blocks) => percent(undoneByLaw(0.3, blocks, { headStart: 1 })))).toEqual([
    60, 43.2, 32.616, 19.762, 6.511,
  ]);
  expect(undoneByLaw(0.5, 6)).toBe(1);
  expect(undoneByPaper(0.1, 1)).toBeCloseTo(0.2045873, 7);
  expect(undoneByPaper(0.1, 10)).toBeCloseTo(0.0000012, 7);
  expect(undoneByPaper(0.3, 20)).toBeCloseTo(0.0024804, 7);
});

it('without a head start, a tie does not undo a payment', () => {
  // The attacker has 0, 1 or more blocks when the first honest one is found.
  expect(undoneByLaw(0.3, 1)).toBeCloseTo(0.7 * (3 / 7) ** 2 + 0.21 * (3 / 7) + 0.09, 12);
  // If it gives up as soon as it is behind, it must find the first block, and one of the next two.
  expect(undoneByLaw(0.3, 1, { patience: 1 })).toBeCloseTo(0.3 * (1 - 0.7 ** 2), 12);
});

it('the usual numbers of wins follow the binomial distribution', () => {
  expect(likelyWins(0.5, 20)).toEqual({ fewest: 6, most: 14 });
  expect(likelyWins(0.0001, 20)).toEqual({ fewest: 0, most: 0 });
});

it('an attacker with more work needs more blocks to wait for', () =>
  expect([0.1, 0.3, 0.5].map(enoughBlocks)).toEqual([2, 17, 500]));

it('a selfish miner gets what was published', () => {
  const found = [0, 0.5, 1].map((followers) => Number(selfishByLaw(0.3, followers).toFixed(4)));
  expect(found).toEqual([0.2731, 0.3269, 0.3806]);
  expect(selfishByLaw(1 / 3, 0)).toBeCloseTo(1 / 3, 12);
});

it.each([0.1, 0.3, 0.45])('chance agrees with the laws: %d of all work', (power) => {
  for (const blocks of [1, 3, 6]) {
    const { share, low, high } = undoneByChance(power, blocks, 10_000);
    expect(Math.abs(share - undoneByLaw(power, blocks))).toBeLessThan(high - low);
  }
  for (const followers of [0, 1]) {
    const { share, low, high } = selfishByChance(power, followers, 10_000);
    expect(Math.abs(share - selfishByLaw(power, followers))).toBeLessThan(high - low);
  }
});
