/**
 * Draws marks with one path per kind, larger groups as copies of one small picture, and still larger ones as
 * pixels. Letters, counts, names and bars come after all shapes.
 */

import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import { type Palette, SANS, textOn } from '../../theme/tokens.ts';
import { traceShape } from '../../widgets/canvas/shapes.ts';
import type { Brush, Pen, SpriteBatch } from '../../widgets/canvas/sprites.ts';
import { drawArrows, drawRoutes } from './arrows.ts';
import { CHIP, chipReach, chipWidth, FAINT, type MessageMark, prominentMarks } from './mark.ts';
import type { WordPlaces } from './word-places.ts';

const OUTLINE = 1.25;
/** The clear space around a shape, px. A certificate's second outline lies outside it. */
const GAP = 2.5;
const TEETH = 10;
/** Marks of one kind from which copies of a picture replace paths, and from which pixels replace copies. */
const CROWD = 48;
const MASS = 500;
/** The most marks that are tried for the names of their types. */
const NAME_TRIES = 60;
const MAX_TOTALS = 3;
/** The shape before a total, px. */
const KEY_SIZE = 9;

/** The pen of an exported figure cannot copy pictures, so every mark there is a path. */
export function drawMarks(
  pen: Pen,
  marks: readonly MessageMark[],
  palette: Palette,
  places: WordPlaces,
  /** Called between shapes and words: whatever it draws gets its room before the words. */
  between: () => void = () => {},
): void {
  const { batches, special } = sortMarks(marks);
  const crowds = batches.some(({ members }) => members.length >= CROWD) ? crowdTools() : null;
  const masses =
    crowds !== null && 'putImageData' in pen ? batches.filter(({ members }) => members.length >= MASS) : [];
  // Written pixels replace what is below them, so they come first.
  if (masses.length > 0) crowds?.writeMarks(pen, masses, palette, drawOne);
  drawRoutes(pen, marks, palette);
  drawArrows(pen, marks, palette);
  // A stack has a second shape behind it.
  for (const mark of special)
    if (mark.count > 1 && !mark.isDot && !mark.quiet)
      drawOne(pen, { ...mark, x: mark.x + 3, y: mark.y - 3 }, palette);
  for (const batch of batches) {
    if (masses.includes(batch)) continue;
    if (crowds === null || batch.members.length < CROWD || !('drawImage' in pen))
      drawBatch(pen, batch.members, palette);
    else crowds.copyMarks(pen, batch, palette, drawOne);
  }
  for (const mark of special) drawExtras(pen, mark, palette);
  places.avoid(marks);
  between();
  const counted = drawTotals(pen, marks, palette, places);
  const unnamed = prominentMarks(marks).filter(({ name }) => name !== null && !counted.has(name));
  const named = drawNames(pen, unnamed, palette, places);
  for (const mark of special) if (!named.has(mark)) drawNotes(pen, mark, palette, places, null);
}

type CrowdTools = typeof import('../../widgets/canvas/sprites.ts');

let tools: CrowdTools | 'asked' | null = null;

/** Loads the fast drawing code on demand. Until then large groups are drawn as paths. */
function crowdTools(): CrowdTools | null {
  if (tools === null) {
    tools = 'asked';
    import('../../widgets/canvas/sprites.ts').then(
      (module) => {
        tools = module;
      },
      () => {},
    );
  }
  return tools === 'asked' ? null : tools;
}

/**
 * Dots leave no room for words between them, so their totals stand beside the ring, each after its shape.
 * @returns the names of the kinds that have a total there
 */
function drawTotals(
  pen: Pen,
  marks: readonly MessageMark[],
  palette: Palette,
  places: WordPlaces,
): ReadonlySet<string | null> {
  const counted = new Set<string | null>();
  const dots = prominentMarks(marks).filter(({ isDot, name }) => isDot && name !== null);
  const kinds = [...groupBy(dots, ({ total }) => total)].sort(([, a], [, b]) => b.length - a.length);
  for (const [total, alike] of kinds.slice(0, MAX_TOTALS)) {
    const key = total === null ? null : places.inCorner(pen, total, palette);
    if (key === null) continue;
    const [first] = alike;
    const colour = alike.every((mark) => mark.colour === first.colour) ? first.colour : 'neutral';
    drawOne(pen, { ...first, ...key, colour, size: KEY_SIZE }, palette);
    for (const { name } of alike) counted.add(name);
  }
  return counted;
}

/**
 * Draws each type's name once. The name stays beside its last mark while it has room there; otherwise it
 * moves to the first mark with room, those with the longest links first.
 * @returns the marks that have a name beside them
 */
function drawNames(
  pen: Pen,
  marks: readonly MessageMark[],
  palette: Palette,
  places: WordPlaces,
): ReadonlySet<MessageMark> {
  const said = new Set<MessageMark>();
  const candidates = marks.slice(0, NAME_TRIES);
  const before = (mark: MessageMark) => (lastNamed.get(mark.name ?? '') === mark.id ? 1 : 0);
  candidates.sort((a, b) => before(b) - before(a) || b.way - a.way);
  for (const name of new Set(candidates.map((mark) => mark.name as string))) {
    const found = candidates.find(
      (mark) =>
        mark.name === name &&
        [mark.count === 1 && mark.total, name, mark.shortName].some(
          (form) => form && drawNotes(pen, mark, palette, places, form),
        ),
    );
    if (found === undefined) continue;
    said.add(found);
    lastNamed.set(name, found.id);
  }
  return said;
}

/** For each type, the message that last had the name beside it. */
const lastNamed = new Map<string, string>();

function drawOne(pen: Brush, mark: MessageMark, palette: Palette): void {
  drawBatch(pen, [mark], palette);
}

interface MarkGroups {
  readonly batches: readonly SpriteBatch<MessageMark>[];
  readonly special: readonly MessageMark[];
}

/** Cached by array, because a cast keeps the same marks while they move. */
const sortMarks = remembered((marks: readonly MessageMark[]): MarkGroups => {
  const kinds = groupBy(marks, (mark) => {
    const { shape, colour, hollow, double, quiet, size, isDot } = mark;
    return `${shape}${colour}${hollow}${double}${quiet}${size}${isDot}`;
  });
  return {
    batches: [...kinds].map(([key, members]) => ({ key, members })),
    special: marks.filter(isSpecial),
  };
});

function isSpecial(mark: MessageMark): boolean {
  const says = mark.pips > 0 || mark.letter !== null || mark.chips !== undefined || mark.count > 1;
  return says || mark.selected || mark.next || mark.held || mark.altered || mark.duplicate;
}

function drawBatch(pen: Brush, batch: readonly MessageMark[], palette: Palette): void {
  const [first] = batch;
  if (first === undefined) return;
  pen.beginPath();
  for (const mark of batch) traceShape(pen, mark.shape, mark.x, mark.y, mark.size);
  const colour = palette[first.colour];
  const outline = (width: number, style: string): void => {
    pen.lineWidth = width;
    pen.strokeStyle = style;
    pen.stroke();
  };
  pen.lineJoin = 'round';
  // A wide line under a narrower one of the background gives a second outline around any shape.
  if (first.double) outline(2 * (GAP + OUTLINE), colour);
  if (!first.quiet && !first.isDot) outline(2 * GAP, palette.surface);
  pen.fillStyle = first.hollow ? palette.surface : colour;
  const opacity = pen.globalAlpha;
  if (first.quiet) pen.globalAlpha = opacity * FAINT;
  pen.fill();
  outline(first.quiet || first.isDot ? 1 : 2, colour);
  pen.globalAlpha = opacity;
}

/**
 * The certificates that a message carries, as small shapes: a dot for each certificate, or a square for
 * each proposal if the message is itself a certificate. More than three end in a plus.
 */
function pips(pen: Pen, mark: MessageMark): void {
  const x = mark.x + mark.size / 2 + 4;
  const top = mark.y - mark.size / 2 + 2;
  pen.beginPath();
  for (let pip = 0; pip < Math.min(MAX_PIPS, mark.pips); pip += 1)
    traceShape(pen, mark.double ? 'square' : 'disc', x, top + pip * 6, 4);
  pen.fill();
  if (mark.pips <= MAX_PIPS) return;
  pen.fillRect(x - 2.5, top + MAX_PIPS * 6 - 0.5, 5, 1.25);
  pen.fillRect(x - 0.5, top + MAX_PIPS * 6 - 2.5, 1.25, 5);
}

const MAX_PIPS = 3;

function drawExtras(pen: Pen, mark: MessageMark, palette: Palette): void {
  const half = mark.size / 2;
  pen.fillStyle = palette.ink;
  if (mark.pips > 0) pips(pen, mark);
  if (mark.letter !== null) letter(pen, mark, palette);
  if (mark.held) bars(pen, mark, palette);
  if (mark.altered) zigzag(pen, mark, palette);
  drawChips(pen, mark, palette);
  pen.lineWidth = 2;
  if (mark.selected) {
    pen.strokeStyle = palette.ink;
    pen.beginPath();
    pen.arc(mark.x, mark.y, half + 6, 0, 2 * Math.PI);
    pen.stroke();
  }
  if (!mark.next) return;
  pen.lineWidth = 1;
  pen.strokeStyle = palette.ink;
  // The box also encloses the pips and the second outline.
  const reach = half + (mark.double || mark.pips > 0 ? 8 : 4);
  pen.strokeRect(mark.x - reach, mark.y - reach, 2 * reach, 2 * reach);
}

/** The chips stand in a row on top of the shape, or below it if they would cover its arrow. */
function drawChips(pen: Pen, mark: MessageMark, palette: Palette): void {
  const { chips } = mark;
  if (chips === undefined) return;
  const widths = chips.map(chipWidth);
  const y = mark.y + (mark.dy < -0.5 ? 1 : -1) * (mark.size / 2 + chipReach(mark) - CHIP / 2);
  let left = mark.x - widths.reduce((sum, width) => sum + width, 0) / 2;
  pen.font = `600 12px ${SANS}`;
  pen.textAlign = 'center';
  for (const [index, chip] of chips.entries()) {
    const width = widths[index] ?? CHIP;
    pen.beginPath();
    pen.rect(left, y - CHIP / 2, width, CHIP);
    pen.fillStyle = palette[chip.colour];
    pen.fill();
    pen.lineWidth = 1;
    pen.strokeStyle = palette.surface;
    pen.stroke();
    pen.fillStyle = palette[textOn(chip.colour)];
    pen.fillText(chip.letter, left + width / 2, y + 4.3);
    left += width;
  }
  pen.textAlign = 'start';
}

function zigzag(pen: Pen, { x, y, size }: MessageMark, palette: Palette): void {
  const [inner, outer] = [size / 2 + 3, size / 2 + 7];
  pen.beginPath();
  for (let tooth = 0; tooth <= 2 * TEETH; tooth += 1) {
    const angle = (tooth * Math.PI) / TEETH;
    const reach = tooth % 2 === 0 ? outer : inner;
    const [px, py] = [x + reach * Math.sin(angle), y - reach * Math.cos(angle)];
    if (tooth === 0) pen.moveTo(px, py);
    else pen.lineTo(px, py);
  }
  pen.lineWidth = OUTLINE;
  pen.strokeStyle = palette.ink;
  pen.stroke();
}

/** Writes type, count and "again" beside a mark. Returns false if nothing was written. */
function drawNotes(
  pen: Pen,
  mark: MessageMark,
  palette: Palette,
  places: WordPlaces,
  name: string | null,
): boolean {
  // A count that other marks have too is written once, beside the name.
  const isCounted = mark.count > 1 && (name !== null || !(mark.usual || mark.quiet));
  const notes = [name ?? '', isCounted ? `×${mark.count}` : '', mark.resend && name !== null ? 'again' : ''];
  const text = notes.filter((note) => note !== '').join(' ');
  if (text === '') return false;
  const roomFor = (ahead: number): number =>
    mark.size / 2 + Math.max(extraRoom(mark), chipReach(mark) + 2, 13 * Math.abs(ahead));
  const [room, roomY] = [roomFor(mark.dx), roomFor(mark.dy)];
  const { side } = mark;
  const need = name === null ? 'must' : 'may';
  return places.draw(pen, text, mark, palette, { side, room, roomY, need, isQuiet: mark.quiet });
}

/** Space for what surrounds the mark: the box of the next message, bars, pips, a second outline. */
function extraRoom({ next, selected, altered, held, pips: carried, double }: MessageMark): number {
  if (held) return 10;
  if (next && (double || carried > 0)) return 12;
  if (next || selected || altered) return 8;
  return carried > 0 ? 8 : double ? 7 : 4;
}

function bars(pen: Pen, mark: MessageMark, palette: Palette): void {
  const x = mark.x + mark.side * (mark.size / 2 + 4) - 2;
  pen.fillStyle = palette.surface;
  pen.fillRect(x - 2, mark.y - 7, 9, 14);
  pen.fillStyle = palette.ink;
  pen.fillRect(x, mark.y - 5, 2, 10);
  pen.fillRect(x + 4, mark.y - 5, 2, 10);
}

/** The letter of a value. A bar is too low for it, and gets a disc. */
function letter(pen: Pen, mark: MessageMark, palette: Palette): void {
  const text = mark.letter ?? '';
  // The letter sits lower in a triangle, where there is more width.
  const y = mark.y + (mark.shape === 'triangle' ? 0.15 * mark.size : 0);
  if (!mark.hollow && mark.shape === 'bar') {
    pen.beginPath();
    pen.arc(mark.x, y, 7.5, 0, 2 * Math.PI);
    pen.fillStyle = palette[mark.colour];
    pen.fill();
  }
  pen.font = `600 12px ${SANS}`;
  pen.textAlign = 'center';
  pen.fillStyle = palette[mark.hollow ? 'ink' : textOn(mark.colour)];
  // A letter stays readable on a mark that is out of focus.
  const opacity = pen.globalAlpha;
  if (opacity < 1) pen.fillStyle = palette.muted;
  pen.globalAlpha = 1;
  pen.fillText(text, mark.x, y + 4.3);
  pen.globalAlpha = opacity;
  pen.textAlign = 'start';
}
