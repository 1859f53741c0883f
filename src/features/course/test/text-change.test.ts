/** The edit that turns one text into another. */
import { expect, it } from 'vitest';
import { findChange } from '../path/model/text-change.ts';

it.each([
  ['one three', 'one two three', { from: 5, to: 5, insert: 'wo t' }],
  ['aaa', 'aa', { from: 2, to: 3, insert: '' }],
  ['par: 2 moves', 'par: 13 moves', { from: 5, to: 6, insert: '13' }],
  ['', 'new', { from: 0, to: 0, insert: 'new' }],
  ['a\nb', 'A\r\nb', { from: 0, to: 1, insert: 'A' }],
  ['same', 'same', { from: 4, to: 4, insert: '' }],
])('from %j to %j, only the middle changes', (before, after, change) => {
  expect(findChange(before, after)).toEqual(change);
});
