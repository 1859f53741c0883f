/** Draws a digest as a symmetric 5 × 5 picture, so that a different root is easy to notice. */
import type { Digest } from '../../core/kernel/ids.ts';

/** The filled cells as [column, row], from 0 to 4. Fifteen bits fill three columns; two are mirrored. */
export function identicon(digest: Digest): readonly (readonly [number, number])[] {
  const bits = Number.parseInt(digest.slice(0, 8), 16);
  const cells: (readonly [number, number])[] = [];
  for (let index = 0; index < 15; index += 1) {
    if (((bits >>> index) & 1) === 0) continue;
    const [column, row] = [index % 3, Math.floor(index / 3)];
    cells.push([column, row]);
    if (column < 2) cells.push([4 - column, row]);
  }
  return cells;
}

/** The picture as SVG path data, `size` wide and centred on the origin. */
export function identiconPath(digest: Digest, size: number): string {
  const cell = size / 5;
  return identicon(digest)
    .map(([column, row]) => `M${column * cell - size / 2} ${row * cell - size / 2}h${cell}v${cell}h${-cell}z`)
    .join('');
}
