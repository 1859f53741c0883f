/** A listing changes the open run, marks where a replica stands, and finds the next firing of a line. */
import { expect, it } from 'vitest';
import { findWaitingLine, listFiringRules, listUses } from '../../../src/app/algorithm/marks.ts';
import { getManifest } from '../../../src/assembly/loaded.ts';
import { clusterWith } from '../../../src/core/kernel/cluster.ts';
import { listLines } from '../../../src/core/text/listing.ts';
import { loadProofSheet } from '../../../src/features/proofs/service/proof-sheet.ts';
import { good, openScenario } from '../../support/pages.ts';

const ownOf = ({ info }) => info.session.session.scenario.protocol.options.own;

it('a number goes into the scenario, keeps the user’s actions, and can be undone', async () => {
  const { engine, at } = await openScenario('first-light');
  good(await engine.intervene(at.frame.cursor, { do: 'crash', replica: 3 }));
  const changed = good(await engine.restart(await engine.planThreshold('commitQuorum', 2)));
  expect(ownOf(changed)).toEqual({ commitQuorum: 2 });
  expect(changed.info.interventions).toHaveLength(1);
  expect(ownOf(await engine.restart(await engine.planThreshold('commitQuorum', 3)))).toBeUndefined();
  expect(good(await engine.undo()).info.thresholds.commitQuorum).toMatchObject({ value: 2, paper: 3 });
});

it('refusals and caveats name a threshold in words', async () => {
  const { engine } = await openScenario('first-light');
  const own = { commitQuorum: 4 };
  good(await engine.restart({ own }));
  const texts = [
    (await engine.restart({ replicas: 3 })).problem,
    (await loadProofSheet({ protocol: 'pbft', without: [], replicas: 3, own })).problem,
    clusterWith(getManifest('pbft'), own).conditions.safety,
  ];
  for (const text of texts) {
    expect(text).toContain('commit quorum');
    expect(text).not.toMatch(/\/|commitQuorum/);
  }
});

it.each([{ bugs: ['short-commit-quorum'] }, { own: { quorum: 2 } }])(
  'the replicas test the chosen number, and the paper’s after a restore, despite %j',
  async (before) => {
    const { engine } = await openScenario('first-light');
    for (const value of [1, 3, 4]) {
      good(await engine.restart(before));
      const { info } = good(await engine.restart(await engine.planThreshold('commitQuorum', value)));
      expect(info.thresholds.commitQuorum.value).toBe(value);
    }
    const restored = good(await engine.restart(await engine.planPaperRules()));
    expect([ownOf(restored), restored.info.bugs]).toEqual([undefined, []]);
  },
);

it('the numbers are fixed under weights', async () => {
  const { engine } = await openScenario('tendermint-first');
  expect((await engine.algorithm()).hasFixedNumbers).toBe(false);
  good(await engine.restart({ members: { weights: [2, 1, 1, 1] } }));
  expect((await engine.algorithm()).hasFixedNumbers).toBe(true);
});

it('a replica that has just prepared waits at the line that commits', async () => {
  const { engine } = await openScenario('first-light');
  const { cursor, who } = good(await engine.nextFiring(0, ['pbft/prepared'], 2));
  expect(who).toBe(2);
  expect(listUses(await engine.inside(cursor, 2, null))[0].rule).toBe('pbft/prepared');
  const { waiting } = (await engine.frame(cursor)).replicas[2];
  const lines = listLines((await engine.algorithm()).listing);
  expect(listFiringRules(findWaitingLine(lines, waiting))).toEqual(['pbft/committed']);
  expect(await engine.nextFiring(cursor, ['pbft/prepared'], 2)).toHaveProperty('problem');
  expect(await engine.nextFiring(cursor, ['pbft/accept'], 2)).toMatchObject({ who: 'c0' });
});

it('a local view finds only the viewer’s own firings', async () => {
  const { engine } = await openScenario('first-light');
  good(await engine.setLocalView(3, 0));
  expect(await engine.nextFiring(0, ['pbft/prepared'], 1)).toMatchObject({ who: 3 });
  expect(await engine.nextFiring(0, ['pbft/accept'], null)).toHaveProperty('problem');
});
