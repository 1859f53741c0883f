import { expect, it } from 'vitest';
import { FRAMES_PER_SECOND, measureFlashes } from './measure.ts';

const WHITE = [255, 255, 255];
const BLACK = [0, 0, 0];
/** This strip is wider than a block, and has 8 of its 256 rows. */
const STRIP = { width: 400, height: 8 };
const WHOLE = 8 / 256;

/** In the first `columns`, two colours alternate at a frequency. */
function film(colours: number[][], hertz: number, columns = STRIP.width): Uint8Array[] {
  return Array.from({ length: 2 * FRAMES_PER_SECOND }, (_, frame) => {
    const colour = colours[Math.floor((2 * hertz * frame) / FRAMES_PER_SECOND) % 2];
    const rgba = new Uint8Array(4 * STRIP.width * STRIP.height);
    for (let pixel = 0; 4 * pixel < rgba.length; pixel += 1)
      if (pixel % STRIP.width < columns) rgba.set(colour, 4 * pixel);
    return rgba;
  });
}

it.each([
  ['four flashes a second', film([WHITE, BLACK], 4), { general: WHOLE, red: 0 }],
  ['three flashes a second', film([WHITE, BLACK], 3), { general: 0, red: 0 }],
  ['a small area', film([WHITE, BLACK], 10, 31), { general: WHOLE / 11, red: 0 }],
  ['a faint flicker', film([BLACK, [80, 80, 80]], 10), { general: 0, red: 0 }],
  ['two bright colours', film([WHITE, [235, 235, 235]], 10), { general: 0, red: 0 }],
  ['a dark red', film([BLACK, [150, 0, 0]], 10), { general: 0, red: WHOLE }],
])('measures %s', (_, frames, shares) => {
  expect(measureFlashes(frames, STRIP)).toEqual(shares);
});
