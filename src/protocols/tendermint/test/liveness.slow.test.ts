/** Tendermint goes on despite hidden polkas and the lock of a light member, and its laggards catch up. */
import { describe, expect, it } from 'vitest';
import { range, say, silent } from '../../../../test/support/bounds/bound.ts';
import { runWritten } from '../../../../test/support/runs/written.ts';

const tendermint = { id: 'tendermint', replicas: 4 };
const lose = (type, more = {}) => ({ atMs: 0, do: 'drop-all', type, ...more });
const secondValue = { atMs: 5, do: 'read', client: 1, account: 1 };
const progressOf = ({ verdicts }) => verdicts.find(({ property }) => property === 'progress');

it('decides while a liar shows each polka to only one replica', async () => {
  const prevote = (to, round, digest) => say(40, 3, [to], { type: 'PREVOTE', slot: 1, round, digest });
  const { report } = await runWritten({
    protocol: { ...tendermint, options: { own: { timeoutDeltaMs: 0 } } },
    network: { delayMs: 10, links: [{ from: 'c0', to: 1, delayMs: 100 }] },
    workload: { count: 1, clients: 2 },
    commands: [
      silent(3),
      lose('PROPOSAL', { view: 0 }),
      lose('PROPOSAL', { view: 1, to: 2 }),
      lose('STATUS'),
      secondValue,
      ...range(6).flatMap((turn) => [prevote(1, 4 * turn + 1, 'c1/1'), prevote(2, 4 * turn + 2, 'c0/1')]),
      { atMs: 1500, do: 'lift' },
    ],
    until: { ms: 4500 },
  });
  expect(report.clients.accepted).toBe(2);
  // The slow link is a client's, so the timeouts of the replicas need not allow for it.
  expect(report.guarantees.liveness.broken).toEqual([]);
});

describe('only a light member is locked, and its vote is needed', () => {
  async function judge(heavy: number, ms: number) {
    const { report } = await runWritten({
      protocol: { ...tendermint, weights: [heavy, heavy, heavy, 1] },
      network: { delayMs: 10, links: [{ from: 'c0', to: [1, 2], delayMs: 30 }] },
      workload: { count: 1, clients: 2 },
      commands: [
        lose('PROPOSAL', { view: 0, to: 2 }),
        lose('PREVOTE', { view: 0, from: 3 }),
        secondValue,
        { atMs: 25, do: 'crash', replica: 0 },
        { atMs: 1000, do: 'lift' },
      ],
      until: { ms },
    });
    return progressOf(report);
  }

  it('may wait until that member leads', async () => {
    expect((await judge(30, 120_000)).verdict).toBe('holds');
  });

  it.each([30, 10 ** 15])('names the lock beside weights of %i', async (heavy) => {
    const causes = [
      { kind: 'crashed', replicas: [0] },
      { kind: 'unknown-lock', replicas: [3] },
    ];
    expect(await judge(heavy, 5000)).toMatchObject({ verdict: 'pending', stall: { causes } });
  });
});

it('catches up although a round trip sees more decisions than an answer holds', async () => {
  const links = [
    { from: 3, to: [0, 1, 2], delayMs: 150 },
    { from: [0, 1, 2], to: 3, delayMs: 150 },
  ];
  const { report } = await runWritten({
    protocol: { ...tendermint, weights: [1, 1, 1, 0], options: { quota: 2 } },
    network: { delayMs: 10, links },
    workload: { count: 200 },
    commands: [
      { atMs: 0, do: 'crash', replica: 3 },
      { atMs: 1000, do: 'recover', replica: 3 },
    ],
    until: { ms: 4000 },
  });
  expect(report.replicas[0].executedSlot - report.replicas[3].executedSlot).toBeLessThan(5);
});
