/** The board of Tendermint shows who is locked, on what, and why. */
import { expect, it } from 'vitest';
import { catalogueRun, column, gridAt, whyAt } from '../../../../../test/support/runs/grids.ts';
import { withBoard } from '../../../../session/board/board-of.ts';

it('a hidden lock is a padlock at one honest replica, with the PREVOTEs behind it', async () => {
  const run = await catalogueRun('tendermint-hidden-lock', 33);
  const board = gridAt(run, 33);
  const lock = { isLock: true, letter: 'A', text: 'round 0' };
  expect(column(board, 'locked')).toMatchObject([lock, { form: 'empty' }, { form: 'empty' }, lock]);
  expect(board.brackets).toMatchObject([{ column: 'locked', replicas: [0] }]);
  expect(Object.values(withBoard(run, run.frame(33)).letters ?? {})).toEqual(['A']);
  expect(whyAt(run, 33, 0, 'locked').votes).toMatchObject({ type: 'PREVOTE', from: [0, 1, 3], needed: 3 });
});
