/** The labels of the handles on the whole-run diagram. */
import { expect, it } from 'vitest';
import { placeLabels } from '../../../src/app/timeline/drawing/draw-edges.ts';
import { createLanes, figureGeometry } from '../../../src/app/timeline/scene/lanes.ts';
import { intersects } from '../../../src/app/widgets/geometry/boxes.ts';

/** One px stands for one ms. */
function place(turned: boolean, crashes: readonly [replica: number, ms: number][]) {
  const lanes = createLanes(2, 4);
  const scene = {
    lanes,
    geometry: figureGeometry(turned ? 380 : 1100, turned ? 500 : 260, lanes.all.length, turned),
    view: { applyX: (position) => position },
    axis: { map: { position: (at) => at / 1000 } },
  };
  const edges = crashes.map(([id, ms]) => ({ tool: 'crash', edge: 'start', replicas: [id], at: ms * 1000 }));
  return placeLabels(scene, edges);
}

it.each([false, true])('never cover each other (turned: %s)', (turned) => {
  for (const gap of [0, 5, 20, 40, 80]) {
    const crashes = [0, 1, 2, 3, 4, 5].map((index) => [index % 3, 100 + index * gap]);
    const boxes = place(turned, crashes).flatMap(({ side, box }) => (side === null ? [] : box));
    expect(boxes.length).toBeGreaterThan(0);
    for (const box of boxes) expect(boxes.filter((other) => intersects(box, other))).toEqual([box]);
  }
});

it('stand on either side of a lane if two handles are close', () => {
  const crashes = [100, 125].map((ms) => [1, ms]);
  expect(place(false, crashes).map(({ side }) => side)).toEqual(['above', 'below']);
});
