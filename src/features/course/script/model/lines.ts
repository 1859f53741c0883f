/**
 * Reads the lines of a lesson or challenge file: a title, sections, `key: text` lines, and items with
 * indented lines of their own. It does not know what a key means.
 */
import { limits } from './limits.ts';
import { expectedError, Mistake } from './mistake.ts';

export interface ScriptLine {
  /** `#` for the title, `##` for a section, `-` for an item. */
  readonly key: string;
  readonly text: string;
  /** Counted from 1. */
  readonly line: number;
  /** The lines of a title, a section or an item. */
  readonly lines: readonly ScriptLine[];
}

export interface Script {
  readonly head: ScriptLine;
  readonly sections: readonly ScriptLine[];
}

interface DraftLine {
  readonly key: string;
  text: string;
  readonly line: number;
  readonly lines: DraftLine[];
  readonly indent: number;
}

const KEYED = /^(?:(##?|-)\s|([a-z]+(?: [a-z]+){0,2}):(?=\s|$))/;

/** The same, as word processors and input methods write it: a bullet, a capital, or another colon. */
const TYPESET = /^(?:[•◦▪●·*–—−\uf0b7]\s|([a-z]+(?: [a-z]+){0,2}) ?(?:：|:(?=\s|$)))/i;
/** Below an item, any other word with a capital and a colon continues its text. */
const ITEM_KEYS = [
  ...['scenario', 'with', 'do', 'until', 'let', 'check', 'view', 'show', 'card', 'focus', 'right if'],
  ...['explain', 'now', 'once', 'always', 'at the end', 'for', 'which', 'types', 'if', 'most', 'say', 'at'],
];

export function readScript(written: string): Script {
  if (written.length > limits.fileCharacters)
    throw expectedError(`at most ${limits.fileCharacters} characters`, written.length);
  const [head, ...rest] = joinContinuations(written);
  if (head?.key !== '#') throw expectedError('a title such as "# My lesson"', head?.text, head?.line ?? 1);
  const sections: DraftLine[] = [];
  for (const entry of rest) {
    if (entry.key === '#')
      throw expectedError('one title, and "##" before each step', entry.text, entry.line);
    const { lines } = sections.at(-1) ?? head;
    const item = lines.at(-1);
    if (entry.key === '##') sections.push(entry);
    else if (item?.key === '-' && entry.indent > item.indent) item.lines.push(entry);
    else lines.push(entry);
  }
  return { head, sections };
}

/** Without comments, and with each continuation joined to its line. */
function joinContinuations(written: string): readonly DraftLine[] {
  const all: DraftLine[] = [];
  for (const [at, whole] of written
    .replace(/^\ufeff/, '')
    .split(/\r\n|\r|\n/)
    .entries()) {
    const text = trimLine(whole);
    if (text === '' || isComment(whole)) continue;
    if (/\p{Cc}/u.test(text)) throw new Mistake('expected plain text, found a control character', at + 1);
    const [indent, last] = [whole.search(/\S/), all.at(-1)];
    const above = last !== undefined && indent > last.indent ? last : undefined;
    const start = parseKey(text, above?.key);
    if (start !== null)
      all.push({ key: start.key, text: text.slice(start.length).trim(), line: at + 1, lines: [], indent });
    else if (above !== undefined) above.text = `${above.text} ${text}`.trim();
    else throw withoutKey(text, at + 1);
  }
  return all;
}

function trimLine(line: string): string {
  return line
    .replace(/\s/g, ' ')
    .replace(/^[ \u200b]+/, '')
    .trim();
}

export function isComment(line: string): boolean {
  return trimLine(line).startsWith('//');
}

/** Removes the lines with this key, and their continuations. It also takes a text with mistakes. */
export function removeKey(written: string, removed: string): string {
  const kept: string[] = [];
  let last = { key: '', indent: 0 };
  for (const line of written.split('\n')) {
    const text = trimLine(line);
    const indent = line.search(/\S/);
    const isBlank = text === '' || isComment(line);
    const above = last.key !== '' && indent > last.indent ? last.key : undefined;
    const key = parseKey(text, above)?.key;
    if (!isBlank && (key !== undefined || above === undefined)) last = { key: key ?? '', indent };
    if (isBlank || last.key !== removed) kept.push(line);
  }
  return kept.join('\n');
}

/**
 * The key of a line, and the length of what states it. Null for a line that is only text.
 * @param above the key of the line above, if this one is indented further
 */
function parseKey(text: string, above: string | undefined): { key: string; length: number } | null {
  // Only headings and items have indented lines, so any other deeper line is text, also if it has a colon.
  if (above !== undefined && !['#', '##', '-'].includes(above)) return null;
  const exact = KEYED.exec(text);
  if (exact !== null) return { key: exact[1] ?? exact[2] ?? '', length: exact[0].length };
  const typeset = TYPESET.exec(text);
  if (typeset === null) return null;
  const key = typeset[1]?.toLowerCase() ?? '-';
  return above === '-' && !ITEM_KEYS.includes(key) ? null : { key, length: typeset[0].length };
}

/** A sign that looks like another one, or like nothing, is named by its code. */
function withoutKey(text: string, line: number): Mistake {
  const { message } = expectedError('"key: text", "## step" or "- answer"', text);
  const code = /^[a-z #]*([^\p{L}\p{N} -~])/iu.exec(text)?.[1]?.codePointAt(0);
  const sign = code?.toString(16).toUpperCase().padStart(4, '0');
  return new Mistake(sign === undefined ? message : `${message} with the character U+${sign}`, line);
}

/** Refuses other keys, and lines without text. */
export function checkKeys(lines: readonly ScriptLine[], keys: readonly string[], where: string): void {
  for (const { key, text, line } of lines) {
    if (!keys.includes(key)) throw expectedError(`one of ${keys.join(', ')} ${where}`, key, line);
    if (text === '') throw expectedError(`a text after "${key}:"`, undefined, line);
  }
}

/** The line with this key, of which there may be one. */
export function singleLine(lines: readonly ScriptLine[], key: string): ScriptLine | undefined {
  const [first, second] = lines.filter((line) => line.key === key);
  if (second !== undefined) throw new Mistake(`expected one "${key}:", found a second`, second.line);
  return first;
}

/** The code in a head's `language:`. Undefined for English. */
export function readLanguage({ lines }: ScriptLine): string | undefined {
  const { text = 'en', line } = singleLine(lines, 'language') ?? {};
  if (/^[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2})?$/.test(text)) return /^en\b/.test(text) ? undefined : text;
  throw expectedError('the code of a language, such as de, zh or pt-BR', text, line);
}

export function requireLine({ lines, text, line }: ScriptLine, key: string): ScriptLine {
  const found = singleLine(lines, key);
  if (found === undefined)
    throw expectedError(`a line "${key}:" below "${text.slice(0, 40)}"`, undefined, line);
  return found;
}
