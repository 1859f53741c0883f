/** Several messages on one link: side by side where they would lie on each other, in line where not. */
import { describe, expect, it } from 'vitest';
import { assignLanes } from '../../../src/app/stage/messages/lanes.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import type { Flight } from '../../../src/session/frames/frame.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { placeMarks } from '../../support/app/place-marks.ts';

const [flight] = scriptedFrame(2).inFlight as [Flight];
const createFlight = (id: string, sentAt: number, dueAt: number, to = 2): Flight => ({
  ...flight,
  id,
  from: 0,
  to,
  sentAt,
  dueAt,
});
const lanes = (...flights: Flight[]) =>
  [...assignLanes(flights, () => 200)].map(([id, lane]) => `${id}${lane}`);

describe('lanes of a link', () => {
  it('are one for those sent at once, which travel in a train', () => {
    expect(lanes(createFlight('a', 0, 20), createFlight('b', 0, 20), createFlight('c', 0, 20))).toEqual([
      'a0',
      'b0',
      'c0',
    ]);
  });

  it('are two where one overtakes the other, or comes too near', () => {
    expect(lanes(createFlight('a', 0, 40), createFlight('b', 5, 20))).toEqual(['a0', 'b1']);
    expect(lanes(createFlight('a', 0, 20), createFlight('b', 1, 21))).toEqual(['a0', 'b1']);
  });

  it('are one for those that follow each other far enough, and on other links', () => {
    expect(lanes(createFlight('a', 0, 20), createFlight('b', 5, 25), createFlight('c', 30, 50))).toEqual([
      'a0',
      'b0',
      'c0',
    ]);
    expect(lanes(createFlight('a', 0, 20), createFlight('b', 0, 20, 3))).toEqual(['a0', 'b0']);
  });
});

it('two that overtake never touch on their way', () => {
  const layout = stageLayout(4, 1, 1200, 560);
  const inFlight = [createFlight('r0>2#1', 0, 40_000), createFlight('r0>2#2', 6_000, 30_000)];
  for (let time = 7_000; time <= 24_000; time += 1_000) {
    const [a, b] = placeMarks({
      frame: { ...scriptedFrame(2), inFlight },
      layout,
      time,
      styles: new Map(),
      letters: new Map(),
      selected: null,
      focus: null,
      stepped: false,
    });
    const apart = Math.hypot((a?.x ?? 0) - (b?.x ?? 0), (a?.y ?? 0) - (b?.y ?? 0));
    expect(apart, `${time}`).toBeGreaterThan(14);
  }
});
