/**
 * Draws the matrix of links: the newest message of each link, and the replicas on the diagonal. A cut link is
 * hatched, a link with its own delay has a bar on the left, and one that loses messages has a bar below.
 */

import type { MessageStyle, MessageSummary, Shape } from '../../../core/kernel/present.ts';
import { replicaInitial } from '../../../core/text/initials.ts';
import type { Flight, Frame } from '../../../session/frames/frame.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { valueColour } from '../../format/value-colours.ts';
import { createLetterLookup, letterOfMessage } from '../../format/values.ts';
import type { Highlight } from '../../store/state/tools.ts';
import { type Palette, SANS, type ValueColour } from '../../theme/tokens.ts';
import { traceShape } from '../../widgets/canvas/shapes.ts';
import { type Brush, type Pen, type Sized, writeMarks } from '../../widgets/canvas/sprites.ts';
import { listLitLinks } from '../links/highlight.ts';

/** Room for the replicas' numbers, px. */
export const MARGIN = 28;
/** How far a highlight reaches beyond a cell, so that a message does not hide it, px. */
const LIT_MARGIN = 3;

interface MatrixDrawing {
  readonly frame: Frame;
  readonly info: RunInfo;
  readonly newest: NewestByLink;
  /** The selected replica, or the id of the selected message. */
  readonly chosen: number | string | null;
  readonly highlight?: Highlight | null;
  readonly palette: Palette;
  /** Side of the square, px. */
  readonly side: number;
}

/** The message that was sent last on each link, by {@link linkNumber}. */
export type NewestByLink = ReadonlyMap<number, Flight>;

export function linkNumber(from: number, to: number): number {
  return from * 1_024 + to;
}

export function newestByLink(frame: Frame): NewestByLink {
  const newest = new Map<number, Flight>();
  for (const flight of frame.inFlight) {
    if (typeof flight.from !== 'number' || typeof flight.to !== 'number') continue;
    const link = linkNumber(flight.from, flight.to);
    const known = newest.get(link);
    if (known === undefined || flight.sentAt >= known.sentAt) newest.set(link, flight);
  }
  return newest;
}

/**
 * The link of a cell: the row is the sender, the column the receiver. A number in the margin stands for the
 * replica's own cell. Null outside.
 */
export function cellAt(
  x: number,
  y: number,
  side: number,
  replicas: number,
): { readonly from: number; readonly to: number } | null {
  const cell = (side - MARGIN) / replicas;
  const [column, row] = [Math.floor((x - MARGIN) / cell), Math.floor((y - MARGIN) / cell)];
  const inside = (index: number) => index >= 0 && index < replicas;
  if (inside(column) && inside(row)) return { from: row, to: column };
  if (x < MARGIN && inside(row)) return { from: row, to: row };
  return y < MARGIN && inside(column) ? { from: column, to: column } : null;
}

export function drawMatrix(pen: Pen, drawing: MatrixDrawing): void {
  const { info, side } = drawing;
  const cell = (side - MARGIN) / info.replicas;
  pen.clearRect(0, 0, side, side);
  // Written pixels replace what is below them, so the messages come first.
  drawMessages(pen, drawing, cell);
  pen.strokeStyle = drawing.palette.hair;
  pen.lineWidth = 1;
  pen.strokeRect(MARGIN - 1.5, MARGIN - 1.5, side - MARGIN + 1, side - MARGIN + 1);
  drawSeats(pen, drawing, cell);
  drawLinks(pen, drawing, cell);
  drawChosen(pen, drawing, cell);
  drawHighlight(pen, drawing, cell);
}

/** Lights the cells of links, and the row of each replica. A client has no cell, so its replica's is lit. */
function drawHighlight(pen: Pen, { highlight, frame, palette, side }: MatrixDrawing, cell: number): void {
  if (!highlight) return;
  const corner = (index: number): number => MARGIN + index * cell - LIT_MARGIN;
  const size = cell + 2 * LIT_MARGIN;
  pen.globalCompositeOperation = 'destination-over';
  pen.fillStyle = palette.pointed;
  for (const [from, to] of listLitLinks(highlight, frame)) {
    const row = typeof from === 'number' ? from : Number(to);
    const column = typeof to === 'number' ? to : row;
    pen.fillRect(corner(column), corner(row), size, size);
  }
  for (const replica of highlight.replicas) pen.fillRect(0, corner(replica), side, size);
  pen.globalCompositeOperation = 'source-over';
}

function drawLinks(pen: Pen, { frame, palette }: MatrixDrawing, cell: number): void {
  const corner = (index: number) => MARGIN + index * cell;
  pen.strokeStyle = palette.line;
  pen.lineWidth = 1;
  pen.beginPath();
  for (const [from, to] of frame.cuts) {
    if (typeof from !== 'number' || typeof to !== 'number') continue;
    pen.moveTo(corner(to) + cell * 0.1, corner(from) + cell * 0.9);
    pen.lineTo(corner(to) + cell * 0.9, corner(from) + cell * 0.1);
  }
  pen.stroke();
  pen.fillStyle = palette.ink;
  const bar = Math.max(1, Math.round(cell / 8));
  for (const { from, to, delay, lossRate } of frame.links) {
    if (typeof from !== 'number' || typeof to !== 'number') continue;
    const [x, y] = [corner(to), corner(from)];
    if (delay !== null) pen.fillRect(x, y, bar, cell - 1);
    if (lossRate !== null && lossRate > 0) pen.fillRect(x, y + cell - 1 - bar, cell - 1, bar);
  }
}

interface Cell extends Sized {
  readonly shape: Shape;
  readonly colour: ValueColour;
}

/** Writes pixels, because thousands of paths or of copied pictures take longer than an animation frame. */
function drawMessages(pen: Pen, { frame, info, newest, palette }: MatrixDrawing, cell: number): void {
  const styles = new Map<string, MessageStyle>(info.protocol.messages.map((style) => [style.type, style]));
  const middle = (index: number) => MARGIN + (index + 0.5) * cell;
  const letters = createLetterLookup(frame);
  // The copies of a broadcast share their summary.
  const looks = new Map<MessageSummary, Pick<Cell, 'shape' | 'colour'> & { readonly cells: Cell[] }>();
  const byLook = new Map<string, Cell[]>();
  const lookOf = (summary: MessageSummary) => {
    const shape = styles.get(summary.type)?.shape ?? 'disc';
    const colour = valueColour(frame, letterOfMessage(frame, letters, summary));
    const look = { shape, colour, cells: byLook.get(`${shape} ${colour}`) ?? [] };
    byLook.set(`${shape} ${colour}`, look.cells);
    looks.set(summary, look);
    return look;
  };
  for (const { from, to, summary } of newest.values()) {
    const { shape, colour, cells } = looks.get(summary) ?? lookOf(summary);
    cells.push({
      x: middle(Number(to)),
      y: middle(Number(from)),
      size: cell * 0.8,
      double: false,
      shape,
      colour,
    });
  }
  const batches = [...byLook].map(([look, members]) => ({ key: `cell ${look} ${cell}`, members }));
  // The pen of an exported figure has no pixels.
  if (batches.length > 0 && 'putImageData' in pen) writeMarks(pen, batches, palette, drawCell);
  else for (const plain of [...byLook.values()].flat()) drawCell(pen, plain, palette);
}

function drawCell(pen: Brush, { shape, colour, x, y, size }: Cell, palette: Palette): void {
  pen.fillStyle = palette[colour];
  pen.beginPath();
  traceShape(pen, shape, x, y, size);
  pen.fill();
}

function drawSeats(pen: Pen, { frame, chosen, palette, side }: MatrixDrawing, cell: number): void {
  pen.font = `12px ${SANS}`;
  pen.textBaseline = 'middle';
  // Leaves out numbers that would overlap: each needs room for up to three digits.
  const every = Math.ceil(30 / cell);
  const isNumbered = (id: number) =>
    id === chosen || (id % every === 0 && !(typeof chosen === 'number' && Math.abs(id - chosen) < every));
  for (const { id, status, glyph } of frame.replicas) {
    const start = MARGIN + id * cell;
    if (id === chosen) {
      pen.strokeStyle = palette.ink;
      pen.lineWidth = 1;
      pen.strokeRect(MARGIN, start - 0.5, side - MARGIN, cell + 1);
      pen.strokeRect(start - 0.5, MARGIN, cell + 1, side - MARGIN);
    }
    pen.fillStyle = glyph?.leaders.includes(id) ? palette.ink : palette.line;
    if (status === 'up') pen.fillRect(start, start, cell - 1, cell - 1);
    else {
      pen.strokeStyle = palette.ink;
      pen.lineWidth = 1;
      pen.strokeRect(start + 0.5, start + 0.5, cell - 2, cell - 2);
    }
    pen.fillStyle = id === chosen ? palette.ink : palette.muted;
    const initial = replicaInitial(id, frame.names);
    pen.textAlign = 'right';
    if (isNumbered(id)) pen.fillText(initial, MARGIN - 6, Math.min(start + cell / 2, side - 7));
    pen.textAlign = 'center';
    const x = Math.min(start + cell / 2, side - 4 * initial.length);
    if (isNumbered(id)) pen.fillText(initial, x, MARGIN / 2);
  }
}

/** A frame around the selected message's cell. */
function drawChosen(pen: Pen, { newest, chosen, palette }: MatrixDrawing, cell: number): void {
  if (typeof chosen !== 'string') return;
  const flight = [...newest.values()].find(({ id }) => id === chosen);
  if (flight === undefined) return;
  pen.strokeStyle = palette.ink;
  pen.lineWidth = 2;
  const [x, y] = [MARGIN + Number(flight.to) * cell, MARGIN + Number(flight.from) * cell];
  pen.strokeRect(x - 1, y - 1, cell + 2, cell + 2);
}
