/** If the validators lead in turn, a liar can spoil the first slot of every epoch. */
import { expect, it } from 'vitest';
import { runWritten } from '../../../../test/support/runs/written.ts';

const liar = { atMs: 0, do: 'behave', replica: 3 };
const noVotes = { type: 'BLOCK', times: 1000, versions: [{ to: [0, 1, 2], edits: { votes: [] } }] };
const lateBlocks = [
  { ...liar, as: 'tell', lies: [noVotes] },
  { ...liar, as: 'delay', byMs: 100, types: ['BLOCK'], also: true },
  { ...liar, as: 'withhold', types: ['ATTEST', 'EVIDENCE', 'CHAIN'], also: true },
];

async function run(commands: readonly object[], ms: number) {
  const protocol = { id: 'gasper', replicas: 4, options: { own: { leaders: 'rotation' } } };
  return (await runWritten({ protocol, commands, until: { ms } })).report;
}

it('names the order of the leaders, and says that liveness has lapsed', async () => {
  const { verdicts, guarantees } = await run(lateBlocks, 120_000);
  expect(verdicts.find(({ property }) => property === 'progress').stall.causes).toEqual([
    { kind: 'lied', replicas: [3] },
    { kind: 'rotation', replicas: [3], needs: 2, longest: 0, unit: 'epoch' },
  ]);
  expect(guarantees.liveness).toMatchObject({ applies: false, broken: [{ kind: 'leaders' }] });
});

it('does not blame the order if that leader is only down', async () => {
  const { guarantees } = await run([{ atMs: 0, do: 'crash', replica: 3 }], 1000);
  expect(guarantees.liveness.applies).toBe(true);
});
