/** A run is not over while a quorum can replace a lost leader, in every protocol with heartbeats. */
import { describe, expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { getManifest } from '../../src/assembly/loaded.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { logIds } from '../support/runs/budget.ts';

const AT_REST_MS = 3_000;
const deposit = { kind: 'deposit', account: 1, asset: 'USD', amount: '1' };

/** Five replicas get one request, and the commands long after its answer. */
async function run(id: string, commands: readonly object[]) {
  const source = {
    version: 1,
    id: 'lost-leader',
    protocol: { id, replicas: 5 },
    workload: { commands: [deposit] },
    commands: commands.map((command) => ({ atMs: AT_REST_MS, ...command })),
  };
  const scenario = validateScenario(source, known);
  if (!scenario.ok) throw new Error(scenario.problem);
  return runScenario(scenario.value, [deposit]);
}

const others = (leader: number): number[] => [0, 1, 2, 3, 4].filter((id) => id !== leader);

const withHeartbeats = logIds.filter((id) => getManifest(id).idleTypes.includes('HEARTBEAT'));

describe.each(withHeartbeats)('%s at rest', (id) => {
  const leaderAtRest = async (): Promise<number> =>
    (await run(id, [{ do: 'heal' }])).replicas[0]?.leader ?? -1;

  it.each<[string, (replica: number) => readonly object[]]>([
    ['crashes', (replica) => [{ do: 'crash', replica }]],
    ['is cut off', (replica) => [{ do: 'partition', groups: [[replica], others(replica)] }]],
    ['reaches nobody', (from) => others(from).map((to) => ({ do: 'cut', from, to }))],
    ['falls silent', (replica) => [{ do: 'behave', replica, as: 'silent' }]],
  ])('replaces a leader that %s', async (_what, commands) => {
    const old = await leaderAtRest();
    const { replicas, endedBecause } = await run(id, commands(old));
    const leading = others(old).filter((self) => replicas[self]?.leader === self);
    expect([endedBecause, leading.length]).toEqual(['quiet', 1]);
  });

  it('elects again after the leader has restarted', async () => {
    const replica = await leaderAtRest();
    const { replicas } = await run(id, [
      { do: 'crash', replica },
      { do: 'recover', replica },
    ]);
    expect(replicas.filter(({ id: self, leader }) => leader === self)).toHaveLength(1);
  });

  it.each<[string, (leader: number) => readonly object[]]>([
    ['a follower crashes', (leader) => [{ do: 'crash', replica: others(leader)[0] }]],
    ['the leader lies, and is still heard', (replica) => [{ do: 'behave', replica, as: 'garbage-replies' }]],
    [
      'no quorum is left',
      (leader) => [leader, ...others(leader).slice(2)].map((replica) => ({ do: 'crash', replica })),
    ],
  ])('ends within a timeout or two if %s', async (_what, commands) => {
    const { endedBecause, simulatedMs } = await run(id, commands(await leaderAtRest()));
    expect(endedBecause).toBe('quiet');
    expect(simulatedMs).toBeLessThan(AT_REST_MS + 1_500);
  });
});
