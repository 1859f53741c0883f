/**
 * Draws messages as arrows, or whole broadcasts as fans: solid up to the playhead, dashed after it. Equal
 * arrows share one path, so that thousands need only a few strokes. Failures are always drawn singly.
 */

import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { type ArrowStore, FATES } from '../scene/arrow-store.ts';
import { laneMiddle } from '../scene/lanes.ts';
import { type DiagramFigure, isUnsure, type Scene, type VisibleRows } from '../scene/scene.ts';
import { COLOURS, createColourLookup, drawLetters, isLettered, valueLetter } from './arrow-values.ts';
import { FONT, type Ink } from './ink.ts';

const HEAD = 8;
/** Minimum distance between lanes that leaves room for arrowheads. */
const HEADS_FROM = 12;
/** The opacity of arrows that are out of focus. */
const PALE = 0.7;
const LATER_DASH = [3, 4];
/** A sender only knows that it sent a message. Its arrow is a stub: px along, share of the way across. */
const STUB = 14;
const ON_LINK = 0.4;

/** Start and end of an arrow in CSS px. */
export interface ArrowSpan {
  readonly a0: number;
  readonly c0: number;
  readonly a1: number;
  readonly c1: number;
}

export function arrowSpan(scene: Scene, store: ArrowStore, row: number): ArrowSpan {
  const { axis, view, geometry, lanes } = scene;
  const { sender, receiver, fate } = store.columns;
  const c0 = laneMiddle(geometry, lanes.ofPlace(sender.at(row) as number));
  const c1 = laneMiddle(geometry, lanes.ofPlace(receiver.at(row) as number));
  const dropped = FATES[fate.at(row) as number] === 'dropped';
  const sent = view.applyX(axis.sent(store, row));
  if (isUnsure(scene, store, row)) return { a0: sent, c0, a1: sent + STUB, c1: c0 + (c1 - c0) * ON_LINK };
  return {
    a0: sent,
    c0,
    a1: view.applyX(axis.end(store, row)),
    // A lost message ends half-way between the lanes.
    c1: dropped ? (c0 + c1) / 2 : c1,
  };
}

/** The share of its way that a message has travelled: 0 not sent, 1 arrived. */
export function flightProgress(scene: Scene, store: ArrowStore, row: number): number {
  const { cursor, sentAt, endAt } = store.columns;
  if (isUnsure(scene, store, row)) return (sentAt.at(row) as number) <= scene.time ? 1 : 0;
  if ((cursor.at(row) as number) <= scene.cursor) return 1;
  const [sent, end] = [sentAt.at(row) as number, endAt.at(row) as number];
  if (scene.time < sent || (scene.time === sent && store !== scene.live)) return 0;
  return Math.min(0.999, (scene.time - sent) / Math.max(1, end - sent));
}

export function drawArrows(ink: Ink, scene: Scene, sight: VisibleRows): void {
  const colourOf = createColourLookup(scene);
  const looks = new ArrowStyles();
  const isFan = sight.level === 'fans';
  const fans = new Fans();
  for (const [store, rows] of [
    [scene.arrows, sight.rows],
    [scene.live, sight.live],
  ] as const) {
    for (const row of rows) {
      if (isFan && store.columns.fate.at(row) === 0) fans.add(scene, store, row);
      else looks.add(scene, store, row, colourOf(store, row));
    }
    if (isFan) fans.close(scene, store, looks, (row) => colourOf(store, row));
  }
  looks.draw(ink, scene, isFan);
  fans.draw(ink, scene);
  drawFates(ink, scene, sight.rows);
}

/** An arrow is pale if its type or its value is. */
function focusOfArrow(
  { figure, styles }: Scene,
  type: number,
  letter: number,
): ReturnType<DiagramFigure['focusOf']> {
  if (figure === undefined) return undefined;
  const states = [markKey.type(styles[type]?.type ?? ''), markKey.value(letter - 1)].map(figure.focusOf);
  return FOCUS_STATES.find((state) => state && states.includes(state));
}

const FOCUS_STATES = [undefined, 'pointed', 'out', 'in'] as const;

interface Line extends ArrowSpan {
  readonly share: number;
  readonly letter: string;
}

/** Groups equal arrows, which are drawn with one path. */
class ArrowStyles {
  private readonly batches = new Map<number, Line[]>();

  add(scene: Scene, store: ArrowStore, row: number, colour: number): void {
    const { type, slot, letter: number } = store.columns;
    const share = flightProgress(scene, store, row);
    const ofSlot = slot.at(row) as number;
    const isResend = store.columns.resend.at(row) === 1 && scene.figure === undefined;
    const isOther = isResend || (scene.focus !== 0 && ofSlot !== 0 && ofSlot !== scene.focus);
    const named = focusOfArrow(scene, type.at(row) as number, number.at(row) as number);
    const look = isOther || named === 'out' ? 2 : named || (ofSlot === scene.focus && ofSlot !== 0) ? 1 : 0;
    const kind = (type.at(row) as number) * 4 + FOCUS_STATES.indexOf(named);
    const key = kind * 128 + colour * 16 + look * 4 + (share === 1 ? 0 : share === 0 ? 2 : 1);
    const letter = isLettered(scene, store, row) ? valueLetter(number.at(row) as number, scene) : '';
    const line = { ...arrowSpan(scene, store, row), share, letter };
    getOrInsert(this.batches, key, () => []).push(line);
  }

  draw(ink: Ink, scene: Scene, crowded: boolean): void {
    // Other slots come first and the focus slot last. Of a liar's messages, the first type is on top.
    const keys = [...this.batches.keys()].reverse().sort((a, b) => rank(a) - rank(b));
    for (const key of keys) this.drawBatch(ink, scene, key, this.batches.get(key) as Line[], crowded);
    ink.pen.globalAlpha = 1;
    // Letters are drawn last, so that no arrow crosses them.
    const taken = new Set<number>();
    for (const key of keys.reverse()) drawLetters(ink, scene, this.batches.get(key) as Line[], taken);
  }

  private drawBatch(ink: Ink, scene: Scene, key: number, batch: readonly Line[], crowded: boolean): void {
    const { pen } = ink;
    const { palette } = scene;
    const style = scene.styles[key >> 9];
    const [look, phase] = [(key >> 2) & 3, key & 3];
    const named = FOCUS_STATES[(key >> 7) & 3];
    const colour = palette[phase === 2 && named !== 'in' ? 'line' : (COLOURS[(key >> 4) & 7] ?? 'neutral')];
    pen.strokeStyle = colour;
    pen.globalAlpha = named === 'out' ? PALE : 1;
    pen.lineWidth = named === 'pointed' ? 3.5 : phase === 2 || look === 2 ? 1 : look === 1 ? 1.75 : 1.25;
    const dash = style?.hue === 'change' ? [6, 3] : style?.shape.startsWith('tag') === true ? [2, 3] : [];
    pen.setLineDash(phase === 2 && !crowded ? LATER_DASH : dash);
    pen.beginPath();
    for (const { a0, c0, a1, c1, share } of batch) {
      ink.move(a0, c0);
      const gone = phase === 2 ? 1 : share;
      ink.line(a0 + (a1 - a0) * gone, c0 + (c1 - c0) * gone);
    }
    pen.stroke();
    if (phase === 1) drawRest(ink, batch);
    pen.setLineDash([]);
    if (scene.geometry.pitch < HEADS_FROM) return;
    pen.fillStyle = style?.hollow === true ? palette.surface : colour;
    pen.lineWidth = 1.25;
    pen.beginPath();
    for (const { a0, c0, a1, c1, share } of batch) {
      const gone = phase === 2 ? 1 : share;
      ink.shape(style?.shape ?? 'disc', a0 + (a1 - a0) * gone, c0 + (c1 - c0) * gone, HEAD);
    }
    pen.fill();
    if (style?.hollow === true || style?.double === true) pen.stroke();
  }
}

/** The dashed part from the playhead to the due time. */
function drawRest(ink: Ink, batch: readonly Line[]): void {
  ink.pen.lineWidth = 1;
  ink.pen.setLineDash(LATER_DASH);
  ink.pen.beginPath();
  for (const { a0, c0, a1, c1, share } of batch) {
    ink.move(a0 + (a1 - a0) * share, c0 + (c1 - c0) * share);
    ink.line(a1, c1);
  }
  ink.pen.stroke();
}

function rank(key: number): number {
  const [look, phase] = [(key >> 2) & 3, key & 3];
  return (phase === 2 ? 0 : 4) + (look === 2 ? 0 : look === 0 ? 1 : 2);
}

interface Fan {
  readonly first: number;
  /** Rows at the outermost lanes. */
  min: number;
  max: number;
  count: number;
  share: number;
}

/** Broadcasts as triangles from the sender to the outermost receivers, with the number of messages. */
class Fans {
  private open = new Map<number, Fan>();
  private readonly shapes: { readonly key: number; readonly fan: Fan; readonly store: ArrowStore }[] = [];

  add(scene: Scene, store: ArrowStore, row: number): void {
    const group = store.group.at(row) as number;
    const fan = this.open.get(group);
    const share = flightProgress(scene, store, row);
    if (fan === undefined) {
      this.open.set(group, { first: row, min: row, max: row, count: 1, share });
      return;
    }
    const { receiver } = store.columns;
    const lane = scene.lanes.ofPlace(receiver.at(row) as number);
    if (lane < scene.lanes.ofPlace(receiver.at(fan.min) as number)) fan.min = row;
    if (lane > scene.lanes.ofPlace(receiver.at(fan.max) as number)) fan.max = row;
    fan.count += 1;
    fan.share = Math.min(fan.share, share);
  }

  /** A broadcast of one message is drawn as an arrow. */
  close(scene: Scene, store: ArrowStore, looks: ArrowStyles, colourOf: (row: number) => number): void {
    const { slot } = store.columns;
    for (const fan of this.open.values()) {
      if (fan.count === 1) {
        looks.add(scene, store, fan.first, colourOf(fan.first));
        continue;
      }
      const inFocus = slot.at(fan.first) === scene.focus && scene.focus !== 0;
      this.shapes.push({
        key: colourOf(fan.first) * 4 + (fan.share === 1 ? 0 : 2) + (inFocus ? 1 : 0),
        fan,
        store,
      });
    }
    this.open = new Map();
  }

  draw(ink: Ink, scene: Scene): void {
    const { pen } = ink;
    const byLook = groupBy(this.shapes, ({ key }) => key);
    for (const [key, shapes] of byLook) {
      pen.strokeStyle = (key & 2) === 0 ? scene.palette[COLOURS[key >> 2] ?? 'neutral'] : scene.palette.line;
      pen.lineWidth = (key & 1) === 1 ? 2 : 1;
      pen.beginPath();
      for (const { fan, store } of shapes) outline(ink, scene, store, fan);
      pen.stroke();
    }
    if (this.shapes.length <= 160) this.drawCounts(ink, scene);
  }

  private drawCounts(ink: Ink, scene: Scene): void {
    ink.pen.font = FONT;
    ink.pen.fillStyle = scene.palette.ink;
    for (const { fan, store } of this.shapes) {
      const { a0, a1, c1 } = arrowSpan(scene, store, fan.max);
      if (a1 - a0 < 48) continue;
      ink.text(`× ${fan.count}`, a0 + (a1 - a0) * 0.62, c1 - 4);
    }
  }
}

function outline(ink: Ink, scene: Scene, store: ArrowStore, fan: Fan): void {
  const [top, bottom] = [arrowSpan(scene, store, fan.min), arrowSpan(scene, store, fan.max)];
  ink.move(top.a0, top.c0);
  ink.line(top.a1, top.c1);
  ink.line(bottom.a1, bottom.c1);
  ink.line(top.a0, top.c0);
}

/** Signs for messages that were refused, lost, or sent to a crashed replica. */
export function drawFates(ink: Ink, scene: Scene, rows: readonly number[]): void {
  const { pen } = ink;
  const { fate, cursor } = scene.arrows.columns;
  pen.strokeStyle = scene.palette.ink;
  pen.lineWidth = 1.5;
  pen.beginPath();
  const taken = new Set<number>();
  for (const row of rows) {
    if (fate.at(row) === 0 || (cursor.at(row) as number) > scene.cursor) continue;
    if (isUnsure(scene, scene.arrows, row)) continue;
    const { a1, c1 } = arrowSpan(scene, scene.arrows, row);
    // Several failures at one place share a sign.
    const place = Math.round(a1 / 3) * 8192 + Math.round(c1 / 3);
    if (taken.has(place)) continue;
    taken.add(place);
    if (FATES[fate.at(row) as number] === 'refused') {
      ink.dot(a1, c1, 5);
      ink.move(a1 - 4, c1 + 4);
      ink.line(a1 + 4, c1 - 4);
    } else {
      ink.move(a1 - 4, c1 - 4);
      ink.line(a1 + 4, c1 + 4);
      ink.move(a1 - 4, c1 + 4);
      ink.line(a1 + 4, c1 - 4);
    }
  }
  pen.stroke();
}
