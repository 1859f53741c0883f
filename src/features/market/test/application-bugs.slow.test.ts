/** Mistakes in the ledger of some replicas: outvoted, halted, or certified. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fromRoot } from '../../../../scripts/run.mjs';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { syncGenerated, testGenerated } from '../../../../test/support/generated.ts';
import { leastScenario } from '../../../../test/support/known.ts';
import { runSource } from '../../../../test/support/runs/lie-runs.ts';
import { unmetExpectations } from '../../../core/scenario/expect.ts';
import { bugs } from '../model/bugs/list.ts';
import { applicationBugs, twoBrowsers } from '../scenarios/application-bugs.ts';
import { runAll, tablesOf } from './support/bug-tables.ts';

it('has a scenario for each mistake', () => {
  const planted = applicationBugs.flatMap((source) => source.applicationBugs?.map(({ bug }) => bug) ?? []);
  expect(planted).toEqual(bugs.map(({ id }) => id));
});

it.each(applicationBugs.map((source) => [source.id, source] as const))(
  '%s ends as it expects, and breaks nothing without the mistake',
  async (_id, source) => {
    const { report } = await runSource(source);
    expect(unmetExpectations({ verdicts: source.expect?.verdicts ?? {} }, report)).toEqual([]);
    const sound = await runSource({ ...source, applicationBugs: [], until: {}, expect: {} });
    expect(sound.report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  },
);

it('two browsers divide the replicas, and each replica says how many votes its state has', async () => {
  const { report } = await runSource(twoBrowsers);
  expect(unmetExpectations({ verdicts: twoBrowsers.expect?.verdicts ?? {} }, report)).toEqual([]);
  const { because } = report.verdicts.find(({ property }) => property === 'progress') ?? {};
  expect(because).toContain('needs 3 CHECKPOINTs, has 2: from R0 and R1');
});

it('--bugs plants a mistake in the ledger of all replicas or of some, beside one of the protocol', async () => {
  const list = 'nonce-unchecked@1+2,skip-prepare,own-clock';
  const { runs } = await sim(['run', 'x.json', '--bugs', list], { 'x.json': JSON.stringify(leastScenario) });
  expect(runs[0]?.protocol.bugs).toEqual(['skip-prepare']);
  expect(runs[0]?.applicationBugs).toEqual([
    { bug: 'nonce-unchecked', replicas: [1, 2] },
    { bug: 'own-clock', replicas: [0, 1, 2, 3] },
  ]);
});

it.each(['own-clock@4', 'own-clock@1+1', 'own-clock@'])('--bugs %s is refused', async (list) => {
  const { code, err } = await sim(['run', 'x.json', '--bugs', list], {
    'x.json': JSON.stringify(leastScenario),
  });
  expect(code).toBe(2);
  for (const part of ['own-clock)', `found "${list}", at --bugs`]) expect(err).toContain(part);
});

describe('on one to four of four replicas', async () => {
  const rows = await runAll();
  /** Each replica makes these mistakes in its own way. */
  const irregular = ['margin-by-order', 'own-clock'];

  it.each(rows.map((row) => [row.title, row] as const))('%s', (_title, { bug, cells }) => {
    const outcomes = cells.map(({ outcome }) => outcome);
    const all = cells.at(-1)?.noticed ?? [];
    expect(outcomes[0]).toBe('outvoted');
    expect(all).not.toEqual([]);
    if (irregular.includes(bug)) {
      expect(outcomes).not.toContain('certified wrong');
      return;
    }
    const stopped = ['total-only', 'signed-sums'].includes(bug) ? 'no certificate' : 'halted';
    expect(outcomes).toEqual(['outvoted', stopped, 'certified wrong', 'certified wrong']);
    // If all replicas agree on the wrong state, only checks of the money and of clients' results notice.
    expect(all.filter((check) => !/^(ledger\/|trader\/|client-sound)/.test(check))).toEqual([]);
  });

  testGenerated('application-bugs.md has these results in its tables', () => {
    const path = 'src/features/market/application-bugs.md';
    const tables = [...tablesOf(rows)];
    const page = readFileSync(fromRoot(path), 'utf8').replace(/^\|.*(\n\|.*)+/gm, () => tables.shift() ?? '');
    expect([syncGenerated(path, page), tables]).toEqual([page, []]);
  });
});
