/** Neither a long run nor a liar makes the verdicts overlook a polka, and blame an honest replica. */
import { expect, it } from 'vitest';
import { play, type Setup, say, silent, submit } from '../../../../test/support/bounds/bound.ts';
import { runWritten } from '../../../../test/support/runs/written.ts';

const prevote = (round: number, digest: string | null) => ({ type: 'PREVOTE', slot: 1, round, digest });

const setups: Record<string, Setup> = {
  'a replica resumes, and votes in slots that the others left long ago': {
    workload: { count: 65 },
    commands: [{ do: 'pause', replica: 3 }, { atMs: 20_000, do: 'resume', replica: 3 }, submit(21_000)],
  },
  'a liar completes a polka with the key of another': {
    protocol: { replicas: 7 },
    workload: { count: 1 },
    commands: [
      silent(5),
      silent(6),
      { do: 'delay-all', type: 'PROPOSAL', to: 4, byMs: 50 },
      say(25, 5, [0, 1, 2, 3], { ...prevote(0, 'c0/1'), replica: 6 }),
    ],
  },
};

it.each(Object.entries(setups))('%s', async (_title, setup) => {
  const { report } = await play('tendermint', setup);
  expect(report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});

it('a liar helps to open a lock, and then names a distant round', async () => {
  const { report } = await runWritten({
    protocol: { id: 'tendermint', replicas: 4 },
    network: { delayMs: 10, links: [{ from: 'c0', to: 1, delayMs: 100 }] },
    workload: { count: 1, clients: 2 },
    commands: [
      silent(3),
      { atMs: 0, do: 'drop-all', type: 'PROPOSAL', view: 0, to: 1 },
      { atMs: 0, do: 'drop-all', type: 'STATUS' },
      { atMs: 5, do: 'read', client: 1, account: 1 },
      { ...say(40, 3, [0], prevote(0, 'c0/1')), delayMs: 1 },
      { ...say(40, 3, [2], prevote(1, 'c1/1')), delayMs: 1 },
      { ...say(1_168, 3, [1], prevote(513, null)), delayMs: 1 },
      { atMs: 2_000, do: 'lift' },
    ],
    until: { quiet: true, ms: 120_000 },
  });
  expect(report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});
