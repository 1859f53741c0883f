/** The legend below a board. */
import { expect, it } from 'vitest';
import { layOutLegend } from '../../../src/app/board/parts/legend.tsx';

it('equal payments in a row share their words', () => {
  const key = Object.entries({ A: 'one', B: 'one', C: 'other' }).map(([letter, words]) => ({
    letter,
    words,
  }));
  const placed = layOutLegend({ key, notes: [] }, 400, 12, 1);
  expect(placed.map(({ letter, text }) => [letter, text])).toEqual([
    ['A', ''],
    ['B', 'one'],
    ['C', 'other'],
  ]);
});

it('letters stay in one line with their words', () => {
  const key = ['A', 'B', 'C'].map((letter) => ({ letter, words: letter === 'A' ? 'the first' : 'the rest' }));
  for (let width = 120; width < 240; width += 10) {
    const [, second, third] = layOutLegend({ key, notes: [] }, width, 12, 2);
    expect(second.line).toBe(third.line);
  }
});
