/**
 * Draws large groups of equal marks: one mark is drawn as a small picture and then copied, or written pixel
 * by pixel. One path for all would be slower, because the time to fill a path grows faster than its number of
 * corners (measured: 200 ms for 5,000 marks).
 */
import type { Palette } from '../../theme/tokens.ts';
import type { Point } from '../geometry/curve.ts';
import { createPixels, PixelBuffer, type Pixels } from './blit.ts';

export type Pen = CanvasRenderingContext2D;
/** A canvas context on the page or off it. */
export type Brush = Pen | OffscreenCanvasRenderingContext2D;

/** A mark on the stage or a cell of the matrix. */
export interface Sized extends Point {
  readonly size: number;
  readonly double: boolean;
}

export type DrawOne<M extends Sized> = (pen: Brush, mark: M, palette: Palette) => void;

/** Marks that look the same; `key` identifies the look. */
export interface SpriteBatch<M extends Sized> {
  readonly key: string;
  readonly members: readonly M[];
}

interface Sprite {
  readonly picture: ImageBitmap;
  readonly pixels: Pixels;
  /** Half of the picture's side in device pixels. */
  readonly half: number;
}

/** Room for a mark's outline, and for a second one. Kept small, because these pixels are copied too. */
const MARGIN = 3;
const DOUBLE_MARGIN = 8;
const sprites = new WeakMap<Palette, Map<string, Sprite>>();

export function copyMarks<M extends Sized>(
  pen: Pen,
  batch: SpriteBatch<M>,
  palette: Palette,
  drawOne: DrawOne<M>,
): void {
  const scale = pen.getTransform().a;
  const sprite = getSprite(batch, scale, palette, drawOne);
  if (sprite !== null) copy(pen, batch.members, scale, sprite);
}

/** Overwrites the pixels around the marks too, so it must be called before anything else is drawn. */
export function writeMarks<M extends Sized>(
  pen: Pen,
  batches: readonly SpriteBatch<M>[],
  palette: Palette,
  drawOne: DrawOne<M>,
): void {
  const scale = pen.getTransform().a;
  const sheet = getPixelBuffer(pen.canvas);
  const edgeDraws: (() => void)[] = [];
  sheet.clear();
  for (const batch of batches) {
    const sprite = getSprite(batch, scale, palette, drawOne);
    if (sprite === null) continue;
    const outside = sheet.write(batch.members, scale, sprite.pixels);
    if (outside.length > 0) edgeDraws.push(() => copy(pen, outside, scale, sprite));
  }
  sheet.put(pen);
  for (const draw of edgeDraws) draw();
}

function copy(pen: Pen, marks: readonly Point[], scale: number, { picture, half }: Sprite): void {
  pen.save();
  pen.setTransform(1, 0, 0, 1, 0, 0);
  pen.imageSmoothingEnabled = false;
  // Whole pixels, because a picture between pixels would be blurred.
  for (const { x, y } of marks)
    pen.drawImage(picture, Math.round(x * scale) - half, Math.round(y * scale) - half);
  pen.restore();
}

/** One sheet per canvas, of the canvas's size. */
const sheets = new WeakMap<HTMLCanvasElement, PixelBuffer>();

function getPixelBuffer(canvas: HTMLCanvasElement): PixelBuffer {
  const known = sheets.get(canvas);
  if (known?.width === canvas.width && known.height === canvas.height) return known;
  const made = new PixelBuffer(canvas.width, canvas.height);
  sheets.set(canvas, made);
  return made;
}

function getSprite<M extends Sized>(
  { key, members }: SpriteBatch<M>,
  scale: number,
  palette: Palette,
  drawOne: DrawOne<M>,
): Sprite | null {
  const [mark] = members;
  if (mark === undefined) return null;
  const known = sprites.get(palette) ?? new Map<string, Sprite>();
  sprites.set(palette, known);
  const name = `${key}/${scale}`;
  const found = known.get(name);
  if (found !== undefined) return found;
  const half = Math.ceil((mark.size / 2 + (mark.double ? DOUBLE_MARGIN : MARGIN)) * scale);
  const sheet = new OffscreenCanvas(2 * half, 2 * half);
  const brush = sheet.getContext('2d');
  if (brush === null) return null;
  brush.setTransform(scale, 0, 0, scale, half, half);
  drawOne(brush, { ...mark, x: 0, y: 0 }, palette);
  const { data } = brush.getImageData(0, 0, 2 * half, 2 * half);
  const sprite = { picture: sheet.transferToImageBitmap(), pixels: createPixels(data, half), half };
  known.set(name, sprite);
  return sprite;
}
