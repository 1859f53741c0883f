/** The cures on the ring cover no replica, no label and no other cure. */
import { expect, it } from 'vitest';
import { placeButtons } from '../../../src/app/stage/fault-overlay/places.ts';
import { gapTo, intersects } from '../../../src/app/widgets/geometry/boxes.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';

const SIZES = [
  [700, 370],
  [700, 300],
  [1100, 640],
  [372, 255],
];

it.each([4, 7, 16].flatMap((n) => SIZES.map((size) => [n, ...size])))('%i replicas in %i x %i', (n, w, h) => {
  const layout = stageLayout(n, 2, w, h);
  // A phone has free room for fewer.
  const count = w < 400 ? 2 : 3;
  const wanted = layout.replicas
    .slice(0, count)
    .map((near) => ({ near, width: 90 / layout.zoom, height: 28 / layout.zoom }));
  const boxes = placeButtons(wanted, layout, []);
  expect(boxes).toHaveLength(count);
  for (const box of boxes) {
    const all = [...layout.labels, layout.clientLabel, ...boxes];
    expect(all.filter((other) => intersects(box, other))).toEqual([box]);
    expect(Math.min(...layout.replicas.map((at) => gapTo(box, at)))).toBeGreaterThan(layout.level.glyph / 2);
  }
});
