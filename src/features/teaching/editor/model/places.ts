/**
 * Finds the parts and sections of a text that is being written, and may have mistakes. Places are offsets.
 */
import { type CustomKind, ITEM_LINE, kindOfText } from '../../../course/path/model/custom-file.ts';

export interface TextSpan {
  readonly from: number;
  /** After its last character that is no space. */
  readonly to: number;
}

/** A whole lesson or challenge, alone or in a course, or else the course's own lines. */
export interface TextPart extends TextSpan {
  readonly kind: CustomKind;
  /** Its place among the items of a course, counted from 1. Otherwise 0. */
  readonly item: number;
}

export interface Section extends TextSpan {
  /** Empty for the lines above the first `##`. */
  readonly title: string;
}

export function kindOfDraft(text: string): CustomKind {
  return kindOfText(text) ?? (/^text:/m.test(text) ? 'course' : /^par:/m.test(text) ? 'challenge' : 'lesson');
}

export function partAt(text: string, caret: number): TextPart {
  const kind = kindOfDraft(text);
  const whole = { from: 0, to: text.trimEnd().length };
  if (kind !== 'course') return { ...whole, kind, item: 0 };
  const parts = cutAt(ITEM_LINE, text, whole);
  const item = parts.findLastIndex(({ from }) => from <= caret);
  const part = parts[item] ?? whole;
  const [, own] = /^=== *(lesson|challenge) *$/.exec(lineAt(text, part.from).text) ?? [];
  return { ...part, item, kind: own === 'lesson' || own === 'challenge' ? own : kind };
}

/** The head comes first. */
export function splitSections(text: string, part: TextSpan): readonly Section[] {
  return cutAt(/^## /, text, part).map((span, at) => ({
    ...span,
    title: at === 0 ? '' : lineAt(text, span.from).text.slice(3).trim(),
  }));
}

/** The number of the step at the caret. The head counts as step 1. */
export function stepAt(text: string, caret: number): number {
  const sections = splitSections(text, partAt(text, caret));
  return Math.max(
    1,
    sections.findLastIndex(({ from }) => from <= caret),
  );
}

/** @returns `key` is empty for a line without one */
export function lineAt(text: string, at: number): TextSpan & Readonly<Record<'text' | 'key', string>> {
  const from = text.slice(0, at).lastIndexOf('\n') + 1;
  const [line = ''] = text.slice(from).split('\n', 1);
  return { from, to: from + line.length, text: line, key: /^\s*([a-z][a-z ]*):/.exec(line)?.[1] ?? '' };
}

/** The start of a line that says what it is: a key, a dash, or all of a title. */
export function linePrefix(line: string): string {
  return /^(?:#|===).*|^ *(?:- |[a-z][a-z ]*:)/.exec(line)?.[0] ?? '';
}

/** @param line counted from 1 */
export function startOfLine(text: string, line: number): number {
  return text.split('\n', line - 1).reduce((sum, { length }) => sum + length + 1, 0);
}

export function parseTitle(text: string): string {
  return /^# +(.+)/m.exec(text)?.[1]?.slice(0, 160) ?? 'Untitled';
}

/** The language of the title, which stands above the first section or item. */
export function parseLanguage(text: string): string | undefined {
  const [head = ''] = text.split(/^(?:##|===)/m, 1);
  return /^language ?[:：] *([a-z]{2,3}(?:-[a-z]+)*)\s*$/im.exec(head)?.[1];
}

function cutAt({ source }: RegExp, text: string, { from, to }: TextSpan): readonly TextSpan[] {
  const found = [...text.slice(from, to).matchAll(new RegExp(source, 'gm'))];
  const starts = [from, ...found.map(({ index }) => from + index)];
  return starts.map((start, at) => ({
    from: start,
    to: start + text.slice(start, starts[at + 1] ?? to).trimEnd().length,
  }));
}
