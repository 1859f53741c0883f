/**
 * A canvas pen that writes SVG, so that the page's scenes can draw themselves into a file. It supports only
 * what the scenes use: paths, rectangles, text, dashes, clips, patterns of small tiles, and transforms
 * without skew.
 */
import { type Path, pathRound } from 'd3';
import { escapeXml } from '../../../core/text/markup.ts';
import {
  DECIMALS,
  IDENTITY,
  type Matrix,
  meanScale,
  multiply,
  svgNumber,
  transformPoint,
} from './svg-matrix.ts';
import { drawnTile, type TilePattern } from './svg-pattern.ts';
import {
  type Attributes,
  alignAttributes,
  element,
  estimateWidth,
  fontAttributes,
  parseFont,
} from './svg-text.ts';

/** Measures text with the browser's fonts; null outside a browser. */
const RULER = typeof OffscreenCanvas === 'undefined' ? null : new OffscreenCanvas(1, 1).getContext('2d');
/** What a canvas starts with, until a scene sets its font. */
const INITIAL_FONT = '10px sans-serif';

type Paint = string | TilePattern;

/** `prefix` goes before the ids of clips and patterns, because ids must be unique in a document. */
export class SvgPen {
  fillStyle: Paint = '#000000';
  strokeStyle: Paint = '#000000';
  lineWidth = 1;
  lineCap = 'butt';
  lineJoin = 'miter';
  font = INITIAL_FONT;
  textAlign = 'start';
  textBaseline = 'alphabetic';
  globalAlpha = 1;
  private readonly prefix: string;
  private path = pathRound(DECIMALS);
  private readonly stack: object[] = [];
  private readonly defs: string[] = [];
  private readonly parts: string[] = [];
  private matrix: Matrix = IDENTITY;
  private dashes: readonly number[] = [];
  private clipId: string | null = null;

  constructor(prefix: string) {
    this.prefix = prefix;
  }

  /** The drawing as SVG elements. */
  markup(): string {
    const defs = this.defs.length === 0 ? '' : `<defs>${this.defs.join('')}</defs>`;
    return `${defs}${this.parts.join('\n')}`;
  }

  /** Saves styles, transform, dashes and clip. The copy shares the lists, so what is drawn stays. */
  save(): void {
    this.stack.push({ ...this });
  }

  /** As on a canvas, the current path stays. */
  restore(): void {
    Object.assign(this, this.stack.pop(), { path: this.path });
  }

  setTransform(...matrix: Matrix): void {
    this.matrix = matrix;
  }

  translate(x: number, y: number): void {
    this.matrix = multiply(this.matrix, [1, 0, 0, 1, x, y]);
  }

  scale(x: number, y: number): void {
    this.matrix = multiply(this.matrix, [x, 0, 0, y, 0, 0]);
  }

  rotate(angle: number): void {
    const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
    this.matrix = multiply(this.matrix, [cos, sin, -sin, cos, 0, 0]);
  }

  beginPath(): void {
    this.path = pathRound(DECIMALS);
  }

  moveTo(x: number, y: number): void {
    this.path.moveTo(...this.place(x, y));
  }

  lineTo(x: number, y: number): void {
    this.path.lineTo(...this.place(x, y));
  }

  quadraticCurveTo(cx: number, cy: number, x: number, y: number): void {
    this.path.quadraticCurveTo(...this.place(cx, cy), ...this.place(x, y));
  }

  bezierCurveTo(ax: number, ay: number, bx: number, by: number, x: number, y: number): void {
    this.path.bezierCurveTo(...this.place(ax, ay), ...this.place(bx, by), ...this.place(x, y));
  }

  arc(x: number, y: number, radius: number, from: number, to: number, back = false): void {
    const turn = angleOf(this.matrix);
    this.path.arc(...this.place(x, y), radius * meanScale(this.matrix), from + turn, to + turn, back);
  }

  rect(x: number, y: number, width: number, height: number, path: Path = this.path): void {
    path.moveTo(...this.place(x, y));
    path.lineTo(...this.place(x + width, y));
    path.lineTo(...this.place(x + width, y + height));
    path.lineTo(...this.place(x, y + height));
    path.closePath();
  }

  closePath(): void {
    this.path.closePath();
  }

  clip(): void {
    const id = this.newId();
    const inside = this.clipId === null ? {} : { 'clip-path': `url(#${this.clipId})` };
    this.defs.push(element('clipPath', { id, ...inside }, element('path', { d: `${this.path}` })));
    this.clipId = id;
  }

  fill(): void {
    this.put('path', { d: `${this.path}`, ...this.fillAttrs() });
  }

  stroke(): void {
    this.put('path', { d: `${this.path}`, fill: 'none', ...this.strokeAttrs() });
  }

  /** Strokes SVG path data, for which a canvas takes a `Path2D`. */
  strokePathData(d: string): void {
    const transform = `matrix(${this.matrix.map(svgNumber).join(' ')})`;
    const attributes = { ...this.strokeAttrs(), 'stroke-width': this.lineWidth };
    this.parts.push(element('path', { d, transform, fill: 'none', ...attributes }));
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    this.put('path', { d: this.box(x, y, width, height), ...this.fillAttrs() });
  }

  strokeRect(x: number, y: number, width: number, height: number): void {
    this.put('path', { d: this.box(x, y, width, height), fill: 'none', ...this.strokeAttrs() });
  }

  /** Does nothing: a figure starts on white. */
  clearRect(): void {}

  fillText(text: string, x: number, y: number): void {
    this.put('text', { ...this.textAttrs(x, y), ...this.fillAttrs() }, text);
  }

  strokeText(text: string, x: number, y: number): void {
    this.put('text', { ...this.textAttrs(x, y), fill: 'none', ...this.strokeAttrs() }, text);
  }

  /** Measures with the browser's font, as the scene's layout did; estimates without a browser. */
  measureText(text: string): { readonly width: number } {
    if (RULER === null) return { width: estimateWidth(text, parseFont(this.font).size) };
    RULER.font = this.font;
    return RULER.measureText(text);
  }

  setLineDash(dashes: readonly number[]): void {
    this.dashes = dashes;
  }

  createPattern(tile: HTMLCanvasElement): TilePattern | null {
    const id = this.newId();
    const pattern = drawnTile(id, tile);
    if (pattern !== null) this.defs.push(pattern.markup);
    return pattern;
  }

  private put(tag: string, attributes: Attributes, text?: string): void {
    if (attributes.d === '') return;
    const clip = this.clipId === null ? {} : { 'clip-path': `url(#${this.clipId})` };
    const opacity = this.globalAlpha === 1 ? {} : { opacity: this.globalAlpha };
    this.parts.push(element(tag, { ...attributes, ...clip, ...opacity }, escapeXml(text ?? '')));
  }

  private fillAttrs(): Attributes {
    return { fill: colour(this.fillStyle) };
  }

  private strokeAttrs(): Attributes {
    const { strokeStyle, lineWidth, lineCap, lineJoin, dashes } = this;
    const scale = meanScale(this.matrix);
    return {
      stroke: colour(strokeStyle),
      ...(lineWidth * scale !== 1 && { 'stroke-width': svgNumber(lineWidth * scale) }),
      ...(lineCap !== 'butt' && { 'stroke-linecap': lineCap }),
      ...(lineJoin !== 'miter' && { 'stroke-linejoin': lineJoin }),
      ...(dashes.length > 0 && {
        'stroke-dasharray': dashes.map((dash) => svgNumber(dash * scale)).join(' '),
      }),
    };
  }

  private textAttrs(x: number, y: number): Attributes {
    const [px, py] = this.place(x, y);
    const angle = (angleOf(this.matrix) * 180) / Math.PI;
    return {
      x: svgNumber(px),
      y: svgNumber(py),
      ...fontAttributes(this.font, meanScale(this.matrix)),
      ...alignAttributes(this.textAlign, this.textBaseline),
      ...(angle !== 0 && {
        transform: `rotate(${svgNumber(angle)} ${svgNumber(px)} ${svgNumber(py)})`,
      }),
    };
  }

  private box(...box: readonly [x: number, y: number, width: number, height: number]): string {
    const path = pathRound(DECIMALS);
    this.rect(...box, path);
    return path.toString();
  }

  private place(x: number, y: number): [number, number] {
    return transformPoint(this.matrix, x, y);
  }

  private newId(): string {
    return `${this.prefix}${this.defs.length}`;
  }
}

function angleOf([a, b]: Matrix): number {
  return Math.atan2(b, a);
}

function colour(paint: Paint): string {
  return typeof paint === 'string' ? paint : `url(#${paint.id})`;
}
