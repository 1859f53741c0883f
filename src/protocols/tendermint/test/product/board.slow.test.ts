/** The board of Tendermint shows who is locked, on what, and why. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';
import { findReleased, lessons } from '../../../../../test/support/released.ts';
import { catalogueRun, column, gridAt, whyAt } from '../../../../../test/support/runs/grids.ts';
import { withBoard } from '../../../../session/board/board-of.ts';

it('a hidden lock is a padlock at one honest replica, with the PREVOTEs behind it', async () => {
  const run = await catalogueRun('tendermint-hidden-lock', 33);
  const board = gridAt(run, 33);
  const lock = { isLock: true, letter: 'A', text: 'round 0' };
  expect(column(board, 'locked')).toMatchObject([lock, { form: 'empty' }, { form: 'empty' }, lock]);
  expect(board.brackets).toMatchObject([{ column: 'locked', replicas: [0] }]);
  expect(Object.values(withBoard(run, run.frame(33)).letters ?? {}).filter(Boolean)).toEqual(['A']);
  expect(whyAt(run, 33, 0, 'locked').votes).toMatchObject({ type: 'PREVOTE', from: [0, 1, 3], needed: 3 });
});

it('a lock that only some hold may split the votes, unless the others are about to lock too', async () => {
  const run = await catalogueRun('tendermint-hidden-lock', 135);
  expect(gridAt(run, 33).outlook?.match(/R\d|\bA\b/g)).toEqual(['R0', 'A', 'R1', 'R2']);
  // No lock, all locked, one a height ahead, and PREVOTEs on their way to the others.
  expect([0, 103, 107, 135].map((cursor) => gridAt(run, cursor).outlook)).toEqual(Array(4).fill(undefined));
});

it('a lock that has moved still names its old value', async () => {
  const { text } = findReleased(lessons, 'the-lock', 4);
  const { focus } = (await playLessonText(text))[5].answers[0].shot;
  expect(focus.names.find((name) => name.text === 'A').marks).toEqual(['cell 0 locked']);
});

it('a replica that votes nil says so, and its row does not back the proposal', async () => {
  const board = gridAt(await catalogueRun('tendermint-hidden-lock', 60), 60);
  const steps = column(board, 'step').map(({ text }) => text);
  expect(steps.slice(0, 3)).toEqual(['precommit', 'precommit nil', 'prevote nil']);
  const [locked, other] = column(board, 'proposal');
  expect([locked.isUnbacked, other.isUnbacked, other.letter]).toEqual([undefined, true, 'A']);
});
