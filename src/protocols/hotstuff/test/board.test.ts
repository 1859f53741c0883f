/** What the tree shows of HotStuff: the certificates in blocks, the locks, and the commit rule. */
import { expect, it } from 'vitest';
import { cursorsOf, treeAt, treeRun } from '../../../../test/support/runs/trees.ts';
import { withBoard } from '../../../session/board/board-of.ts';
import { runs } from '../scenarios/runs.ts';

it('at the first commit, the locks and the bracket lie on a chain of carried certificates', async () => {
  const run = await treeRun(runs[0], 100);
  const { blocks, brackets } = treeAt(run, run.recording.log.work.executions.slice()[0].cursor);
  expect(blocks.slice(1).map(({ form, carries, lockOf }) => [form, carries, lockOf])).toEqual([
    ['final', undefined, [0, 2, 3]],
    ['backed', 'QC', [1]],
    ['backed', 'QC', undefined],
    ['held', 'QC', undefined],
  ]);
  expect(brackets).toMatchObject([{ from: blocks[1].id, to: blocks[3].id }]);
});

it('a leader that goes back has one block in its view: the one that it sent', async () => {
  const run = await treeRun(runs[2], 200);
  const { blocks } = treeAt(run, run.length);
  expect(blocks.filter(({ place }) => place === 5).map(({ parent }) => parent)).toEqual([blocks[0].id]);
});

it('a lock on a block that takes up an older payment has the letter of that payment', async () => {
  // R1 is down before it gets the votes, so the first block is left behind.
  const options = { requestTimeoutMs: 200, own: { leaders: '0,1,2,2,3,3' } };
  const protocol = { id: 'hotstuff', replicas: 4, options };
  const run = await treeRun({ ...runs[0], protocol, commands: [{ atMs: 15, do: 'crash', replica: 1 }] }, 150);
  const commit = run.recording.log.work.executions.slice()[0].cursor;
  const [lost, locked] = treeAt(run, commit).blocks.filter(({ letter }) => letter === 'A');
  expect([lost.place, locked.place]).toEqual([1, 3]);
  expect(withBoard(run, run.frame(commit)).letters?.[locked.id]).toBe('A');
});

it('a certificate that only a lying leader holds is counted, with its name', async () => {
  const commands = [{ atMs: 0, do: 'behave', replica: 0, as: 'equivocate', a: [1, 2], b: [3] }];
  const run = await treeRun({ ...runs[0], commands }, 40);
  const cursor = cursorsOf(run, 40).find((at) => treeAt(run, at).blocks.some(({ carries }) => carries));
  const { blocks } = treeAt(run, cursor);
  const { parent } = blocks.find(({ carries }) => carries === 'QC');
  expect(blocks.find(({ id }) => id === parent).count).toMatchObject({ has: 3, needed: 3, at: 0 });
  expect(treeAt(run, cursor, 2).blocks.find(({ id }) => id === parent).count.has).toBe(0);
});
