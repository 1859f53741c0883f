/**
 * Fits words into a box. Each thing to say comes in several forms, and the longest that has room is taken.
 */

import { canBreakAt } from '../../../core/text/display-names.ts';
import { asDisplayed, withShortNames } from '../../widgets/measured-names.ts';
import { addedWidth } from '../../widgets/text-spacing.ts';

export interface LabelLine {
  /** From the longest to the shortest. A line break in a form takes a second row. */
  readonly forms: readonly string[];
  readonly tone: 'strong' | 'plain' | 'muted' | 'broken';
  /** A sign before the words. */
  readonly sign?: 'lock' | 'timer' | 'client' | 'broken';
  /** True for a user's words, which take no display names. */
  readonly isTyped?: boolean;
}

export interface LabelRow extends Omit<LabelLine, 'forms'> {
  readonly text: string;
  /** With the sign. */
  readonly width: number;
}

export const SIGN_WIDTH = 16;

/** @param lines the most important first; those without room are left out */
export function fitLines(lines: readonly LabelLine[], width: number, count: number): LabelRow[] {
  const rows: LabelRow[] = [];
  for (const [index, { forms, sign, ...look }] of lines.entries()) {
    const free = count - rows.length;
    // A line takes a second row only if no later line needs it.
    const allowed = Math.min(free, Math.max(1, free - (lines.length - 1 - index)));
    const found = forms
      .map((form) => form.split('\n').map((text, row) => createRow(text, look, row === 0 ? sign : undefined)))
      .find((form) => form.length <= allowed && form.every((row) => row.width <= width));
    rows.push(...(found ?? []));
  }
  return rows;
}

function createRow(
  written: string,
  look: Pick<LabelLine, 'tone' | 'isTyped'>,
  sign: LabelLine['sign'],
): LabelRow {
  const { tone, isTyped } = look;
  const text = isTyped ? written : withShortNames(written);
  const shown = isTyped ? text : asDisplayed(text);
  const width =
    estimateWidth(shown) * (tone === 'strong' || tone === 'broken' ? 1.05 : 1) + addedWidth(shown, 12);
  return sign === undefined ? { ...look, text, width } : { ...look, text, sign, width: width + SIGN_WIDTH };
}

/** The width at 12 px in Inter, the widest of the page's fonts, rounded up. */
export function estimateWidth(text: string): number {
  return [...text].reduce(
    (sum, letter) => sum + (WIDTHS.find(([kind]) => kind.test(letter))?.[1] ?? 11.5),
    0,
  );
}

const WIDTHS = [
  [/[ijlI.,:'’ /]/, 3.4],
  [/[ftr()-]/, 4.6],
  [/[csz?]/, 6.6],
  [/[a-ln-vxy]/, 7.2],
  [/[EFLPRST\d]/, 7.6],
  [/[ABCKVXYZ]/, 8.5],
  [/[A-LN-Zw_]/, 9.5],
] as const;

/** A sentence as it is, and broken in two near its middle. A number stays with the word after it. */
export function lineBreakOptions(text: string): string[] {
  const cuts = text
    .split('')
    .flatMap((sign, at) =>
      sign === ' ' && !/\d/.test(text[at - 1] ?? '') && canBreakAt(text, at) ? at : [],
    );
  const [cut] = cuts.sort((a, b) => Math.abs(a - text.length / 2) - Math.abs(b - text.length / 2));
  return cut === undefined ? [text] : [text, `${text.slice(0, cut)}\n${text.slice(cut + 1)}`];
}
