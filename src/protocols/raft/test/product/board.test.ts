/** The board of Raft: an election, and an entry that is overwritten. */
import { expect, it } from 'vitest';
import { catalogueRun, column, gridAt, whyAt } from '../../../../../test/support/runs/grids.ts';

it('a split vote has two brackets, and none once a leader is elected', async () => {
  const run = await catalogueRun('raft-split-vote', 30);
  const { rows, brackets } = gridAt(run, 18);
  expect(rows.map(({ role }) => role)).toEqual(['candidate', undefined, 'candidate', undefined]);
  expect(brackets).toMatchObject([
    { column: 'vote', replicas: [0, 1], needed: 3 },
    { column: 'vote', replicas: [2, 3], needed: 3 },
  ]);
  expect(gridAt(run, 30).brackets.map((one) => one.column)).toEqual(['slot 1']);
});

it('Figure 8: an entry is on a majority, and then seen to be lost', async () => {
  const run = await catalogueRun('raft-figure-8', 280);
  const [before, after] = [gridAt(run, 207), gridAt(run, 253)];
  expect(column(before, 'slot 2').map(({ letter, isRival }) => [letter, isRival])).toEqual([
    ...Array(4).fill(['B', undefined]),
    ['C', true],
  ]);
  expect(before.brackets.map(({ replicas }) => replicas)).toEqual([[0, 1, 2, 3], [4]]);
  expect(column(after, 'slot 2').map(({ lost }) => lost)).toEqual(['B', 'B', 'B', 'B', undefined]);
  const lost = (cursor: number) => gridAt(run, cursor).key.flatMap((one) => (one.isLost ? one.letter : []));
  // Its client asks again, so the same value comes back in a later slot.
  expect([252, 253, 280].map(lost)).toEqual([[], ['B'], []]);
  expect(after.brackets).toMatchObject([{ column: 'slot 2', replicas: [0, 1, 2, 3] }]);
  expect(whyAt(run, 207, 2, 'slot 2').rule?.source).toContain('§5.3');
});
