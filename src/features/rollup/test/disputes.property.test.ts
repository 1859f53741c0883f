/**
 * Random disputes about a rollup: an honest side with a working judge never loses money.
 * `node scripts/run-ts.mjs src/features/rollup/test/disputes.bench.ts` does the same 10,000 times.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { drawnDispute, playDispute } from './drawn-disputes.ts';

it('the honest side loses nothing, and no false batch is final', async () => {
  await fc.assert(
    fc.property(drawnDispute, (drawn) => {
      const { isFalse, isFinal, gain } = playDispute(drawn);
      expect(gain).toBeGreaterThanOrEqual(0);
      expect(isFalse && isFinal).toBe(false);
    }),
    { numRuns: 25 },
  );
});

it('with an outdated judge, a theft is final and costs whoever doubts it', async () => {
  const [drawn] = await fc.sample(drawnDispute, { seed: 1, numRuns: 1 });
  if (drawn === undefined) throw new Error('a drawn dispute expected');
  const plot = { ...drawn, liar: 'sequencer', type: 'rollup', forged: [0], habits: ['believes'] } as const;
  const others = { inventsRoot: false, hasHelper: false, pauses: [] };
  const ended = playDispute({ ...plot, ...others }, 'outdated');
  expect(ended).toMatchObject({ isFalse: true, isFinal: true, gain: -500 });
});
