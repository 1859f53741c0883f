/**
 * Disks and states are lost, nobody honest is excused for ever, and a fork names as many faults as it took.
 */
import { describe, expect, it } from 'vitest';
import { protocols } from '../../src/assembly/protocols.ts';
import { reportAsText } from '../../src/cli/run/format.ts';
import { logIds } from '../support/runs/budget.ts';
import { runSource, violatedVerdicts } from '../support/runs/lie-runs.ts';

const delayMs = { min: 10, max: 10 };

/**
 * R3 hears nobody, asks for view 1, and loses its disk. Back in view 0 it helps to decide slot 41, which R2
 * forgets with its own disk. R3's old VIEW-CHANGE then opens view 1, where slot 41 is free.
 */
function twoDisks() {
  const payment = { kind: 'transfer', to: 9, asset: 'USD', amount: '1' };
  const links = (what: string, atMs: number) => [0, 1, 2].map((from) => ({ atMs, do: what, from, to: 3 }));
  return {
    version: 1,
    id: 'two-disks',
    seed: 1,
    protocol: { id: 'pbft', replicas: 4 },
    network: { delayMs, links: [0, 3].map((to) => ({ from: 'c2', to, cut: true })) },
    workload: {
      source: 'inline',
      clients: 3,
      everyMs: 60,
      opening: [1, 2, 3].map((account) => ({ account, asset: 'USD', amount: '100' })),
      commands: Array.from({ length: 40 }, () => ({ ...payment, account: 1 })),
    },
    commands: [
      ...links('cut', 205),
      { atMs: 650, do: 'lose-disk', replica: 3 },
      ...links('mend', 700),
      { atMs: 700, do: 'recover', replica: 3 },
      { atMs: 3000, do: 'partition', groups: [[0, 2, 3], [1]] },
      { atMs: 3000, do: 'submit', client: 1, row: { ...payment, account: 2 } },
      { atMs: 3100, do: 'lose-disk', replica: 2 },
      {
        atMs: 3100,
        do: 'partition',
        groups: [
          [1, 2],
          [0, 3],
        ],
      },
      { atMs: 3110, do: 'recover', replica: 2 },
      { atMs: 3120, do: 'submit', client: 2, row: { ...payment, account: 3 } },
      { atMs: 3935, do: 'partition', groups: [[1, 2, 3], [0]] },
    ],
    until: { quiet: true, ms: 12_000, violated: 'agreement' },
  };
}

describe('a fork', () => {
  it('without any liar, after two lost disks, took two faults', async () => {
    const run = await runSource(twoDisks());
    expect(violatedVerdicts(run).join()).toContain('agreement: ');
    expect(run.report.faulty).toEqual([2, 3]);
    expect(reportAsText(run.report, 1)).toContain('(R2, R3)');
  });
});

describe('a replica that lost its disk', () => {
  // A protocol for crashes needs every disk.
  it.each(logIds.filter((id) => protocols[id]?.cluster.model === 'byzantine'))(
    'counts as correct again in a run of %s that goes on',
    async (id) => {
      const commands = ['lose-disk', 'recover'].map((what) => ({ atMs: 100, do: what, replica: 2 }));
      const workload = { source: 'builtin:transfers', clients: 2, everyMs: 50, count: 40 };
      const protocol = { id, replicas: 4 };
      const run = await runSource({ version: 1, id, protocol, network: { delayMs }, workload, commands });
      expect(violatedVerdicts(run)).toEqual([]);
      expect(run.report.faulty).toEqual([]);
    },
  );
});

describe('a damaged state', () => {
  const damage = { atMs: 500, do: 'corrupt', replica: 2 };

  it('under PBFT is replaced at a checkpoint', async () => {
    const workload = { source: 'builtin:transfers', clients: 2, everyMs: 50, count: 40 };
    const protocol = { id: 'pbft', replicas: 4 };
    const run = await runSource({
      version: 1,
      id: 'damage',
      protocol,
      network: { delayMs },
      workload,
      commands: [damage],
    });
    expect(violatedVerdicts(run)).toEqual([]);
    expect(run.report.faulty).toEqual([]);
    const roots = new Set(run.report.replicas.map(({ stateRoot }) => stateRoot));
    expect(roots.size).toBe(1);
  });
});
