/** The board of PBFT: a view change, a fork, and a damaged state. */
import { expect, it } from 'vitest';
import { catalogueRun, column, gridAt, whyAt } from '../../../../../test/support/runs/grids.ts';

it('a view change shows who asks for it, and what each carries over', async () => {
  const run = await catalogueRun('primary-crash', 245);
  const board = gridAt(run, 222);
  expect(board.brackets).toMatchObject([{ column: 'view', replicas: [1, 2], needed: 3 }]);
  expect(board.brackets[0].text).toMatch(/^2 of 3 /);
  expect(column(board, 'carries over').map(({ letter }) => letter)).toEqual([undefined, 'E', 'E', undefined]);
  expect(column(board, 'slot 4').map(({ form }) => form)).toEqual(Array(4).fill('saved'));
  expect(column(gridAt(run, 245), 'carries over')).toEqual([]);
});

it('votes for a view are counted on each side of a partition', async () => {
  const run = await catalogueRun('partition-2-2', 400);
  const counted = Array.from({ length: 50 }, (_, index) => 8 * index)
    .filter((cursor) => run.frame(cursor).groups.length > 0)
    .map((cursor) => gridAt(run, cursor).brackets.filter(({ column }) => column === 'view'));
  expect(Math.max(...counted.flat().map(({ replicas }) => replicas.length))).toBe(2);
  const both = counted.findLast(({ length }) => length === 2);
  for (const { text, replicas } of both) expect(text).toContain(`${replicas.length} of 3`);
});

it('without a PRE-PREPARE, the key still says what each value pays', async () => {
  const { key } = gridAt(await catalogueRun('bug-no-pre-prepare', 30), 30);
  expect(key.map(({ words }) => words.match(/\d+ USD/)?.[0])).toEqual(['25 USD', '40 USD']);
});

it('a fork is red only at honest replicas, and only once both have decided', async () => {
  const run = await catalogueRun('fork-two-colluders', 54);
  const brokenCells = (cursor: number) =>
    column(gridAt(run, cursor), 'slot 1').map(({ isBroken }) => isBroken === true);
  expect([brokenCells(52), brokenCells(53)]).toEqual([Array(4).fill(false), [false, false, true, true]]);
  expect(gridAt(run, 53).rows.map(({ end }) => end?.differs)).toEqual(['no', 'no', 'broken', 'broken']);
  expect(gridAt(run, 53).rows[2].end?.balance).not.toBe(gridAt(run, 53).rows[3].end?.balance);
});

it('a damaged state differs, a state that is behind does not, and neither breaks a promise', async () => {
  const run = await catalogueRun('corrupted-state', 200);
  const ends = gridAt(run, 200).rows.map(({ end }) => end);
  expect(ends.map((end) => end?.differs)).toEqual(['no', 'no', 'yes', 'no']);
  expect(ends[2]?.balance).not.toBe(ends[0]?.balance);
  const early = gridAt(run, run.recording.log.work.executions.at(0)?.cursor ?? 0).rows;
  expect(early.map(({ end }) => `${end?.behind} ${end?.differs}`).sort()).toEqual([
    '0 no',
    '1 no',
    '1 no',
    '1 no',
  ]);
});

it('the reason for a cell names the votes that it needs', async () => {
  const run = await catalogueRun('fork-two-colluders', 33);
  const why = whyAt(run, 33, 2, 'slot 1');
  expect(why.votes).toMatchObject({ type: 'COMMIT', needed: 3 });
});
