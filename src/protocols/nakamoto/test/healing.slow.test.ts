/** After a cut, all miners come to one chain, and every payment of the chain that lost is in it. */
import { describe, expect, it } from 'vitest';
import { type LieRun, runSource } from '../../../../test/support/runs/lie-runs.ts';

const alone = { atMs: 0, do: 'partition', groups: [[0], [1, 2, 3]] };
const heal = (atMs: number) => ({ atMs, do: 'heal' });
const apart = (client: string, replicas: readonly number[]) =>
  replicas.flatMap((replica) => [
    { atMs: 0, do: 'cut', from: client, to: replica },
    { atMs: 0, do: 'cut', from: replica, to: client },
  ]);
/** The first client reaches only R0, and the second one only the others. */
const twoSides = [alone, ...apart('c0', [1, 2, 3]), ...apart('c1', [0])];

function run(seed: number, confirmations: number, payments: readonly number[], commands: readonly object[]) {
  const opening = [1, 2].map((account) => ({ account, asset: 'USD', amount: '100' }));
  const rows = payments.flatMap((count, i) =>
    new Array(count).fill({ kind: 'transfer', account: i + 1, to: 9, asset: 'USD', amount: '1' }),
  );
  return runSource({
    version: 1,
    id: 'healing',
    seed,
    protocol: { id: 'nakamoto', replicas: 4, options: { clientRetryMs: 2_000, own: { confirmations } } },
    workload: { opening, commands: rows, clients: payments.length },
    commands,
    until: { ms: 400_000, violated: 'progress' },
  });
}

/** The requests in the chain that a replica has executed at the end. */
function paidAt({ events }: LieRun, replica: number): readonly string[] {
  const slots: string[][] = [];
  for (const event of events) {
    if (event.kind !== 'replica' || event.replica !== replica) continue;
    for (const effect of event.effects) {
      if (effect.kind !== 'commit') continue;
      slots.length = effect.slot - 1;
      slots.push(effect.execute.map(({ client, timestamp }) => `${client} ${timestamp}`));
    }
  }
  return slots.flat();
}

function expectHealed(result: LieRun, payments: readonly number[]): void {
  const { endedBecause, replicas, clients } = result.report;
  expect([endedBecause, clients.rejected]).toEqual(['quiet', 0]);
  expect(new Set(replicas.map(({ stateRoot }) => stateRoot)).size).toBe(1);
  for (const [i, count] of payments.entries()) {
    const own = paidAt(result, 0).filter((name) => name.startsWith(`c${i} `));
    expect(own).toEqual(Array.from({ length: count }, (_, t) => `c${i} ${t + 1}`));
  }
}

function citing({ events }: LieRun, rule: string) {
  return events.filter(
    (event) =>
      event.kind === 'replica' &&
      event.effects.some((effect) => effect.kind === 'cite' && effect.rule === `nakamoto/${rule}`),
  );
}

describe.each([1, 2, 3])('seed %i', (seed) => {
  it('undone payments wait again, in their order', async () => {
    const result = await run(seed, 2, [3, 12], [...twoSides, heal(40_000)]);
    expect(citing(result, 'undone')).not.toEqual([]);
    expectHealed(result, [3, 12]);
  });

  it('the next payment of their client does not overtake them', async () => {
    const result = await run(seed, 2, [12, 12], [...twoSides, heal(30_000)]);
    expect(citing(result, 'pass-on')).not.toEqual([]);
    expectHealed(result, [12, 12]);
  });

  it('a miner that restarts just after it has undone blocks still has their payments', async () => {
    const cut = [...twoSides, heal(40_000)];
    const atMs = Math.ceil((citing(await run(seed, 2, [3, 12], cut), 'undone')[0]?.at ?? Number.NaN) / 1_000);
    const restart = ['crash', 'recover'].map((verb, i) => ({ atMs: atMs + i, do: verb, replica: 0 }));
    const result = await run(seed, 2, [3, 12], [...cut, ...restart]);
    expectHealed(result, [3, 12]);
  });

  it('a miner asks again for a block, if its question or the answer was lost', async () => {
    const cut = [alone, heal(50_000)];
    const fetch = (await run(seed, 6, [10], cut)).sent.find(({ message }) => message.type === 'FETCH-BLOCK');
    const atMs = Math.ceil((fetch?.sentAt ?? Number.NaN) / 1_000);
    expectHealed(await run(seed, 6, [10], [...cut, { ...alone, atMs }, heal(atMs + 500)]), [10]);
  });

  it('a miner changes to the longer chain, however far back the fork is', async () => {
    const result = await run(seed, 40, [1], [alone, heal(100_000)]);
    expectHealed(result, [1]);
    expect(result.report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  });

  it('miners that rest on two chains of one length decide the tie', async () => {
    const result = await run(seed, 2, [1, 1], [...twoSides, heal(60_000)]);
    expect(citing(result, 'undone')).not.toEqual([]);
    expectHealed(result, [1, 1]);
  });
});

it('a payment does not wait for ever for an earlier one that is lost with a disk', async () => {
  const lost = ['lose-disk', 'recover'].map((verb, i) => ({ atMs: 20_000 + i, do: verb, replica: 0 }));
  const result = await run(1, 2, [12, 1], [...twoSides, ...lost, heal(20_010)]);
  expect(result.report.clients.accepted).toBe(13);
  expect(paidAt(result, 1)).not.toContain('c0 1');
});
