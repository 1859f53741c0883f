/** A saved figure has only colours that every drawing program reads. */
import { expect, it } from 'vitest';
import { readStyles } from '../../../../src/app/parts/export/printed.ts';

it.each([
  ['rgb(255, 0, 16)', '#ff0010', '0.5'],
  ['rgba(0, 0, 0, 0)', 'none', '0'],
  ['rgba(1, 2, 3, 0.5)', '#010203', '0.25'],
  ['color(srgb 1 0.2 0)', '#ff3300', '0.5'],
  ['color(srgb 1 0.2 0 / 0.12)', '#ff3300', '0.06'],
  ['url("#hatch")', 'url(#hatch)', '0.5'],
  ['none', 'none', '0.5'],
])('%s, at half strength, is written as %s with the opacity %s', (paint, colour, opacity) => {
  const computed = { getPropertyValue: (name) => (name.endsWith('opacity') ? '0.5' : paint) };
  expect(readStyles(computed, ['fill', 'fill-opacity', 'stroke', 'stroke-opacity'])).toEqual({
    fill: colour,
    'fill-opacity': opacity,
    stroke: colour,
    'stroke-opacity': opacity,
  });
});
