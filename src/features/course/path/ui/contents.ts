/**
 * The table of contents, from which all lists of lessons are made. The build replaces this module by its data
 * (scripts/page/precomputed.mjs), so a list loads no lesson.
 */
import { readCourse } from '../model/course.ts';
import { arrangeLessons } from '../model/curriculum.ts';
import { hashOfFile } from '../model/file-link.ts';
import type { ListedLesson } from '../model/path.ts';
import { builtInFiles, path } from './built-in.ts';

/** In the order of the course. */
export const listedLessons: readonly ListedLesson[] = arrangeLessons(path)
  .flatMap(({ lessons }) => lessons)
  .map(({ text: _text, ...listed }) => listed);

/** Each is a course in a link, like a teacher's, so Next follows it. */
export const learningPaths = builtInFiles('course').map(({ id, text }) => {
  const { title, says, items } = readCourse(text);
  return { id, title, says, hash: hashOfFile(text), lessonIds: items.map((item) => item.id) };
});
