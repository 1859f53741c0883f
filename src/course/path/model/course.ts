/**
 * Reads a course file: a first page, and then lessons and challenges in their order. A line that begins with
 * `===` names a built-in one, or stands above a teacher's own file.
 */
import { limits } from '../../script/model/limits.ts';
import { checkKeys, readScript, single } from '../../script/model/lines.ts';
import { expected } from '../../script/model/mistake.ts';
import { ITEM_LINE, type ItemKind, linesOf, ownId } from './own-file.ts';

export interface CourseItem {
  readonly kind: ItemKind;
  /** That of a built-in file, or `ownId()` of the text. */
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
  readonly items: readonly CourseItem[];
}

/** Leaves room for the whole built-in course and for a teacher's own files. */
const MAX_ITEMS = 200;

/** Throws a `Mistake`. The items' own files are not read yet. */
export function readCourse(text: string): Course {
  const lines = linesOf(text);
  const starts = lines.flatMap((line, at) => (ITEM_LINE.test(line) ? [at] : []));
  const { head, sections } = readScript(lines.slice(0, starts[0]).join('\n'));
  checkKeys([...head.lines, ...sections], ['says', 'text', 'licence'], 'on the first page');
  if (head.text.length > limits.labelCharacters)
    throw expected(`at most ${limits.labelCharacters} characters`, head.text.length, head.line);
  if (starts.length === 0 || starts.length > MAX_ITEMS)
    throw expected(`1 to ${MAX_ITEMS} lines that begin with "==="`, starts.length, head.line);
  const items = starts.map((at, index) => itemOf(lines.slice(at, starts[index + 1]), at + 1));
  const again = items.find((one, at) => items.findIndex(({ id }) => id === one.id) < at);
  if (again !== undefined) throw expected('each lesson and challenge once', 'a second one', again.line);
  return {
    title: head.text,
    says: single(head.lines, 'says')?.text ?? '',
    paragraphs: head.lines.filter(({ key }) => key === 'text').map((line) => line.text),
    licence: single(head.lines, 'licence')?.text ?? '',
    items,
  };
}

function itemOf([first = '', ...rest]: readonly string[], line: number): CourseItem {
  const [, kind, id] = /^=== *(lesson|challenge)(?:: *([a-z0-9-]{1,60}))?\s*$/.exec(first) ?? [];
  if (kind !== 'lesson' && kind !== 'challenge')
    throw expected(`'=== lesson' or '=== challenge' above a file, or with ': ID' after it`, first, line);
  const text = rest.join('\n');
  if (id === undefined) return { kind, id: ownId(text), text, line };
  const more = rest.findIndex((one) => !/^\s*(\/\/.*)?$/.test(one));
  if (more >= 0) throw expected(`the next "===" below a built-in ${kind}`, rest[more], line + 1 + more);
  return { kind, id, text: null, line };
}
