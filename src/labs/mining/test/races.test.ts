/** Races between miners: chance, the exact laws and the published numbers agree. */
import { expect, it } from 'vitest';
import {
  enoughBlocks,
  selfishByChance,
  selfishByLaw,
  undoneByChance,
  undoneByLaw,
  undoneByPaper,
} from '../model/races.ts';

it('a payment is undone as often as published', () => {
  const percent = (share: number) => Number((100 * share).toFixed(3));
  expect([1, 2, 3, 4, 5, 6].map((blocks) => percent(undoneByLaw(0.1, blocks)))).toEqual([
    20, 5.6, 1.712, 0.546, 0.178, 0.059,
  ]);
  expect([1, 2, 3, 5, 10].map((blocks) => percent(undoneByLaw(0.3, blocks)))).toEqual([
    60, 43.2, 32.616, 19.762, 6.511,
  ]);
  expect(undoneByLaw(0.5, 6)).toBe(1);
  expect(undoneByPaper(0.1, 1)).toBeCloseTo(0.2045873, 7);
  expect(undoneByPaper(0.1, 10)).toBeCloseTo(0.0000012, 7);
  expect(undoneByPaper(0.3, 20)).toBeCloseTo(0.0024804, 7);
});

it('an attacker with more work needs more blocks to wait for', () =>
  expect([0.1, 0.3, 0.5].map(enoughBlocks)).toEqual([4, 20, 500]));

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
