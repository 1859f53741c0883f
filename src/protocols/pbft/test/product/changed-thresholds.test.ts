/** What changed thresholds do to real runs. */
import { expect, it } from 'vitest';
import { crashes, run } from '../../../../../test/support/runs/alarms.ts';
import { createAmount } from '../../../../core/proof/conditions.ts';
import { twoTransfers } from '../../../../core/scenario/planted.ts';
import { argument } from '../../conditions.ts';
import { pbft } from '../../index.ts';

it.each([
  [3, 6, [], 1],
  [4, 6, ['join-reached'], 0],
  [1, 3, [], 1],
  [2, 3, ['join-reached'], 0],
])('if %i of %i must call, the conditions %j fail', async (joinThreshold, replicas, failing, accepted) => {
  const options = { own: { joinThreshold } };
  const down = replicas / 3;
  const setting = { replicas, faults: down - 1, options, bugs: new Set() };
  const amounts = Object.entries(pbft.thresholds(setting)).map(([name, { value }]) => [
    name,
    createAmount(name, value, 'vote'),
  ]);
  const conditions = argument.listConditions(Object.fromEntries(amounts), setting);
  expect(conditions.filter(({ holds }) => !holds).map(({ id }) => id)).toEqual(failing);
  const beyondF = conditions.filter(({ reason }) => reason.includes(`f is ${setting.faults}`));
  expect(beyondF.map(({ id }) => id)).toEqual(['progress', 'join-reached']);

  const pause = { atMs: 0, do: 'pause', replica: 0 };
  const commands = [...crashes(0, replicas - down, down), pause, { ...pause, atMs: 1000, do: 'resume' }];
  const report = await run({ id: 'pbft', replicas, options }, commands, { until: { ms: 4000 } });
  expect(report.clients.accepted).toBe(accepted);
});

it.each([1, 2])('a client that believes %i replies learns of the new leader', async (replyThreshold) => {
  const protocol = { id: 'pbft', replicas: 4, options: { own: { replyThreshold } } };
  const report = await run(protocol, crashes(0, 0, 1), { network: { delayMs: 10 }, workload: { count: 3 } });
  expect(report.clients.latencyMs.p50).toBe(50);
});

it.each([
  [4, 'holds'],
  [3, 'violated'],
])(
  'if five replicas prepare two values, then with %i COMMITs agreement %s',
  async (commitQuorum, agreement) => {
    const protocol = { id: 'pbft', replicas: 5, options: { own: { prepareQuorum: 3, commitQuorum } } };
    const lie = { atMs: 0, do: 'behave', replica: 0, as: 'equivocate' };
    const report = await run(protocol, [lie], {
      workload: twoTransfers,
      until: { ms: 2000, violated: 'agreement' },
    });
    const verdicts = Object.fromEntries(report.verdicts.map(({ property, verdict }) => [property, verdict]));
    expect(verdicts).toMatchObject({ 'pbft/prepared-unique': 'violated', agreement });
  },
);

it.each([
  [2, 4],
  [3, 4],
  [4, 2],
])(
  'if a checkpoint takes %i replicas and one is down, %i requests pass',
  async (checkpointQuorum, accepted) => {
    const options = { checkpointInterval: 2, windowSlots: 2, own: { checkpointQuorum } };
    const more = { workload: { count: 4 }, until: { ms: 2000 } };
    const report = await run({ id: 'pbft', replicas: 4, options }, crashes(0, 3, 1), more);
    expect(report.clients.accepted).toBe(accepted);
  },
);
