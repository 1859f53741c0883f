/** The tables of a search, each beside the plain way to do its job. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { RowSet } from '../../../src/explore/attack/tables/breadth-first.ts';
import { Interner } from '../../../src/explore/attack/tables/interner.ts';

it('a set of rows keeps the first row of each key, also while it grows', async () => {
  const small = fc.integer({ min: -8, max: 8 });
  await fc.assert(
    fc.property(fc.array(fc.tuple(small, small, fc.integer()), { minLength: 150 }), (rows) => {
      const set = new RowSet(2, 3);
      const firsts = rows.filter(([a, b], i) => rows.findIndex(([c, d]) => a === c && b === d) === i);
      expect(rows.filter((row) => set.add(Int32Array.from(row)))).toEqual(firsts);
      expect(Array.from({ length: set.size }, (_, i) => [...set.at(i)])).toEqual(firsts);
    }),
    { numRuns: 10 },
  );
});

it('values have one number exactly if they are equal', () => {
  const interner = new Interner();
  const lists = [[], [1, 2], [2, 1], [[1], 2], ['1,2'], new Map([[1, 2]]), new Map([[1, 3]])];
  const values = [1, '1', 1n, null, 'null', {}, { a: 1 }, { b: 1 }, { a: { a: 1 } }, ...lists];
  const ids = values.map((value) => interner.idOf(value));
  expect(new Set(ids).size).toBe(values.length);
  expect(structuredClone(values).map((value) => interner.idOf(value))).toEqual(ids);
  expect(interner.idOf({ a: 1, b: 2 })).toBe(interner.idOf({ b: 2, a: 1 }));
});
