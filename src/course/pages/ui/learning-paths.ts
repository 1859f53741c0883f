/** The learning paths, with what this browser has done. */
import type { NavEntry } from '../../../app/routes/entry.ts';
import { learningPaths } from '../../path/ui/contents.ts';
import { lessonEntries, summariseLessons } from './course.ts';

/** A path is left out if it needs a lesson of a lab that has been removed. */
export function learningPathEntries(): readonly NavEntry[] {
  const all = lessonEntries();
  return learningPaths.flatMap(({ title, says, hash, lessonIds }) => {
    const lessons = all.filter(({ outline }) => lessonIds.includes(outline.id));
    if (hash === null || lessons.length < lessonIds.length) return [];
    return { hash, title, says, tags: [summariseLessons(lessons)], done: lessons.every(({ done }) => done) };
  });
}
