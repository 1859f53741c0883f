/** The figure Work computes real hashes, and names do not change who finds them. */
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { extendChain, measureWork, mineChain } from '../../script/model/figures/work.ts';

it('links blocks whose SHA-256 hashes begin with a zero', () => {
  const chain = mineChain(40, 3);
  expect(chain.slice(1).map(({ previous }) => previous)).toEqual(chain.slice(0, -1).map(({ hash }) => hash));
  expect(chain.map(({ hash }) => hash[0]).join('')).toBe('0'.repeat(40));
  const { previous, hash } = extendChain(6).own;
  expect(hash).toBe(createHash('sha256').update(`chain 57 ${previous} Alice pays Susan 6`).digest('hex'));
});

it.each([1, 10])('gives one of four computers a quarter of the blocks with %i names', (names) => {
  expect(measureWork({ names, nonce: 0, blocks: 300 }).won / 300).toBeCloseTo(0.25, 1);
});
