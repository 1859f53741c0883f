/**
 * Finds the lesson or challenge of an address: a built-in one, the file in the link, or one of its course.
 * `useText()` must be ready for it (texts.ts).
 */

import type { Problem } from '../../../../session/open/call.ts';
import { Mistake, toProblem, unknownItemError } from '../../script/model/mistake.ts';
import { type Course, type CourseItem, readCourse } from '../model/course.ts';
import { isSequel } from '../model/curriculum.ts';
import { customId, type ItemKind, OWN } from '../model/custom-file.ts';
import type { CourseFile } from '../model/path.ts';
import { routes } from './routes.ts';
import { linkedText, listBuiltIn, loadedText } from './texts.ts';

export interface CourseLink {
  readonly label: string;
  readonly language?: string | undefined;
  readonly hash: string;
}

/** Where a lesson or a challenge stands in its course. */
export interface InCourse {
  /** The course's first page. */
  readonly up: CourseLink;
  readonly next: CourseLink;
  /** True if the course is the learning path from PBFT to HotStuff. */
  readonly isSequel: boolean;
}

/** The problem of an address without a file, whose id is not that of a built-in lesson or challenge. */
export const NOT_BUILT_IN: Problem = { problem: 'there is no lesson or challenge with this id' };

export interface LinkedFile<Read> {
  readonly read: Read;
  readonly course: InCourse | null;
}

/**
 * @param file the address's `file=`
 * @param read may throw a `Mistake`
 */
export function findLinkedItem<Read>(
  { kind, id }: Pick<CourseItem, 'kind' | 'id'>,
  file: string | undefined,
  read: (file: CourseFile) => Read,
): LinkedFile<Read> | Problem {
  const text = file === undefined ? null : linkedText(file);
  if (text?.ok === false) return { problem: text.problem };
  const unknown = { problem: `expected the id of a ${kind}, found "${id}"` };
  try {
    if (text === null) {
      if (id === OWN) return { problem: `expected the ${kind} in the link’s "file=", found none` };
      const found = loadedText(kind, id);
      return found === undefined ? NOT_BUILT_IN : { read: read({ id, text: found }), course: null };
    }
    if (id === OWN) return { read: read({ id: customId(text.value), text: text.value }), course: null };
    const course = readCourse(text.value);
    const item = course.items.find((candidate) => candidate.kind === kind && candidate.id === id);
    return item === undefined
      ? unknown
      : { read: readItem(item, read), course: positionInCourse(item, course, file) };
  } catch (error) {
    return toProblem(error);
  }
}

/** A mistake in an own file gets its line in the course. */
export function readItem<Read>({ kind, id, text, line }: CourseItem, read: (file: CourseFile) => Read): Read {
  const found = text ?? loadedText(kind, id);
  if (found === undefined) throw unknownItemError({ kind, id, line }, listBuiltIn(kind));
  try {
    return read({ id, text: found });
  } catch (error) {
    if (error instanceof Mistake) error.line = line + (error.line ?? 1);
    throw error;
  }
}

export function itemHash(kind: ItemKind, id: string, file: string | undefined): string {
  return kind === 'lesson' ? routes.lesson.hash({ lesson: id, file }) : routes.challenge.hash({ id, file });
}

function positionInCourse(
  item: CourseItem,
  { title, language, items }: Course,
  file: string | undefined,
): InCourse {
  const hash = routes.course.hash({ file });
  const next = items[items.indexOf(item) + 1];
  return {
    // A course of one has the title of that one.
    up: items.length > 1 ? { label: title, language, hash } : { label: 'Overview', hash },
    next: next
      ? { label: `Next ${next.kind}`, hash: itemHash(next.kind, next.id, file) }
      : { label: 'To the course', hash },
    isSequel: isSequel(items),
  };
}
