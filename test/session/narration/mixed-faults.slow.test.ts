/**
 * The captions agree with the trace after three to six mixed faults of the sandbox. CI takes a sample of
 * the protocols. `RUNS=40` draws 40 runs for each, and prints the counts.
 */
import { expect, it } from 'vitest';
import { narrateMixedFaults } from '../../support/app/mixed-faults.ts';
import { Audit } from '../../support/narration/audit.ts';
import { checkCaptions, checkFacts, readDeliveries } from '../../support/narration/check.ts';
import { protocolIds } from '../../support/runs/budget.ts';
import { everyNth, isSoak } from '../../support/suite.ts';

const runs = Number(process.env.RUNS ?? (isSoak ? 12 : 1));

it.each(everyNth(protocolIds, 3))('%s', { timeout: 30_000 * runs }, async (id) => {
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
