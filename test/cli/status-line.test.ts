/** On a terminal, progress takes one line. */
import { expect, it } from 'vitest';
import { createStatusLine } from '../../src/cli/status-line.ts';

const ERASE = '\r\x1b[K';

it('replaces its line a few times a second, keeps it within the width, and erases it once', () => {
  const written: string[] = [];
  let now = 0;
  const status = createStatusLine({ columns: 8, write: (text) => written.push(text) }, () => now);
  status.show(() => 'first');
  status.show(() => 'too soon');
  now += 1_000;
  status.show(() => 'a\nlong line');
  status.clear();
  status.clear();
  expect(written).toEqual([`${ERASE}first`, `${ERASE}a long `, ERASE]);
});
