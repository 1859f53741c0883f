/**
 * The table of contents, from which all lists of lessons are made. The build replaces this module by its data
 * (scripts/page/precomputed.mjs), so a list loads no lesson.
 */
import { arrangeLessons } from '../model/curriculum.ts';
import type { ListedLesson } from '../model/path.ts';
import { path } from './built-in.ts';

/** In the order of the course. */
export const listedLessons: readonly ListedLesson[] = arrangeLessons(path)
  .flatMap(({ lessons }) => lessons)
  .map(({ text: _text, summary: _summary, paper: _paper, ...listed }) => listed);
