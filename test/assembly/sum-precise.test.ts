/** Our `Math.sumPrecise` gives what the language's standard asks for. */
import { expect, it } from 'vitest';
import { sumPrecise } from '../../src/assembly/custom/sum-precise.ts';

const { MAX_VALUE, MIN_VALUE } = Number;

it.each([
  [[], -0],
  [[-0, 0], 0],
  [[1, -1], 0],
  [[0.1, 0.2, 0.3], 0.6],
  [[1e20, 0.1, -1e20], 0.1],
  [[2 ** 53, 1], 2 ** 53],
  [[2 ** 53, 1, MIN_VALUE], 2 ** 53 + 2],
  [[MAX_VALUE, MAX_VALUE, -MAX_VALUE], MAX_VALUE],
  [[MAX_VALUE, MAX_VALUE], Infinity],
  [[Infinity, -Infinity], NaN],
])('adds %j', (items, sum) => expect(sumPrecise(items.values())).toBe(sum));

it('refuses an item that is no number', () => expect(() => sumPrecise(['1'])).toThrow(TypeError));
