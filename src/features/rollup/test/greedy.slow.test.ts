/** Greedy sides break no promise of the rollup, by the referee's count and by the verdicts. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { violatedBy } from './audited.ts';
import { brokenBy, drawnGreed, playGreed } from './greedy.ts';

it('they get no more than was paid in, and use up nobody’s time', async () => {
  const results = new Set<string>();
  for (const greed of await fc.sample(drawnGreed, { seed: 1, numRuns: Number(process.env['RUNS'] ?? 150) })) {
    const rollup = playGreed(greed);
    expect([...brokenBy(rollup.localLedger.rows), ...violatedBy(rollup)]).toEqual([]);
    for (const { row, code } of rollup.localLedger.rows) results.add(`${row.kind} ${code}`);
  }
  // The search reaches the rules that it is about.
  const reached = ['claim OK', 'claim E_ESCROW', 'finalise OK', 'resolve OK'];
  expect([...results]).toEqual(expect.arrayContaining(reached));
});
