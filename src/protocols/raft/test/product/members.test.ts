/** Whole runs of Raft with few servers, and with servers that come and go. */

import { describe, expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import { good } from '../../../../../test/support/pages.ts';
import { change, crash, fileOf, run, verdictsOf } from '../../../../../test/support/runs/members.ts';
import { findScenario } from '../../../../assembly/catalogue/catalogue.ts';
import { known } from '../../../../assembly/known.ts';
import { builtIn } from '../../../../assembly/protocols.ts';
import { payments } from '../../../../core/scenario/planted.ts';
import { validateScenario } from '../../../../core/scenario/validate.ts';
import { underProtocol } from '../../../../session/branches/under-protocol.ts';
import { readSession } from '../../../../session/run/page-session.ts';

const golden = goldenWords();

it('a member that is down is taken with a warning, and the run halts until it is up', async () => {
  const protocol = { id: 'raft', weights: [1, 0, 0, 0] };
  const commands = [crash(0, 3), change(600, { 3: 1 })];
  const more = { workload: payments(6, 1, 300), until: { ms: 4000 } };
  const halted = await run(fileOf(protocol, commands, more));
  expect([verdictsOf(halted), halted.refusals, halted.warnings?.length]).toEqual([
    { progress: 'pending' },
    [],
    1,
  ]);
  golden(halted.warnings?.[0]?.text);
  const healed = await run(fileOf(protocol, [...commands, { atMs: 2000, do: 'recover', replica: 3 }], more));
  expect([verdictsOf(healed), healed.clients.accepted]).toEqual([{}, 7]);
});

describe('Raft with fewer than three servers', () => {
  const more = { workload: payments(2, 1, 1000) };
  it.each([
    ['one pays alone', fileOf({ id: 'raft', replicas: 1 }, [], more), 2],
    ['two pay', fileOf({ id: 'raft', replicas: 2 }, [], more), 2],
    ['two wait after a crash', fileOf({ id: 'raft', replicas: 2 }, [crash(900, 1)], more), 1],
    [
      'three shrink to two',
      fileOf({ id: 'raft', replicas: 3 }, [change(0, { 0: 0 }), crash(900, 0)], more),
      3,
    ],
  ])('%s', async (_, source, accepted) => {
    const report = await run(source);
    expect(report.clients.accepted).toBe(accepted);
    expect(Object.values(verdictsOf(report))).not.toContain('violated');
  });
});

it('preVote keeps a removed server from deposing the leader', async () => {
  const scenario = findScenario('raft-removed-server', known);
  const options = { own: { ...scenario?.protocol.options.own, preVote: true } };
  const reports = [
    await run(scenario),
    await run({ ...scenario, protocol: { ...scenario?.protocol, options } }),
  ];
  expect(reports.map(({ replicas }) => replicas[0]?.view)).toEqual([5, 1]);
});

it.each([
  ['/protocol/weights/2', fileOf({ id: 'raft', weights: [1, 1, 2, 1] })],
  ['/commands/0/set/1/weight', fileOf({ id: 'raft' }, [change(0, { 0: 0, 1: 2 })])],
])('bad input is refused at %s', (place, source) => {
  const checked = validateScenario(source, known);
  const problem = checked.ok ? '' : checked.problem;
  expect(problem.split(' ').at(-1)).toBe(place);
  golden(problem);
});

it('another protocol names the weights and changes that it cannot play', () => {
  const session = good(readSession({ kind: 'catalogue', id: 'raft-members' }));
  expect(good(underProtocol(session, 'pbft')).unplayed).toMatchObject({ losesWeights: true, changes: 2 });
  for (const { id } of Object.values(builtIn).filter(({ cluster }) => cluster.members?.weighted))
    expect(good(underProtocol(session, id)).session.scenario).toMatchObject({
      protocol: { weights: [1, 1, 1, 0] },
      commands: session.scenario.commands,
    });
});
