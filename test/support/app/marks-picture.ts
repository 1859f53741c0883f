/**
 * Draws the picture of all marks for docs/reference/legend.md, with the code that draws the stage: each
 * message type of each protocol, and the additions to a mark.
 */

import { SvgPen } from '../../../src/app/parts/export/svg-pen.ts';
import { element, FONT } from '../../../src/app/parts/export/svg-text.ts';
import { drawMarks } from '../../../src/app/stage/messages/draw-marks.ts';
import { drawFates, type FateMark } from '../../../src/app/stage/messages/fates.ts';
import type { MessageMark } from '../../../src/app/stage/messages/mark.ts';
import type { MessageScene } from '../../../src/app/stage/messages/scene.ts';
import type { WordPlaces } from '../../../src/app/stage/messages/word-places.ts';
import { PALETTES } from '../../../src/app/theme/tokens.ts';
import type { Manifest } from '../../../src/core/kernel/protocol.ts';

const palette = PALETTES.light;
const WIDTH = 880;
const CELL = { width: 125, height: 62, perRow: 7 } as const;
const TITLE = 30;
/** Marks are drawn larger than on the stage. */
const ZOOM = 1.6;

interface Cell {
  readonly words: string;
  readonly mark: Partial<MessageMark> | FateMark['kind'];
}

const PLAIN: MessageMark = {
  ...{ id: '', x: 0, y: 0, size: 14, shape: 'triangle', colour: 'neutral', quiet: false, text: '' },
  ...{ hollow: false, double: false, pips: 0, letter: null, side: 1, isDot: false, count: 1, usual: false },
  ...{ next: false, selected: false, held: false, altered: false, duplicate: false, resend: false },
  ...{ dx: 0, dy: 0, tail: 0, name: null, way: 0 },
};

const PROPOSAL = { shape: 'square' } as const;

const ADDED: readonly Cell[] = [
  { words: 'the first value', mark: { ...PROPOSAL, size: 20, letter: 'A', colour: 'valueA' } },
  { words: 'its rival', mark: { ...PROPOSAL, size: 20, letter: 'B', colour: 'valueB' } },
  { words: 'a third value', mark: { ...PROPOSAL, size: 20, letter: 'C', colour: 'valueC' } },
  { words: 'says “nothing”', mark: { ...PROPOSAL, hollow: true } },
  { words: 'carries A', mark: { shape: 'diamond', chips: [{ letter: 'A', colour: 'valueA' }] } },
  { words: '2 certificates', mark: { shape: 'diamond', pips: 2 } },
  { words: 'goes to the right', mark: { dx: 1, tail: 26 } },
  { words: 'sent again', mark: { size: 7, quiet: true } },
  { words: 'arrives next', mark: { next: true } },
  { words: 'selected', mark: { selected: true } },
  { words: 'held back', mark: { held: true } },
  { words: 'altered', mark: { altered: true } },
  { words: 'refused', mark: 'refused' },
  { words: 'lost', mark: 'dropped' },
];

/** Returns an SVG file. */
export function marksPicture(protocols: readonly Manifest[]): string {
  const pen = new SvgPen('m');
  let top = 0;
  const section = (title: string, cells: readonly Cell[]): void => {
    write(pen, title, 14, top + 20, 600);
    for (const [index, cell] of cells.entries()) {
      const x = (index % CELL.perRow) * CELL.width;
      drawCell(pen, cell, x, top + TITLE + Math.floor(index / CELL.perRow) * CELL.height);
    }
    top += TITLE + Math.ceil(cells.length / CELL.perRow) * CELL.height;
  };
  for (const { title, messages } of protocols) section(title, messages.map(cellOf));
  section('Added to a mark', ADDED);
  const box = { width: WIDTH, height: top + 8 };
  const ground = element('rect', { ...box, fill: palette.surface });
  const picture = { xmlns: 'http://www.w3.org/2000/svg', viewBox: `0 0 ${box.width} ${box.height}`, ...box };
  return `${element('svg', { ...picture, 'font-family': FONT }, `\n${ground}\n${pen.markup()}\n`)}\n`;
}

function cellOf({ type, shape, double, hollow, small }: Manifest['messages'][number]): Cell {
  const look = { shape, double: double === true, hollow: hollow === true };
  return { words: type, mark: small === true ? { ...look, size: 7, quiet: true } : look };
}

function drawCell(pen: SvgPen, { words, mark }: Cell, x: number, y: number): void {
  pen.save();
  pen.translate(x + CELL.width / 2, y + 22);
  pen.scale(ZOOM, ZOOM);
  // The export of figures uses the same pen. It implements everything of a canvas that scenes use.
  const canvas = pen as unknown as CanvasRenderingContext2D;
  if (typeof mark !== 'string') drawMarks(canvas, [{ ...PLAIN, ...mark }], palette, wordless);
  else {
    const fate = {
      kind: mark,
      x: 0,
      y: 0,
      moving: null,
      fate: { fate: mark, why: null, summary: {} },
    } as unknown as FateMark;
    drawFates(canvas, [fate], { layout: { width: WIDTH } } as unknown as MessageScene, palette, wordless);
  }
  pen.restore();
  write(pen, words, x + CELL.width / 2, y + 54, 400);
}

function write(pen: SvgPen, words: string, x: number, y: number, weight: number): void {
  const isTitle = weight === 600;
  pen.font = isTitle ? '600 13px sans-serif' : words.length > 16 ? '9px sans-serif' : '11px sans-serif';
  pen.textAlign = isTitle ? 'start' : 'center';
  pen.fillStyle = palette.ink;
  pen.fillText(words, x, y);
}

/** This picture has its words below the marks. */
const wordless = { avoid: () => undefined, draw: () => false } as unknown as WordPlaces;
