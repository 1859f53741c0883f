/** Modifiers of marks: second outlines, pips, the box of the next one, letters. */

import { describe, expect, it } from 'vitest';
import { drawMarks } from '../../../src/app/stage/messages/draw-marks.ts';
import type { MessageMark } from '../../../src/app/stage/messages/mark.ts';
import { WordPlaces } from '../../../src/app/stage/messages/word-places.ts';
import { PALETTES } from '../../../src/app/theme/tokens.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import { builtIn } from '../../../src/assembly/protocols.ts';

const PLAIN: MessageMark = {
  id: 'r0>1#1',
  x: 300,
  y: 200,
  dx: 0,
  dy: 0,
  size: 14,
  shape: 'diamond',
  colour: 'valueA',
  tail: 40,
  hollow: false,
  double: false,
  quiet: false,
  pips: 0,
  letter: null,
  side: 1,
  isDot: false,
  count: 1,
  usual: false,
  next: false,
  selected: false,
  held: false,
  altered: false,
  duplicate: false,
  resend: false,
  name: null,
  way: 100,
  text: '',
};

/** What a pen did with one mark. */
function drawn(change: Partial<MessageMark>) {
  const strokes: { width: number; colour: string }[] = [];
  const boxes: { left: number; right: number }[] = [];
  const letters: { text: string; y: number }[] = [];
  const points: { x: number; y: number }[] = [];
  const state: { lineWidth?: number; strokeStyle?: string } = {};
  const calls: Record<string, unknown> = {
    stroke: () => strokes.push({ width: Number(state.lineWidth), colour: String(state.strokeStyle) }),
    strokeRect: (left: number, _top: number, wide: number) => boxes.push({ left, right: left + wide }),
    fillText: (text: string, _x: number, y: number) => letters.push({ text, y }),
    moveTo: (x: number, y: number) => points.push({ x, y }),
    lineTo: (x: number, y: number) => points.push({ x, y }),
    measureText: () => ({ width: 20 }),
  };
  const pen = new Proxy(state, {
    get: (_, name: string) => calls[name] ?? (state as Record<string, unknown>)[name] ?? (() => {}),
    has: () => false,
  }) as unknown as CanvasRenderingContext2D;
  const marks = [{ ...PLAIN, ...change }];
  drawMarks(pen, marks, PALETTES.light, new WordPlaces(stageLayout(4, 1, 900, 560)));
  return { strokes, boxes, letters, points };
}

describe('a tag', () => {
  it('points to the right as what a client asks, to the left as what it is told', () => {
    for (const { messages: styles } of Object.values(builtIn)) {
      const shapeOf = (type: string) => styles.find((style) => style.type === type)?.shape;
      expect(shapeOf('REQUEST')).toBe('tag');
      expect(shapeOf('REPLY')).toBe('tag-left');
    }
    const tip = (shape: MessageMark['shape']) => {
      const points = drawn({ shape }).points.map(({ x }) => x - PLAIN.x);
      return points.find((x) => points.filter((other) => other === x).length === 1);
    };
    expect(tip('tag')).toBe(7);
    expect(tip('tag-left')).toBe(-7);
  });
});

describe('a mark', () => {
  it('has an arrow whose head lies before it', () => {
    const ahead = drawn({ dx: 0, dy: -1 }).points.filter(({ y }) => y < PLAIN.y - PLAIN.size / 2 - 2);
    expect(ahead.map(({ x }) => Math.sign(x - PLAIN.x)).sort()).toEqual([-1, 0, 1]);
  });

  it('has a tail behind it, unless it is quiet', () => {
    const behind = (quiet: boolean) =>
      drawn({ dy: -1, quiet }).points.filter(({ y }) => y > PLAIN.y + PLAIN.size);
    expect([behind(false), behind(true)]).toEqual([[{ x: PLAIN.x, y: PLAIN.y + PLAIN.tail }], []]);
  });

  it('that is a certificate has a second outline, as far off on all sides of every shape', () => {
    for (const shape of ['bar', 'diamond', 'triangle', 'disc'] as const) {
      const { strokes } = drawn({ shape, double: true });
      const { valueA, surface } = PALETTES.light;
      expect(strokes, shape).toEqual([
        { width: 7.5, colour: valueA },
        { width: 5, colour: surface },
        { width: 2, colour: valueA },
      ]);
      expect(drawn({ shape }).strokes, shape).toEqual(strokes.slice(1));
    }
  });

  it('that is next has its pips and its second outline inside the box', () => {
    const { boxes, points } = drawn({ next: true, pips: 3, double: true });
    const right = Math.max(...points.map(({ x }) => x));
    expect(right).toBeGreaterThan(PLAIN.x + 8);
    expect(boxes[0]?.right).toBeGreaterThan(right);
    expect(boxes[0]?.right).toBeGreaterThan(PLAIN.x + 1.1 * 7 + 2.5 + 1.25);
    expect(drawn({ next: true }).boxes[0]?.right).toBe(PLAIN.x + 11);
  });

  it('of three sides has its letter low, where it is wide', () => {
    const at = (shape: MessageMark['shape']) => drawn({ shape, letter: 'A', size: 18 }).letters[0]?.y ?? 0;
    expect(at('triangle')).toBeGreaterThan(at('square'));
    expect(at('triangle')).toBeLessThan(PLAIN.y + 0.8 * 9);
  });
});
