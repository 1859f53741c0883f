/**
 * Minimising made-up cases: numbers as items, each as small as an oracle allows. What is promised is checked
 * from outside, with the oracle alone.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { digestText } from '../../../src/core/kernel/crypto/hash.ts';
import type { Candidates } from '../../../src/explore/minimise/shrink/minimise.ts';
import { createShrinker, type Shrinker } from '../../../src/explore/minimise/shrink/shrinker.ts';

interface Item {
  readonly name: number;
  readonly size: number;
}
/** `noise` is a part of a case that is no item. */
interface Toy {
  readonly items: readonly Item[];
  readonly noise: number;
}

const candidates: Candidates<Toy, Item> = {
  items: ({ items }) => items,
  withItems: (toy, items) => ({ ...toy, items }),
  groups: (items) => {
    const pairs = new Map<number, Item[]>();
    for (const item of items) pairs.set(item.name >> 1, [...(pairs.get(item.name >> 1) ?? []), item]);
    return [...pairs.values()];
  },
  places: ({ items }) => [
    (toy) => [0, toy.noise >> 1, toy.noise - 1].map((noise) => ({ ...toy, noise })),
    ...items.map((_, at) => (toy: Toy) => {
      const withSize = (size: number) => ({
        ...toy,
        items: toy.items.map((item, i) => (i === at ? { ...item, size } : item)),
      });
      const size = toy.items[at]?.size ?? 0;
      return [withSize(0), withSize(size - 1)];
    }),
  ],
  weight: ({ items, noise }) => items.reduce((sum, { size }) => sum + 100 + Math.abs(size), Math.abs(noise)),
};

const key = (toy: Toy): string => JSON.stringify(toy);
type Oracle = (toy: Toy) => boolean;

function begin(start: Toy, maxRuns = 100_000): Shrinker<Toy> {
  return createShrinker(start, { candidates, key, maxRuns });
}

/** `patience`: trials that are not full are cut short for all other cases. */
function drive(shrinker: Shrinker<Toy>, breaks: Oracle, trialLength: Oracle = () => true): Shrinker<Toy> {
  for (;;) {
    const { question } = shrinker;
    if (question === null) return shrinker;
    const seen = question.trialLength === 'full' || trialLength(question.candidate);
    shrinker.answer({ breaks: seen && breaks(question.candidate), final: seen });
  }
}

const toys: fc.Arbitrary<Toy> = fc.record({
  items: fc.array(fc.nat(20), { maxLength: 16 }).map((sizes) => sizes.map((size, name) => ({ name, size }))),
  noise: fc.nat(50),
});

/** Neither monotone nor unambiguous, but the same for the same case. */
const chance = (salt: string, start: Toy): Oracle => {
  const whole = key(start);
  return (toy) =>
    key(toy) === whole || Number.parseInt(digestText(`${salt}/${key(toy)}`).slice(0, 2), 16) < 64;
};

function expectMinimal(toy: Toy, breaks: Oracle): void {
  expect(breaks(toy)).toBe(true);
  for (const item of toy.items) {
    const others = toy.items.filter((other) => other !== item);
    expect(breaks({ ...toy, items: others }), `without ${item.name}`).toBe(false);
  }
}

describe('a shrinker', () => {
  it('ends at a case that breaks and from which no item can go', async () =>
    await fc.assert(
      fc.property(toys, fc.string(), (start, salt) => {
        const breaks = chance(salt, start);
        const done = drive(begin(start), breaks);
        expect([done.complete, done.doubts]).toEqual([true, 0]);
        expectMinimal(done.best, breaks);
        expect(candidates.weight(done.best)).toBeLessThanOrEqual(candidates.weight(start));
      }),
    ));

  it('leaves no place that could be simpler', async () =>
    await fc.assert(
      fc.property(toys, fc.string(), (start, salt) => {
        const breaks = chance(salt, start);
        const { best } = drive(begin(start), breaks);
        for (const place of candidates.places(best)) {
          for (const candidate of place(best)) {
            if (candidates.weight(candidate) < candidates.weight(best)) expect(breaks(candidate)).toBe(false);
          }
        }
      }),
    ));

  it('finds what is needed and as little of it as is needed', () => {
    const items = Array.from({ length: 30 }, (_, name) => ({ name, size: 9 }));
    const needs: Oracle = (toy) =>
      toy.noise >= 7 &&
      [4, 5, 21].every((name) => toy.items.some((item) => item.name === name && item.size >= 2));
    const { best } = drive(begin({ items, noise: 50 }), needs);
    expect(best).toEqual({ items: [4, 5, 21].map((name) => ({ name, size: 2 })), noise: 7 });
  });

  it('is 1-minimal although hasty trials miss what takes long', async () =>
    await fc.assert(
      fc.property(toys, fc.string(), (start, salt) => {
        const breaks = chance(salt, start);
        const hasty: Oracle = (toy) => digestText(`hasty/${salt}/${key(toy)}`) < '8';
        const done = drive(begin(start), breaks, hasty);
        expect(done.complete).toBe(true);
        expectMinimal(done.best, breaks);
      }),
    ));

  it('counts what no patience could settle', () => {
    const start = { items: [{ name: 0, size: 0 }], noise: 0 };
    const shrinker = begin(start);
    while (shrinker.question !== null) shrinker.answer({ breaks: false, final: false });
    expect(shrinker.best).toEqual(start);
    expect([shrinker.complete, shrinker.doubts]).toEqual([true, 1]);
  });

  it('tries no case twice, and stops at its limit with the best so far', async () =>
    await fc.assert(
      fc.property(toys, fc.string(), fc.integer({ min: 0, max: 30 }), (start, salt, max) => {
        const breaks = chance(salt, start);
        const tried: string[] = [];
        const counting: Oracle = (toy) => tried.push(key(toy)) > 0 && breaks(toy);
        const done = drive(begin(start, max), counting);
        expect(new Set(tried).size).toBe(tried.length);
        expect(tried.length).toBeLessThanOrEqual(max);
        expect(done.runs).toBe(tried.length);
        expect(breaks(done.best)).toBe(true);
        if (done.complete) expectMinimal(done.best, breaks);
      }),
    ));
});
