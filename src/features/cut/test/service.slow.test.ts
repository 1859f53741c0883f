/** One cut under several protocols: what the runs say about consistency, availability and money. */

import { describe, expect, it } from 'vitest';
import { logPacks } from '../../../assembly/logs.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { createEngine } from '../../../engine/engine.ts';
import { type Cut, cutScenario } from '../model/cut.ts';
import {
  type CutRun,
  isLost,
  isOnlyTentative,
  judgeAvailability,
  judgeConsistency,
} from '../model/outcome.ts';
import { cutRun, cutRuns } from '../service.ts';

const usual: Cut = { right: [3], seconds: 20, seed: 42 };

/** Both verdicts, and the number of payees who lost a bitcoin. */
function verdicts(run: CutRun) {
  return [judgeConsistency(run).holds, judgeAvailability(run).holds, run.payments.filter(isLost).length];
}

function sound<T extends object>(run: T | { readonly problem: string }): T {
  if ('problem' in run) throw new Error(String(run.problem));
  return run as T;
}

/** The run of one protocol with changes to it. */
async function runOf(id: string, cut: Cut, changes: Partial<ScenarioSource['protocol']> = {}) {
  const source = cutScenario(cut, id, {});
  return sound(await cutRun({ ...source, protocol: { ...source.protocol, ...changes } }));
}

const compared = logPacks.filter(({ underCut }) => underCut !== false).map(({ definition }) => definition);
const expected = Object.fromEntries(
  compared.map(({ id, cluster }) => [id, cluster.work ? [false, true, 1] : [true, false, 0]]),
);

describe.each([{ right: [3] }, { right: [0] }, { right: [2, 3] }])(
  'a cut with $right on the right',
  (side) => {
    it.each([1, 2, 3, 42])('costs availability, or consistency and a bitcoin: seed %i', async (seed) => {
      const runs = sound(await cutRuns({ ...usual, ...side, seed }));
      expect(Object.fromEntries(runs.map((run) => [run.protocol.id, verdicts(run)]))).toEqual(expected);
    });
  },
);

it('a run opens during the cut, and has a caption wherever a client learns something', async () => {
  for (const { session, opensAt, payments, mended } of sound(await cutRuns(usual))) {
    const engine = createEngine();
    const { frame } = sound(await engine.open({ kind: 'json', value: session }, 'inline', opensAt));
    expect([frame.caption?.from, frame.cuts.length > 0]).toEqual([opensAt, true]);
    for (const moment of [
      mended,
      ...payments.flatMap(({ answer, undone }) => [answer ?? [], undone ?? []].flat()),
    ]) {
      const moved = await engine.move(0, { kind: 'time', target: moment.at });
      expect(moved.frame.caption?.from).toBeGreaterThanOrEqual(moment.cursor);
    }
  }
});

it('a head takes both payments during the cut, and drops the one that loses', async () => {
  for (const run of sound(await cutRuns({ ...usual, right: [2, 3] }))) {
    const { underCut } = logPacks.find(({ definition }) => definition.id === run.protocol.id) ?? {};
    const hasHead = underCut !== false && underCut?.tentative !== undefined;
    expect(isOnlyTentative(run)).toBe(hasHead);
    expect(run.payments.map(({ dropped }) => dropped !== undefined)).toEqual(
      run.payments.map(({ kept }) => hasHead && !kept),
    );
  }
});

it('gives the same result for the same seed', async () => {
  expect(await cutRuns(usual)).toEqual(await cutRuns(usual));
});

describe('the verdicts follow the run, not the protocol', () => {
  const mined = compared.filter(({ cluster }) => cluster.work);
  const breakable = compared.filter(({ bugs }) => 'small-majority' in bugs);

  it.each(mined)(
    'a longest chain that confirms too late for the cut is consistent, and not available',
    async ({ id }) => {
      const own = { confirmations: 30, always: true };
      expect(verdicts(await runOf(id, usual, { options: { own } }))).toEqual([true, false, 0]);
    },
  );

  it.each(breakable)('a missing rule costs $title its consistency', async ({ id }) => {
    const run = await runOf(id, { ...usual, right: [2, 3] }, { bugs: ['small-majority'] });
    expect(verdicts(run).slice(0, 2)).toEqual([false, true]);
  });
});
