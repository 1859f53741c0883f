/** The course files and the progress that the third and the fourth release wrote. */
import { readFileSync } from 'node:fs';
import { fromRoot } from '../../scripts/run.mjs';

const read = (name) =>
  ['', 'edition-4/'].flatMap((folder) =>
    JSON.parse(readFileSync(fromRoot(`test/golden/released/${folder}${name}.json`), 'utf8')),
  );

/** The fourth release adds only the lessons whose text differs from the third. */
export const lessons = read('lessons');
export const challenges = read('challenges');
export const courses = read('courses');
export const progresses = read('progress');
