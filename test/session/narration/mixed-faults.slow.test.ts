/**
 * The captions agree with the trace after three to six mixed faults of the sandbox. `RUNS=40` draws 40 runs
 * for each protocol, and prints the counts.
 */
import { expect, it } from 'vitest';
import { narrateMixedFaults } from '../../support/app/mixed-faults.ts';
import { Audit } from '../../support/narration/audit.ts';
import { checkCaptions, checkFacts, readDeliveries } from '../../support/narration/check.ts';
import { protocolIds } from '../../support/runs/budget.ts';
import { isSoak } from '../../support/suite.ts';

const runs = Number(process.env.RUNS ?? (isSoak ? 40 : 1));

it.each(protocolIds)('%s', { timeout: 30_000 * runs }, async (id) => {
  const audit = new Audit();
  for (let seed = 1; seed <= runs; seed++) {
    const told = await narrateMixedFaults(id, seed);
    audit.source = `seed ${seed}`;
    audit.count(told.faults >= 3 ? 'runs' : 'runs that ended before the third fault');
    checkCaptions(told, readDeliveries(told), audit);
    checkFacts(told, audit);
  }
  if (process.env.RUNS) console.info(id, JSON.stringify(Object.fromEntries(audit.counts)));
  expect(audit.listFalsehoods()).toEqual([]);
  expect(audit.countOf('runs')).toBeGreaterThanOrEqual(runs / 2);
});
