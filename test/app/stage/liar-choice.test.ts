/** The pickers of a liar's choice cover nothing, and its groups stay as the user has made them. */
import { expect, it } from 'vitest';
import { firstGroups, regroup } from '../../../src/app/stage/liar-choice/groups.ts';
import { computeArrow, HEAD, placePickers, towards } from '../../../src/app/stage/liar-choice/places.ts';
import { nextOption } from '../../../src/app/store/state/choosing.ts';
import { gapTo, intersects } from '../../../src/app/widgets/geometry/boxes.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';

const PICKER = { width: 108, height: 38 };

function receiversOf(...options) {
  return options.map((hears, index) => ({ replica: index + 1, hears }));
}

it.each([
  [3, false],
  [4, false],
  [5, false],
  [7, true],
])('finds room for the pickers of %i replicas on a laptop, whoever lies (alone: %s)', (count, isAlone) => {
  const layout = stageLayout(count, 2, 700, 370);
  const ids = [...layout.replicas.keys()];
  for (const liar of ids) {
    const receivers = ids.filter((id) => id !== liar);
    const boxes = placePickers(layout, liar, receivers, PICKER, isAlone);
    expect(boxes).toHaveLength(count - 1);
    for (const box of boxes) {
      expect(boxes.filter((other) => intersects(box, other))).toEqual([box]);
      if (!isAlone) expect(layout.labels.filter((label) => intersects(box, label))).toEqual([]);
      expect(layout.replicas.filter((place) => gapTo(box, place) < layout.level.glyph / 2)).toEqual([]);
    }
  }
});

it.each([3, 4, 5])('lets no picker cover the arrow to another of %i replicas in large type', (count) => {
  const layout = stageLayout(count, 4, 670, 345, 18, false, true);
  const ids = [...layout.replicas.keys()];
  for (const liar of ids) {
    const receivers = ids.filter((id) => id !== liar);
    for (const [index, box] of (placePickers(layout, liar, receivers, PICKER) ?? []).entries()) {
      const arrows = receivers.toSpliced(index, 1).map((other) => computeArrow(layout, liar, other));
      const points = arrows.flatMap(({ from, to }) =>
        [0, 10, 20, 30, 40, 50].map((by) => towards(to, from, by)),
      );
      expect(points.filter((point) => gapTo(box, point) === 0)).toEqual([]);
    }
  }
});

it.each([3, 4])('lets no picker cover the head of its own arrow among %i replicas in large type', (count) => {
  const layout = stageLayout(count, 4, 720, 345, 18, false, true);
  const ids = [...layout.replicas.keys()];
  for (const liar of ids) {
    const receivers = ids.filter((id) => id !== liar);
    for (const [index, box] of placePickers(layout, liar, receivers, PICKER).entries())
      expect(gapTo(box, computeArrow(layout, liar, receivers[index]).to)).toBeGreaterThanOrEqual(HEAD);
  }
});

it('finds no room on the ring of a phone, or in a crowd', () => {
  expect(placePickers(stageLayout(4, 2, 372, 255, 0, true), 0, [1, 2, 3], PICKER)).toBeNull();
  expect(placePickers(stageLayout(16, 2, 1100, 640), 0, [1, 2, 3], PICKER)).toBeNull();
});

it('begins with two halves if all hear the same', () => {
  expect(
    firstGroups({ kind: 'vote', receivers: receiversOf('a', 'a', 'a', 'a') }).map(({ replicas }) => replicas),
  ).toEqual([
    [1, 2],
    [3, 4],
  ]);
});

it('keeps two groups apart while they hear the same', () => {
  const groups = firstGroups({ kind: 'vote', receivers: receiversOf('a', 'a', 'a', 'b') });
  expect(regroup(groups, receiversOf('b', 'b', 'b', 'b'))).toEqual([
    { replicas: [1, 2, 3], hears: 'b' },
    { replicas: [4], hears: 'b' },
  ]);
});

it('moves a replica to the group that hears the same, or to a new one', () => {
  const groups = firstGroups({ kind: 'vote', receivers: receiversOf('a', 'a', 'a', 'b') });
  expect(regroup(groups, receiversOf('b', 'a', 'a', 'b'))).toEqual([
    { replicas: [2, 3], hears: 'a' },
    { replicas: [4, 1], hears: 'b' },
  ]);
  expect(regroup(groups, receiversOf('silence', 'a', 'a', 'b'))[2]).toEqual({
    replicas: [1],
    hears: 'silence',
  });
});

it('passes over an impossible option when a receiver is clicked', () => {
  const options = [{ id: 'a' }, { id: 'b', cannot: 'It cannot.' }, { id: 'silence' }];
  const choice = { options, receivers: receiversOf('a', 'silence') };
  expect([0, 1, 2].map((replica) => nextOption(choice, replica))).toEqual([null, 'silence', 'a']);
});

it('joins groups that hear the same if their pickers would not fit side by side', () => {
  const halves = firstGroups({ kind: 'vote', receivers: receiversOf('a', 'a', 'a') });
  expect(regroup(halves, receiversOf('a', 'b', 'a'), 2).map(({ replicas }) => replicas)).toEqual([
    [1, 3],
    [2],
  ]);
});

it('skips an option that is impossible only for the clicked replica', () => {
  const options = [{ id: 'a' }, { id: 'b' }, { id: 'silence' }];
  const receivers = [
    { replica: 1, hears: 'a', cannot: { b: 'Not for R1.' } },
    { replica: 2, hears: 'a' },
  ];
  expect([1, 2].map((replica) => nextOption({ options, receivers }, replica))).toEqual(['silence', 'b']);
});
