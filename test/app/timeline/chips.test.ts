/** A row of letters in the diagram accounts for every value of its batch. */
import { expect, it } from 'vitest';
import { fitChips } from '../../../src/app/timeline/drawing/arrow-values.ts';

it.each([
  ['NOP', 40, 'N O P'],
  ['NOPQST', 40, 'N O +4'],
  ['NOPQST', 80, 'N O P Q S T'],
  ['NO', 10, 'N +1'],
  ['N', 0, 'N'],
])('the values %s in %i px are shown as %s', (letters, room, shown) => {
  const chips = [...letters].map((letter) => ({ letter, label: letter }));
  expect(fitChips(chips, room, () => 14).map(({ label }) => label)).toEqual(shown.split(' '));
});
