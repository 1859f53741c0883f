/** The lines `show: diagram` and `beside:`. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../test/support/course.ts';
import { markKey } from '../../../session/frames/step-focus.ts';

const lesson = (...lines: string[]) => playLessonText(['# Figures', ...lines].join('\n'));
const START = ['## First', 'scenario: first-light', 'until: R1 gets PRE-PREPARE'];

it('a diagram begins with its run, or at its line', async () => {
  const steps = await lesson(
    ...[...START, 'show: diagram', 'say: All.'],
    ...['## Later', 'show: diagram from here', 'until: c0 is answered', 'say: The rest.'],
    ...['## Again', 'scenario: first-light', 'say: All.'],
  );
  expect(steps.map(({ shot }) => [shot.show, shot.shownSince])).toEqual([
    ['diagram', 0],
    ['diagram', 40_000],
    ['diagram', 0],
  ]);
});

it('a diagram has the types and the lines in focus that its caption names', async () => {
  const [{ shot }] = await lesson(...START, 'show: diagram', 'say: R1 sends a PREPARE, and no COMMIT yet.');
  const { type, endpoint } = markKey;
  expect(shot.focus.marks).toMatchObject({
    [type('PREPARE')]: true,
    [type('PRE-PREPARE')]: false,
    [endpoint(1)]: true,
    [endpoint(0)]: false,
  });
  expect(shot.focus.marks).not.toHaveProperty([type('COMMIT')]);
});

it('a diagram points at a value that its arrows carry, and at no other', async () => {
  const [{ shot }] = await lesson(...START, 'show: diagram', 'say: They vote for A, and not for B.');
  expect(shot.focus.names.slice(-2).map(({ marks }) => marks)).toEqual([[markKey.value(0)], []]);
  expect(shot.focus.marks[markKey.value(0)]).toBe(true);
});

it('an earlier step stands beside a later one, with its own run', async () => {
  const [first, second] = await lesson(
    ...[...START, 'say: PBFT.'],
    ...['## Second', 'beside: First', 'scenario: first-light', 'with: 7 replicas', 'say: More.'],
  );
  expect(first.shot.beside).toBeNull();
  expect(second.shot.beside).toMatchObject({
    title: 'First',
    info: { replicas: 4 },
    frame: { cursor: first.shot.to },
  });
  expect(second.shot.beside.frame.board.rows).not.toEqual([]);
});

it('refuses a step beside that does not come earlier, with its line', async () => {
  await expect(lesson(...START, 'beside: First', 'say: PBFT.')).rejects.toThrow(/earlier step.*line 5/);
});
