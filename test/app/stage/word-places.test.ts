/** Words on the stage stand beside each other and beside replicas, never over them. */
import { describe, expect, it } from 'vitest';
import { nameBoxes } from '../../../src/app/stage/links/operator-bands.tsx';
import { drawMarks } from '../../../src/app/stage/messages/draw-marks.ts';
import { fateWords } from '../../../src/app/stage/messages/fates.ts';
import { WordPlaces } from '../../../src/app/stage/messages/word-places.ts';
import { PALETTES } from '../../../src/app/theme/tokens.ts';
import { type Box, intersects } from '../../../src/app/widgets/geometry/boxes.ts';
import { pointAt } from '../../../src/app/widgets/geometry/curve.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import { curveForLink } from '../../../src/app/widgets/geometry/link-curves.ts';
import { wordsOnLinks } from '../../../src/app/widgets/geometry/link-words.ts';
import type { Flight, Frame } from '../../../src/session/frames/frame.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { placeMarks } from '../../support/app/place-marks.ts';

const layout = stageLayout(4, 1, 1200, 460);
const EMPTY = { ...layout, replicas: [], labels: [] };
const WIDE = 6.5;

/** Where words were drawn, as boxes. */
function page(reserved: readonly Box[] = [], stage = layout) {
  const places = new WordPlaces(stage, reserved);
  const boxes: { left: number; top: number; right: number; bottom: number }[] = [];
  const pen = {
    measureText: (text: string) => ({ width: text.length * WIDE }),
    strokeText: () => {},
    fillText: (text: string, x: number, y: number) =>
      boxes.push({ left: x, top: y - 9, right: x + text.length * WIDE, bottom: y + 3 }),
  } as unknown as CanvasRenderingContext2D;
  const say = (text: string, at: { x: number; y: number }, must = false, side: 1 | -1 = 1) =>
    places.draw(pen, text, at, PALETTES.light, { side, room: 12, need: must ? 'must' : 'may' });
  return { say, boxes, places };
}

describe('words beside marks', () => {
  it('never lie over each other: the names of two messages at one place, and a row of "again"', () => {
    const { say, boxes } = page([], EMPTY);
    say('NEW-VIEW', { x: 600, y: 230 });
    say('PRE-PREPARE', { x: 602, y: 231 });
    for (let step = 0; step < 8; step += 1) say('again', { x: 600 + 9 * step, y: 230 });
    expect(boxes.length).toBeGreaterThanOrEqual(3);
    for (const [index, box] of boxes.entries())
      for (const other of boxes.slice(index + 1)) expect(intersects(box, other)).toBe(false);
  });

  it('stand clear of other marks: the name of one of three proposals that have just left', () => {
    const { say, boxes, places } = page([], EMPTY);
    const mark = (x: number, y: number, next = false) => ({ x, y, size: 14, next });
    const beside = mark(640, 222, true);
    places.avoid([mark(600, 230), mark(600, 252), beside]);
    say('PRE-PREPARE', { x: 600, y: 230 });
    const [box] = boxes;
    expect(box?.right).toBeLessThan(600);
    // Where every side has one, the words are left out.
    const all = [200, 215, 230, 245, 260].flatMap((y) => [520, 560, 600, 640, 680].map((x) => mark(x, y)));
    places.avoid(all);
    say('PREPARE', { x: 600, y: 230 });
    expect(boxes).toHaveLength(1);
    say('×15', { x: 600, y: 231 }, true);
    expect(boxes).toHaveLength(1);
  });

  it('stand clear of replicas: a refusal near R0 is written beside it', () => {
    const [r0] = layout.replicas;
    if (r0 === undefined) throw new Error('no R0');
    const { say, boxes } = page();
    const half = layout.level.glyph / 2;
    say('duplicate-request', { x: r0.x - half - 20, y: r0.y + half }, true);
    const [box] = boxes;
    expect(
      box === undefined ||
        intersects(box, {
          left: r0.x - half * 0.8,
          top: r0.y - half * 0.8,
          right: r0.x + half * 0.8,
          bottom: r0.y + half * 0.8,
        }),
    ).toBe(false);
  });

  it('stand clear of the name of an operator', () => {
    const [name] = nameBoxes([{ name: 'Acme', replicas: [1, 2] }], layout) as [Box];
    const covers = (reserved: readonly Box[]) => {
      const { say, boxes } = page(reserved);
      say('PROPOSAL ×8', { x: name.left, y: name.top - 12 });
      return boxes.map((box) => intersects(box, name));
    };
    expect([covers([]), covers([name])]).toEqual([[true], [false]]);
  });

  it('are left out where they would cover a replica or a letter', () => {
    const [r0] = layout.replicas;
    if (r0 === undefined) throw new Error('no R0');
    const { say, boxes, places } = page();
    say('×15', r0, true);
    places.avoid([{ ...layout.centre, size: 90, next: false, letter: 'A' }]);
    say('×15', layout.centre, true);
    expect(boxes).toHaveLength(0);
  });
});

it('a refusal is no code, and a dropped message is named', () => {
  const [{ summary }] = scriptedFrame(2).inFlight as [Flight];
  expect(fateWords({ fate: 'refused', why: 'stale-view', summary })[0]).toContain('stale view');
  expect(fateWords({ fate: 'dropped', why: 'by hand', summary })[0]).toContain(summary.type);
});

describe('broadcasts drawn as one', () => {
  it.each([
    [11, 0.05],
    [16, 0.05],
    [16, 0.45],
    [31, 0],
    [31, 0.45],
    [31, 0.8],
  ])('of %i replicas, %d of the way: no words over each other or over a mark', (n, share) => {
    const ring = stageLayout(n, 1, 1208, 542);
    const [flight] = scriptedFrame(2).inFlight as [Flight];
    const ids = Array.from({ length: n }, (_, id) => id);
    const inFlight = ids
      .slice(1)
      .flatMap((from) =>
        ids
          .filter((to) => to !== from)
          .map((to): Flight => ({ ...flight, id: `r${from}>${to}#1`, from, to, sentAt: 0, dueAt: 20_000 })),
      );
    const marks = placeMarks({
      frame: { ...scriptedFrame(2), inFlight },
      layout: ring,
      styles: new Map(),
      letters: new Map(),
      focus: null,
      selected: null,
      stepped: false,
      time: 20_000 * share,
    });
    const said: { text: string; left: number; top: number; right: number; bottom: number }[] = [];
    const rest = new Proxy({} as Record<string, unknown>, { get: () => () => {} });
    const pen = new Proxy(rest, {
      get: (_, name) => {
        if (name === 'measureText') return (text: string) => ({ width: text.length * WIDE });
        if (name !== 'fillText') return () => {};
        return (text: string, x: number, y: number) =>
          said.push({ text, left: x, top: y - 9, right: x + text.length * WIDE, bottom: y + 3 });
      },
      set: () => true,
    }) as unknown as CanvasRenderingContext2D;
    drawMarks(pen, marks, PALETTES.light, new WordPlaces(ring));
    expect(said[0]?.text).toBe(`${(n - 1) ** 2} PRE-PREPAREs`);
    expect(said).toHaveLength(1);
    for (const [index, box] of said.entries()) {
      for (const other of said.slice(index + 1)) expect(intersects(box, other)).toBe(false);
      const covered = marks.filter(({ x, y }) =>
        intersects(box, { left: x - 5, top: y - 5, right: x + 5, bottom: y + 5 }),
      );
      expect(covered).toEqual([]);
    }
  });
});

describe('messages sent together on one link', () => {
  it('travel one behind the other, all the way', () => {
    const frame = scriptedFrame(5);
    const [first] = frame.inFlight;
    if (first === undefined) throw new Error('no message');
    const twin: Flight = { ...first, id: 'twin' };
    const scene = {
      frame: { ...frame, inFlight: [first, twin] },
      layout,
      styles: new Map(),
      letters: new Map(),
      focus: null,
      selected: null,
      stepped: false,
    } as const;
    const apart = (share: number) => {
      const time = first.sentAt + share * (first.dueAt - first.sentAt);
      const [a, b] = placeMarks({ ...scene, time });
      return Math.hypot((a?.x ?? 0) - (b?.x ?? 0), (a?.y ?? 0) - (b?.y ?? 0));
    };
    for (const share of [0, 0.3, 0.6, 0.9, 1]) expect(apart(share)).toBeGreaterThan(8);
    expect(apart(0.5)).toBeCloseTo(20, 0);
  });
});

describe('the name of a type', () => {
  it.each([4, 7, 10])('at n = %i stands beside one of its marks, over no mark, all the way', (n) => {
    const stage = stageLayout(n, 1, 640, 524);
    const [flight] = scriptedFrame(2).inFlight as [Flight];
    const ids = Array.from({ length: n }, (_, id) => id);
    const inFlight = ids.flatMap((from) =>
      ids
        .filter((to) => to !== from)
        .map((to) => ({ ...flight, id: `r${from}>${to}#7`, from, to, sentAt: 0, dueAt: 20_000 })),
    );
    let said = 0;
    for (let share = 0; share <= 1; share += 0.1) {
      const marks = placeMarks({
        frame: { ...scriptedFrame(2), inFlight },
        layout: stage,
        styles: new Map(),
        letters: new Map(),
        selected: null,
        time: 20_000 * share,
        focus: null,
        stepped: false,
      });
      const boxes: { left: number; top: number; right: number; bottom: number }[] = [];
      const pen = notingPen((text, x, y) => {
        if (/[A-Z]{4}/.test(text))
          boxes.push({ left: x, top: y - 9, right: x + text.length * WIDE, bottom: y + 1 });
      });
      drawMarks(pen, marks, PALETTES.light, new WordPlaces(stage));
      expect(boxes.length).toBeLessThanOrEqual(1);
      said += boxes.length;
      for (const { x, y, size } of marks)
        for (const box of boxes)
          expect(
            intersects(box, {
              left: x - size / 2,
              top: y - size / 2,
              right: x + size / 2,
              bottom: y + size / 2,
            }),
            `share ${share}`,
          ).toBe(false);
    }
    expect(said).toBeGreaterThanOrEqual(10);
  });
});

describe('words of a link', () => {
  it('stand beside it, clear of every mark, and move on along it when one comes', () => {
    const stage = stageLayout(7, 1, 1200, 530);
    const curve = curveForLink(stage, 3, 4);
    const boxes: { left: number; top: number; right: number; bottom: number }[] = [];
    const pen = notingPen((text, x, y) =>
      boxes.push({ left: x, top: y - 9, right: x + text.length * WIDE, bottom: y + 1 }),
    );
    const say = (marks: readonly { x: number; y: number; size: number; next: boolean }[]) => {
      const places = new WordPlaces(stage);
      places.avoid(marks);
      return places.along(pen, '80 ms', curve, PALETTES.light, '3>4');
    };
    expect(say([])).toBe(true);
    const [first] = boxes;
    if (first === undefined) throw new Error('no words');
    for (let share = 0; share <= 1; share += 0.1) {
      const { x, y } = pointAt(curve, share);
      expect(intersects(first, { left: x - 1, top: y - 1, right: x + 1, bottom: y + 1 }), `${share}`).toBe(
        false,
      );
    }
    const there = { x: (first.left + first.right) / 2, y: first.bottom - 4, size: 12, next: false };
    expect(say([there])).toBe(true);
    const moved = boxes.at(-1);
    expect(moved).not.toEqual(first);
    // There it stays when the mark has gone.
    expect(say([])).toBe(true);
    expect(boxes.at(-1)).toEqual(moved);
  });

  it('are those of links that differ, and of a selected replica', () => {
    const stage = stageLayout(4, 1, 1200, 530);
    const frame = {
      ...scriptedFrame(2),
      links: [{ from: 1, to: 2, delay: { min: 80_000, max: 80_000 }, lossRate: 0.3, duplicationRate: 0 }],
    } as unknown as Frame;
    const delay = { min: 20, max: 20 };
    expect(wordsOnLinks(frame, stage, null, delay).map(({ text }) => text)).toEqual(['80 ms, loses 30 %']);
    expect(wordsOnLinks({ ...frame, viewer: 3 }, stage, 3, delay)).toEqual([]);
    const asked = wordsOnLinks(frame, stage, 3, delay);
    expect(asked.map(({ link }) => link.join('>'))).toEqual(['1>2', '3>0', '3>1', '3>2']);
    const links = [0, 1, 2, 3].flatMap((from) => [0, 1, 2, 3].map((to) => ({ ...frame.links[0], from, to })));
    const regions = { ...frame, links } as unknown as Frame;
    expect(wordsOnLinks(regions, stage, null, delay)).toEqual([]);
    expect(wordsOnLinks(regions, stage, 3, delay).map(({ link }) => link.join('>'))).toEqual([
      '3>0',
      '3>1',
      '3>2',
    ]);
  });

  it('are none for links that are cut', () => {
    const stage = stageLayout(4, 1, 1200, 530);
    const linksWith = (cuts: Frame['cuts']) =>
      wordsOnLinks({ ...scriptedFrame(2), cuts }, stage, 0, { min: 20, max: 20 }).map(({ link }) => link[1]);
    const around = (other: number): Frame['cuts'] => [
      [0, other],
      [other, 0],
    ];
    expect(linksWith([1, 2, 3].flatMap(around))).toEqual([]);
    expect(linksWith(around(2))).toEqual([1, 3]);
  });
});

/** A pen that tells what words it was asked for. */
function notingPen(note: (text: string, x: number, y: number) => void): CanvasRenderingContext2D {
  const calls: Record<string, unknown> = {
    measureText: (text: string) => ({ width: text.length * WIDE }),
    fillText: note,
    getTransform: () => ({ a: 1 }),
  };
  return new Proxy({} as Record<string, unknown>, {
    // What is asked for with `in` is there, but pictures cannot be copied.
    has: () => false,
    get: (_, name: string) => calls[name] ?? (() => ({ addColorStop: () => {} })),
    set: () => true,
  }) as unknown as CanvasRenderingContext2D;
}
