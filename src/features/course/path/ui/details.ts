/** The parts of the table of contents that Home does not need. The build replaces them by their data too. */
import { readCourse } from '../model/course.ts';
import { hashOfFile } from '../model/file-link.ts';
import type { LessonOutline } from '../model/path.ts';
import { builtInFiles, path } from './built-in.ts';

/** By the id of the lesson. */
export const lessonDetails: Readonly<Record<string, Pick<LessonOutline, 'summary' | 'paper'>>> =
  Object.fromEntries(path.map(({ id, summary, paper }) => [id, { summary, paper }]));

/** Each is a course in a link, like a teacher's, so Next follows it. */
export const learningPaths = builtInFiles('course').map(({ id, text }) => {
  const { title, says, items } = readCourse(text);
  return { id, title, says, hash: hashOfFile(text), lessonIds: items.map((item) => item.id) };
});
