/** The cures on the ring stand outside it, and cover no replica, no label and no other cure. */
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
  const wanted = layout.replicas.slice(0, 3).map((near) => ({ near, width: 82, isOwned: true }));
  const boxes = placeButtons(wanted, layout, []);
  expect(boxes).toHaveLength(3);
  const { centre, radii, replicas, level } = layout;
  for (const [id, box] of boxes.entries()) {
    expect(boxes.filter((other) => intersects(inset(box, 4), other))).toEqual([box]);
    const texts = [...layout.labels, layout.clientLabel];
    expect(texts.filter((text) => intersects(inset(box, 7), text))).toEqual([]);
    const gaps = replicas.map((at) => gapTo(box, at));
    expect(gaps[id]).toBe(Math.min(...gaps));
    expect(gapTo(inset(box, 4), replicas[id])).toBeGreaterThan(level.glyph / 2);
    const [x, y] = [(box.left + box.right) / 2 - centre.x, (box.top + box.bottom) / 2 - centre.y];
    expect(Math.hypot(x / radii.x, y / radii.y)).toBeGreaterThan(Math.cos(Math.PI / n));
  }
});

it('keeps the text on a laptop, and shrinks to an icon where there is no room', () => {
  const hasText = (layout) =>
    layout.replicas.map((near) => placeButtons([{ near, width: 82, isOwned: true }], layout, [])[0].hasText);
  expect(hasText(stageLayout(4, 2, 700, 300))).toEqual([true, true, true, true]);
  expect(hasText(stageLayout(16, 2, 372, 255))).toContain(false);
});

/** The corners of a button are round, and a label's box has a margin. */
function inset({ left, top, right, bottom }, by) {
  return { left: left + by, top: top + by, right: right - by, bottom: bottom - by };
}

it('a button leaves the cross of a lost message in sight', () => {
  const layout = stageLayout(4, 1, 372, 250, 0, false, true);
  const wanted = [{ near: layout.replicas[0], isOwned: true }];
  const [usual] = placeButtons(wanted, layout, []);
  const cross = { x: (usual.left + usual.right) / 2, y: (usual.top + usual.bottom) / 2 };
  const [moved] = placeButtons(wanted, layout, [], [cross]);
  expect(gapTo(moved, cross)).toBeGreaterThan(0);
});

it('a button for the whole network leaves room for one more line of each label', () => {
  const layout = stageLayout(4, 0, 700, 370);
  for (const { left, right, bottom } of layout.labels) {
    const near = { x: (left + right) / 2, y: bottom };
    const [box] = placeButtons([{ near, width: 116, isOwned: false }], layout, []);
    expect(box.hasText).toBe(true);
    expect(layout.labels.filter((label) => intersects(inset(box, -6), label))).toEqual([]);
  }
});

it.each([3, 5])('on a phone, a button among %i replicas leaves the payments and the foot free', (n) => {
  for (const clients of [1, 3, 6]) {
    const empty = stageLayout(n, clients, 372, 255, 0, false, true);
    const layout = { ...empty, clientLabel: { ...empty.paymentList, bottom: Math.min(220, 60 * clients) } };
    const wanted = layout.replicas.flatMap((near) => [
      { near, width: 65, isOwned: true },
      { near, width: 116, isOwned: false },
    ]);
    for (const button of wanted) {
      const [box] = placeButtons([button], layout, []);
      expect(box.bottom).toBeLessThanOrEqual(layout.foot.top);
      expect(intersects(inset(box, 2), layout.clientLabel)).toBe(false);
    }
  }
});

it('a button leaves room for the last line below large seats', () => {
  const layout = stageLayout(4, 1, 694, 360, 0, false, true);
  const [box] = placeButtons([{ near: { x: 498, y: 96 }, width: 117, isOwned: false }], layout, []);
  const label = layout.labels[1];
  expect(box.hasText).toBe(true);
  expect(intersects(box, { ...label, top: label.bottom - 3, bottom: label.bottom + 5 })).toBe(false);
});

it('a button with large text keeps clear of the foot and of every replica', () => {
  const layout = stageLayout(3, 1, 820, 640, 30, false, true);
  const height = 37;
  for (const { x, y } of layout.replicas) {
    const wanted = { near: { x: x + 50, y: y + 20 }, width: 210, height, isOwned: false };
    const [box] = placeButtons([wanted], layout, []);
    expect((box.bottom - box.top) * layout.zoom).toBeCloseTo(height);
    expect(box.bottom).toBeLessThanOrEqual(layout.foot.top);
    for (const at of layout.replicas) expect(gapTo(box, at)).toBeGreaterThan(layout.level.glyph / 2 + 4);
  }
});
