/**
 * Random trading: whatever accounts, oracles and the operator send, no invariant breaks, and each mistake of
 * the ledger is found. `node scripts/run-ts.mjs src/features/market/test/trading.bench.ts` does the same with
 * 100,000 transactions.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { drawnBugs, drawnTrading, tradeAll } from './support/drawn-market.ts';

it('no invariant breaks, whatever is sent', async () => {
  await fc.assert(
    fc.property(drawnTrading, (all) => {
      expect(tradeAll(all).violated).toEqual([]);
    }),
    { numRuns: 8 },
  );
});

it.each(drawnBugs)('%s is found', async (bug) => {
  const days = await fc.sample(drawnTrading, { seed: 2026, numRuns: 20 });
  expect(days.some((all) => tradeAll(all, [bug]).violated.length > 0)).toBe(true);
});
