/** The stage's geometry: who stands where, and that marks in flight do not hide each other. */
import { describe, expect, it } from 'vitest';
import { valueKey } from '../../../src/app/format/values.ts';
import { boxAround, gapTo, intersects, LEADING } from '../../../src/app/widgets/geometry/boxes.ts';
import { linkCurve, pointAt } from '../../../src/app/widgets/geometry/curve.ts';
import { endpointPosition, stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import { curveForLink } from '../../../src/app/widgets/geometry/link-curves.ts';
import type { Flight, Frame } from '../../../src/session/frames/frame.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { placeMarks } from '../../support/app/place-marks.ts';

const round = (value: number) => Math.round(value * 1000) / 1000;

/** The ring's box on a phone, in a pair, beside the side panel, on Home, on a laptop and on a projector. */
const ROOMS = [
  [366, 210],
  [366, 260],
  [366, 300],
  [330, 400],
  [470, 400],
  [560, 380],
  [650, 350],
  [925, 750],
] as const;

describe('layout', () => {
  it('puts R0 at 12 o’clock and the rest clockwise', () => {
    const { replicas, centre, radii } = stageLayout(4, 1, 640, 524);
    const seen = replicas.map(({ x, y }) => [
      round((x - centre.x) / radii.x),
      round((y - centre.y) / radii.y),
    ]);
    expect(seen).toEqual([
      [0, -1],
      [1, 0],
      [0, 1],
      [-1, 0],
    ]);
  });

  it.each([1, 2, 3, 4, 5, 7, 10, 16])('keeps %i replicas, clients and their words inside and apart', (n) => {
    for (const [index, [wide, high]] of ROOMS.entries()) {
      const layout = stageLayout(n, 1 + (index % 2), wide, high);
      const { replicas, labels, clients, clientLabel, foot, level, width, height } = layout;
      const boxes = [
        ...labels,
        clientLabel,
        foot,
        ...clients.map((at) => boxAround(at, layout.clientRadius)),
      ];
      const faults = [
        ...[...boxes, ...replicas.map((at) => boxAround(at, level.glyph / 2))].filter(
          ({ left, top, right, bottom }) => Math.min(left, top, width - right, height - bottom) < 0,
        ),
        ...boxes.filter((box) => boxes.some((other) => other !== box && intersects(box, other))),
        ...boxes.filter((box) => replicas.some((at) => gapTo(box, at) < level.glyph / 2 + 4)),
      ];
      expect(faults, `${wide} x ${high}`).toEqual([]);
      expect(closest(replicas), `${wide} x ${high}`).toBeGreaterThan(level.glyph);
    }
  });

  it.each([3, 4, 5])('gives each of %i replicas two lines beside it, and three on a laptop', (n) => {
    for (const [wide, high] of ROOMS) {
      const { labels, replicas, level } = stageLayout(n, 2, wide, high);
      const rows = labels.map(({ top, bottom }) => Math.round((bottom - top) / LEADING));
      expect(rows, `${wide} x ${high}`).toHaveLength(n);
      expect(Math.min(...rows), `${wide} x ${high}`).toBeGreaterThanOrEqual(wide > 400 ? 3 : 2);
      for (const [id, box] of labels.entries())
        expect(gapTo(box, replicas[id] ?? { x: 0, y: 0 })).toBeLessThan(level.glyph / 2 + 20);
    }
  });

  it('is wide in the sandbox, and stays in place when a client joins', () => {
    for (const high of [340, 380]) {
      const { radii, replicas } = stageLayout(4, 1, 690, high);
      expect(radii.x / radii.y).toBeGreaterThan(1.35);
      expect(stageLayout(4, 2, 690, high).replicas).toEqual(replicas);
    }
  });

  it.each([3, 4, 5, 7])('keeps %i replicas and their words clear of the payments on a phone', (n) => {
    const { paymentList, replicas, labels, level } = stageLayout(n, 6, 372, 255, 0, false, true);
    expect(labels.filter((label) => intersects(label, paymentList))).toEqual([]);
    expect(Math.min(...replicas.map((at) => gapTo(paymentList, at)))).toBeGreaterThan(level.glyph / 2);
    expect(stageLayout(n, 0, 372, 255, 0, false, true).replicas).toEqual(replicas);
  });

  it('fills the sandbox’s height with ten replicas', () => {
    expect(stageLayout(10, 1, 700, 363, 0, false, true).radii.y).toBeGreaterThan(125);
  });

  it('uses the width of a very low box', () => {
    expect(stageLayout(4, 1, 366, 126).radii.x).toBeGreaterThan(70);
  });

  it('grows with its box, and so do its words', () => {
    expect(stageLayout(4, 1, 366, 260).zoom).toBe(1);
    expect(12 * stageLayout(4, 1, 925, 750).zoom).toBeGreaterThan(20);
  });
});

describe('paths', () => {
  it.each([4, 5, 7])('of %i replicas and a client stay on the stage and pass under no replica', (n) => {
    for (const [wide, high] of ROOMS.filter(([width]) => width > 400)) {
      const layout = stageLayout(n, 1, wide, high);
      const ofClient = [...layout.replicas.keys()].flatMap((id) => [
        curveForLink(layout, 'c0', id),
        curveForLink(layout, id, 'c0'),
      ]);
      const points = [
        ...ofClient,
        ...everyPair(n).map(({ from, to }) => curveForLink(layout, from, to)),
      ].flatMap((curve) => Array.from({ length: 21 }, (_, step) => pointAt(curve, step / 20)));
      const hidden = points.filter(
        ({ x, y }) =>
          Math.min(x, y, layout.width - x, layout.height - y) < 0 ||
          layout.replicas.some((at) => Math.hypot(at.x - x, at.y - y) < layout.level.glyph / 2),
      );
      expect(hidden, `${wide} x ${high}`).toEqual([]);
    }
  });

  it('of the two directions of a link pass each other', () => {
    const layout = stageLayout(5, 1, 650, 350);
    for (const to of [1, 2]) {
      const middles = [curveForLink(layout, 0, to), curveForLink(layout, to, 0)].map((curve) =>
        pointAt(curve, 0.5),
      );
      expect(closest(middles)).toBeGreaterThan(layout.level.mark);
    }
  });

  it('begin and end at the rims', () => {
    const curve = linkCurve({ x: 0, y: 0 }, 10, { x: 100, y: 0 }, 20, 0.12);
    expect(Math.hypot(curve.from.x, curve.from.y)).toBeCloseTo(10, 3);
    expect(Math.hypot(curve.to.x - 100, curve.to.y)).toBeCloseTo(20, 3);
  });
});

describe('marks', () => {
  const scene = {
    styles: new Map(),
    letters: new Map(),
    selected: null,
    focus: null,
    stepped: false,
  };

  it.each([3, 4, 5])('that %i replicas have just sent stand apart and point to their receivers', (n) => {
    const layout = stageLayout(n, 1, 650, 350);
    const inFlight = everyPair(n);
    const marks = placeMarks({ ...scene, frame: { ...scriptedFrame(0), inFlight }, layout, time: 0 });
    expect(closest(marks)).toBeGreaterThan(layout.level.mark);
    for (const [index, { dx, dy }] of marks.entries()) {
      const { from, to } = inFlight[index] as Flight;
      const [a, b] = [endpointPosition(layout, from), endpointPosition(layout, to)];
      expect((dx * (b.x - a.x) + dy * (b.y - a.y)) / Math.hypot(b.x - a.x, b.y - a.y)).toBeCloseTo(1);
    }
  });

  it('stand at their share of the way, and wait at the gate when due', () => {
    const frame = scriptedFrame(2);
    const layout = stageLayout(4, 1, 640, 524);
    const at = (time: number, stepped = false) =>
      placeMarks({
        frame,
        layout,
        styles: new Map(),
        letters: new Map(),
        selected: null,
        time,
        focus: null,
        stepped,
      })[0];
    const curve = curveForLink(layout, 0, 1);
    expect(at(20_000)).toMatchObject(curve.from);
    expect(round(at(30_000)?.x ?? 0)).toBe(round(pointAt(curve, 0.5).x));
    expect(round(at(90_000)?.x ?? 0)).toBe(round(curve.to.x));
    expect(round(at(37_000, true)?.x ?? 0)).toBe(round(pointAt(curve, 0.5).x));
    // Only the sandbox boxes the next message.
    expect(at(30_000)?.next).toBe(false);
  });

  it('keep their letters on a phone', () => {
    const frame = { ...scriptedFrame(0), inFlight: everyPair(4) };
    const { summary } = frame.inFlight[0] as Flight;
    const letters = new Map([[valueKey(summary.slot, summary.digest), 'B']]);
    const marks = placeMarks({ ...scene, frame, layout: stageLayout(4, 1, 366, 210), letters, time: 0 });
    expect(marks.every(({ letter }) => letter === 'B')).toBe(true);
  });

  it('are quiet if they are sent again or routine, unless a lesson names them', () => {
    const [flight] = scriptedFrame(2).inFlight;
    const isQuiet = (changes, marks = {}) => {
      const frame = { ...scriptedFrame(2), inFlight: [{ ...flight, ...changes }] };
      return placeMarks({
        ...scene,
        frame,
        layout: stageLayout(4, 1, 640, 524),
        time: 0,
        stepFocus: { marks },
      })[0].quiet;
    };
    expect([{}, { resend: true }, { idle: true }].map((changes) => isQuiet(changes))).toEqual([
      false,
      true,
      true,
    ]);
    expect(isQuiet({ idle: true }, { [`message ${flight.id}`]: true })).toBe(false);
  });

  it('are small where a type only passes on what others said', () => {
    const frame = scriptedFrame(2);
    const { type } = (frame.inFlight[0] as Flight).summary;
    const sizeOf = (small: boolean) =>
      placeMarks({
        frame,
        layout: stageLayout(4, 1, 640, 524),
        styles: new Map([[type, { type, shape: 'disc', hue: 'vote1', says: '', small }]]),
        letters: new Map(),
        selected: null,
        time: 30_000,
        focus: null,
        stepped: false,
      })[0]?.size ?? 0;
    expect(sizeOf(true)).toBe(7);
    expect(sizeOf(false)).toBeGreaterThan(9);
  });

  it('queue one behind the other at a gate', () => {
    const [flight] = scriptedFrame(2).inFlight as [Flight];
    const frame: Frame = { ...scriptedFrame(2), inFlight: [flight, { ...flight, id: 'r0>1#9' }] };
    const layout = stageLayout(4, 1, 640, 524);
    const [first, second] = placeMarks({
      frame,
      layout,
      styles: new Map(),
      letters: new Map(),
      selected: null,
      time: 90_000,
      focus: null,
      stepped: false,
    });
    expect(
      Math.hypot((first?.x ?? 0) - (second?.x ?? 0), (first?.y ?? 0) - (second?.y ?? 0)),
    ).toBeGreaterThan(12);
  });

  it('due at one instant from several senders wait in the order in which they are taken in', () => {
    const [flight] = scriptedFrame(2).inFlight as [Flight];
    const inFlight = [0, 2, 3].map((from) => ({ ...flight, from, to: 1, id: `r${from}>1#9` }));
    const layout = stageLayout(4, 1, 640, 524);
    const marks = placeMarks({
      frame: { ...scriptedFrame(2), inFlight },
      layout,
      boxesNext: true,
      styles: new Map(),
      letters: new Map(),
      selected: null,
      time: 90_000,
      focus: null,
      stepped: false,
    });
    const back = marks.map(({ x, y }, index) => {
      const { to } = curveForLink(layout, inFlight[index]?.from ?? 0, 1);
      return Math.hypot(x - to.x, y - to.y);
    });
    expect(back[0]).toBeCloseTo(0, 3);
    expect(back[1]).toBeGreaterThan(10);
    expect(back[2]).toBeGreaterThan((back[1] ?? 0) + 10);
    expect(marks.map(({ next }) => next)).toEqual([true, false, false]);
  });
});

function everyPair(n: number): Flight[] {
  const [flight] = scriptedFrame(2).inFlight as [Flight];
  const ids = Array.from({ length: n }, (_, id) => id);
  return ids.flatMap((from) =>
    ids
      .filter((to) => to !== from)
      .map((to) => ({ ...flight, id: `r${from}>${to}#1`, from, to, sentAt: 0, dueAt: 20_000 })),
  );
}

function closest(marks: readonly { readonly x: number; readonly y: number }[]): number {
  let min = Number.POSITIVE_INFINITY;
  for (const [index, a] of marks.entries()) {
    for (const b of marks.slice(index + 1)) min = Math.min(min, Math.hypot(a.x - b.x, a.y - b.y));
  }
  return min;
}

it('leaves the replicas their seats beside the payments', () => {
  for (const count of [4, 5, 7]) {
    const { labels, replicas, paymentList } = stageLayout(count, 2, 700, 370, 0, false, true);
    expect(labels).toHaveLength(count);
    expect(Math.min(...replicas.map(({ x }) => x))).toBeGreaterThan(paymentList.right);
  }
  expect(stageLayout(4, 2, 372, 210, 0, false, true).labels).toHaveLength(4);
});
