/**
 * Reads a course file: a first page, and then lessons and challenges in their order. A line that begins with
 * `===` names a built-in one, or stands above a teacher's own file.
 */
import { limits } from '../../script/model/limits.ts';
import { checkKeys, readLanguage, readScript, singleLine } from '../../script/model/lines.ts';
import { expectedError } from '../../script/model/mistake.ts';
import { customId, ITEM_LINE, type ItemKind, splitLines } from './custom-file.ts';

export interface CourseItem {
  readonly kind: ItemKind;
  /** That of a built-in file, or `customId()` of the text. */
  readonly id: string;
  /** Null for a built-in file. */
  readonly text: string | null;
  /** The number of its line `===`. Line 1 of the text is the next one. */
  readonly line: number;
}

export interface Course {
  readonly title: string;
  readonly says: string;
  readonly paragraphs: readonly string[];
  readonly licence: string;
  /** The language of the first page. Undefined for English. */
  readonly language: string | undefined;
  readonly items: readonly CourseItem[];
}

/** Leaves room for the whole built-in course and for a teacher's own files. */
const MAX_ITEMS = 200;

/** Throws a `Mistake`. The items' own files are not read yet. */
export function readCourse(text: string): Course {
  const lines = splitLines(text);
  const starts = lines.flatMap((line, at) => (ITEM_LINE.test(line) ? [at] : []));
  const { head, sections } = readScript(lines.slice(0, starts[0]).join('\n'));
  checkKeys([...head.lines, ...sections], ['says', 'text', 'licence', 'language'], 'on the first page');
  if (head.text.length > limits.labelCharacters)
    throw expectedError(`at most ${limits.labelCharacters} characters`, head.text.length, head.line);
  if (starts.length === 0 || starts.length > MAX_ITEMS)
    throw expectedError(`1 to ${MAX_ITEMS} lines that begin with "==="`, starts.length, head.line);
  const items = starts.map((at, index) => parseItem(lines.slice(at, starts[index + 1]), at + 1));
  const again = items.find((item, at) => items.findIndex(({ id }) => id === item.id) < at);
  if (again !== undefined) throw expectedError('each lesson and challenge once', 'a second one', again.line);
  return {
    title: head.text,
    says: singleLine(head.lines, 'says')?.text ?? '',
    paragraphs: head.lines.filter(({ key }) => key === 'text').map((line) => line.text),
    licence: singleLine(head.lines, 'licence')?.text ?? '',
    language: readLanguage(head),
    items,
  };
}

/** Puts empty lines above an item's text, so that a mistake gets its line in the course. */
export function paddedText(text: string, line: number): string {
  return '\n'.repeat(line) + text;
}

function parseItem([first = '', ...rest]: readonly string[], line: number): CourseItem {
  const [, kind, id] =
    /^=== *(lesson|challenge)(?::\s*([a-z0-9-]{1,60}))?\s*$/.exec(first.toLowerCase()) ?? [];
  if (kind !== 'lesson' && kind !== 'challenge')
    throw expectedError(`'=== lesson' or '=== challenge' above a file, or with ': ID' after it`, first, line);
  const text = rest.join('\n');
  if (id === undefined) return { kind, id: customId(text), text, line };
  const more = rest.findIndex((following) => !/^\s*(\/\/.*)?$/.test(following));
  if (more >= 0) throw expectedError(`the next "===" below a built-in ${kind}`, rest[more], line + 1 + more);
  return { kind, id, text: null, line };
}
