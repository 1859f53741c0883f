/** The places and the labels of the handles on the whole-run diagram. */
import { expect, it } from 'vitest';
import { placeEdge, placeLabels, spreadEdges } from '../../../src/app/timeline/drawing/draw-edges.ts';
import { createLanes, figureGeometry } from '../../../src/app/timeline/scene/lanes.ts';
import { intersects } from '../../../src/app/widgets/geometry/boxes.ts';

/** One px stands for one ms. */
function createScene(turned: boolean) {
  const lanes = createLanes(2, 4);
  return {
    lanes,
    geometry: figureGeometry(turned ? 380 : 1100, turned ? 500 : 260, lanes.all.length, turned),
    view: { applyX: (position) => position },
    axis: { map: { position: (at) => at / 1000 } },
  };
}

function place(turned: boolean, crashes: readonly [replica: number, ms: number][]) {
  const edges = crashes.map(([id, ms]) => ({ tool: 'crash', edge: 'start', replicas: [id], at: ms * 1000 }));
  return placeLabels(createScene(turned), edges);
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

it.each([false, true])(
  'handles at one moment stand side by side within the figure (turned: %s)',
  (turned) => {
    const scene = createScene(turned);
    const edgeAt = (replica, at) => ({ tool: 'crash', edge: 'start', replicas: [replica], at });
    const spread = (...edges) => spreadEdges(scene, edges).map((edge) => placeEdge(scene, edge).along);
    const early = edgeAt(1, 100_000);
    expect(spread(edgeAt(1, 110_000), early, { ...early }, edgeAt(2, 100_000))).toEqual([148, 100, 124, 100]);
    expect(spread(early, { ...early, position: 105 })).toEqual([100, 105]);
    const end = scene.geometry.along;
    expect(spread(edgeAt(1, null), edgeAt(1, null))).toEqual([end - 24, end]);
  },
);
