/** Draws where messages go: the arrow of each mark, and on a crowded ring the links in use. */
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import type { Palette } from '../../theme/tokens.ts';
import { shapeReach } from '../../widgets/canvas/shapes.ts';
import type { Curve } from '../../widgets/geometry/curve.ts';
import { FAINT, type MessageMark, prominentMarks } from './mark.ts';

/** With more marks than this, arrows would hide them. */
const MAX_ARROWS = 120;
const MAX_DOT_ARROWS = 32;

/** The longest tail. It is shorter among more than a few marks. */
const TAIL = { long: 64, short: 26, longUpTo: 12 } as const;

/** Draws a tail and an arrowhead in each mark's colour, so that a message at rest shows where it goes. */
export function drawArrows(
  pen: CanvasRenderingContext2D,
  marks: readonly MessageMark[],
  palette: Palette,
): void {
  const prominent = prominentMarks(marks);
  const pointed = prominent.length > MAX_DOT_ARROWS ? prominent.filter(({ isDot }) => !isDot) : prominent;
  if (pointed.length > MAX_ARROWS) return;
  const moving = pointed.filter(({ dx, dy }) => dx !== 0 || dy !== 0);
  const longest = moving.length > TAIL.longUpTo ? TAIL.short : TAIL.long;
  const opacity = pen.globalAlpha;
  for (const [colour, alike] of groupBy(moving, (mark) => mark.colour)) {
    pen.beginPath();
    for (const { x, y, dx, dy, tail } of alike.filter(({ quiet }) => !quiet)) {
      const length = Math.max(0, Math.min(longest, tail));
      pen.moveTo(x, y);
      pen.lineTo(x - dx * length, y - dy * length);
    }
    pen.lineWidth = 2.25;
    pen.strokeStyle = palette[colour];
    pen.globalAlpha = opacity * FAINT;
    pen.stroke();
    pen.globalAlpha = opacity;
    pen.beginPath();
    for (const mark of alike) traceArrowhead(pen, mark);
    pen.fillStyle = palette[colour];
    pen.fill();
  }
}

function traceArrowhead(pen: CanvasRenderingContext2D, mark: MessageMark): void {
  const { x, y, dx, dy, shape, size, quiet, double } = mark;
  // A tag that is still beside its sender points away from it, and a second tip would run into its own.
  if (shape === 'tag' && dx > 0 && mark.tail < size) return;
  const base = shapeReach(shape, dx, dy) * (size / 2) + (double ? 6 : 3);
  const [length, half] = quiet ? [3.5, 2] : [6, 4];
  pen.moveTo(x + dx * (base + length), y + dy * (base + length));
  pen.lineTo(x + dx * base - dy * half, y + dy * base + dx * half);
  pen.lineTo(x + dx * base + dy * half, y + dy * base - dx * half);
  pen.closePath();
}

/** More lines than this get fainter, so that the dots stand out from the mesh. */
const MAX_CLEAR_LINES = 60;

/** Draws the links that carry a message: a mesh if all send to all, and a fan if all send to one. */
export function drawRoutes(
  pen: CanvasRenderingContext2D,
  marks: readonly MessageMark[],
  palette: Palette,
): void {
  const lines = listLines(marks);
  const opacity = pen.globalAlpha;
  pen.globalAlpha = opacity * FAINT * Math.min(1, Math.sqrt(MAX_CLEAR_LINES / lines.length));
  pen.lineWidth = 1;
  for (const [colour, alike] of groupBy(lines, ([, colour]) => colour)) {
    pen.strokeStyle = palette[colour];
    // One path of lines that cross each other would be much slower to draw.
    for (const [{ from, to }] of alike) {
      pen.beginPath();
      pen.moveTo(from.x, from.y);
      pen.lineTo(to.x, to.y);
      pen.stroke();
    }
  }
  pen.globalAlpha = opacity;
}

/** Each line once, with the colour of one of its messages. */
const listLines = remembered((marks: readonly MessageMark[]) => {
  const colours = new Map<Curve, MessageMark['colour']>();
  for (const { route, colour } of prominentMarks(marks))
    for (const line of route ?? []) colours.set(line, colour);
  return [...colours];
});
