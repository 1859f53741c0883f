/** Play waits for the reader at the narrator's turning points. */
import { expect, it } from 'vitest';
import { readingTime } from '../../../src/app/store/playback/caption-pause.ts';

it.each([
  [{ kind: 'timeout' }, true],
  [{ kind: 'step', isKey: true }, true],
  [{ kind: 'step' }, false],
])('at the headline %j it waits: %s', (fact, waits) => {
  const frame = { cursor: 1, narration: { facts: [fact] } };
  const state = { frame, landed: frame, captioned: true, skipsRoutine: true, speed: 1 };
  expect(readingTime(state) > 0).toBe(waits);
});
