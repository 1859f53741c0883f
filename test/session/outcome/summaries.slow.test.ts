/**
 * Compares every summary of random runs with their raw traces. The soak takes 1,000 runs. `RUNS=200` takes
 * the first 200, `SEED=17,42` repeats two, and `COUNTS=1` prints what was checked.
 */
import { expect, it } from 'vitest';
import { packs } from '../../../src/assembly/protocols.ts';
import { Audit } from '../../support/narration/audit.ts';
import { isSoak } from '../../support/suite.ts';
import { checkSummaries } from '../../support/summaries/check.ts';
import { drawRun } from '../../support/summaries/draw.ts';

const { RUNS, SEED, COUNTS } = process.env;
const count = Number(RUNS ?? (isSoak ? 1000 : packs.length));
/** Tiles with other letters, a state transfer, a corruption behind a wrong reply, and a twin that leads. */
const REGRESSIONS = [48, 90, 150, 555, 811, 930];
const usual = new Set([...Array(count).keys(), ...REGRESSIONS]);
const seeds = SEED ? SEED.split(',').map(Number) : [...usual];

it(
  'no summary is false, or leaves out a harm or a change of leader',
  async () => {
    const audit = new Audit();
    for (const seed of seeds) {
      const drawn = await drawRun(seed);
      audit.source = `seed ${seed} (${drawn.scenario.protocol.id})`;
      await checkSummaries(drawn, audit);
    }
    if (COUNTS) console.log(Object.fromEntries([...audit.counts].sort()));
    expect(audit.listFalsehoods()).toEqual([]);
    expect(audit.countOf('runs')).toBe(seeds.length);
  },
  60_000 * seeds.length,
);
