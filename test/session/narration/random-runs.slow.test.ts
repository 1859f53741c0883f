/**
 * In random runs with faults, every caption and every reason agrees with the trace, and no key event goes
 * untold. `-t pbft` runs those of one protocol, and `RUNS=40` draws 40 for each and prints the counts. Each
 * run presses Deliver up to 40 times. The checks share no code with the narrator, and read each caption as
 * text. They count sentences of an unknown form, but do not judge them.
 */
import { describe, expect, it } from 'vitest';
import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { narrated } from '../../support/app/narrated.ts';
import { fixtures } from '../../support/fixtures.ts';
import { Audit } from '../../support/narration/audit.ts';
import { checkFacts, checkRun } from '../../support/narration/check.ts';
import { drawRun, KINDS_OF_RUN, listWantedCircumstances } from '../../support/narration/runs.ts';
import { countRuns, hasBudget, listSeeds, protocolIds } from '../../support/runs/budget.ts';
import { sampleIds } from '../../support/runs/sample.ts';
import { everyNth } from '../../support/suite.ts';

const seeds = listSeeds(countRuns(KINDS_OF_RUN));
const PRESSES = 40;
/** The budget of each random run. Most are much shorter, and a regression has no limit. */
const MAX_EVENTS = 1_000;

describe.each(protocolIds)('%s', (id) => {
  it('has true captions and reasons, and tells its key events', {
    timeout: 60_000 * seeds.length,
  }, async () => {
    const { keyEventNames, rare = [], rarePresses = PRESSES, regressions = [] } = fixtures[id].narration;
    const audit = new Audit();
    // In CI, most protocols get only one random run beside their regressions.
    const isFull = !hasBudget || everyNth(sampleIds, 2).includes(id);
    const drawn = isFull ? seeds : seeds.slice(0, 1);
    for (const seed of new Set([...drawn, ...regressions])) {
      const { scenario, act } = drawRun(id, seed);
      audit.source = `seed ${seed}`;
      const maxEvents = hasBudget && !regressions.includes(seed) ? MAX_EVENTS : undefined;
      await checkRun(await narrated(scenario, PRESSES, true, act, maxEvents), audit);
    }
    for (const given of rare) {
      const scenario = typeof given === 'string' ? findSource(given, known) : given;
      audit.source = scenario.id;
      await checkRun(await narrated(scenario, rarePresses), audit);
    }
    if (process.env.RUNS) console.info(id, JSON.stringify(Object.fromEntries(audit.counts)));
    expect(audit.listFalsehoods()).toEqual([]);
    if (!isFull) return;
    const wanted = [
      ...keyEventNames.map((name) => `key event: ${name}`),
      ...listWantedCircumstances(id).map((name) => `runs with ${name}`),
      'caption: rule',
      'has a reason: decision',
      'drawn: the replica gave this reason',
      'reasons in a local view',
    ];
    expect(wanted.filter((name) => audit.countOf(name) === 0)).toEqual([]);
  });

  it('has true facts without words of its own', async () => {
    const audit = new Audit();
    checkFacts(await narrated(drawRun(id, 1).scenario, PRESSES, false), audit);
    expect(audit.listFalsehoods()).toEqual([]);
  });
});
