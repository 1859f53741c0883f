/** Elements and text of an SVG file, and a canvas's font and alignment as SVG attributes. */
import { escapeXml } from '../../../core/text/markup.ts';
import { SANS } from '../../theme/tokens.ts';

/** The page's fonts. The file does not embed them, so each reader sees their own. */
export const FONT = SANS;

export type Attributes = Readonly<Record<string, string | number>>;

/** `inside` is markup; text must go through {@link escapeXml} first. */
export function element(tag: string, attributes: Attributes, inside = ''): string {
  const words = Object.entries(attributes).map(([name, value]) => ` ${name}="${escapeXml(String(value))}"`);
  return `<${tag}${words.join('')}${inside === '' ? '/>' : `>${inside}</${tag}>`}`;
}

/** Reads a canvas font such as `600 12px Inter, sans-serif`. */
export function parseFont(font: string): {
  readonly size: number;
  readonly weight: string;
  readonly family: string;
} {
  const found = /^(?:(\d{3}|bold)\s+)?([\d.]+)px(?:\/[\d.]+(?:px)?)?\s+(.+)$/.exec(font.trim());
  const [, weight = '400', size = '10', family = 'sans-serif'] = found ?? [];
  return { size: Number(size), weight: weight === 'bold' ? '700' : weight, family };
}

export function fontAttributes(font: string, scale: number): Attributes {
  const { size, weight, family } = parseFont(font);
  const pixels = Math.round(size * scale * 100) / 100;
  return { 'font-family': family, 'font-size': pixels, ...(weight !== '400' && { 'font-weight': weight }) };
}

export function alignAttributes(align: string, baseline: string): Attributes {
  const [anchor, dominant] = [ANCHORS[align], BASELINES[baseline]];
  return {
    ...(anchor !== undefined && { 'text-anchor': anchor }),
    ...(dominant !== undefined && { 'dominant-baseline': dominant }),
  };
}

const ANCHORS: Readonly<Record<string, string | undefined>> = { center: 'middle', right: 'end', end: 'end' };
const BASELINES: Readonly<Record<string, string | undefined>> = {
  middle: 'central',
  top: 'text-before-edge',
  hanging: 'hanging',
  bottom: 'text-after-edge',
};

/** Estimates the width: letters of a system font are on average a little over half as wide as high. */
export function estimateWidth(text: string, size: number): number {
  return text.length * size * 0.54;
}

/** Breaks text between words into lines of about `width`. */
export function wrapText(text: string, size: number, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && estimateWidth(`${last} ${word}`, size) <= width)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}
