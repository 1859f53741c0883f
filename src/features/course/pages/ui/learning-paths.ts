/** The learning paths, with what this browser has done. */
import type { NavEntry } from '../../../../app/routes/entry.ts';
import { SEQUEL } from '../../path/model/curriculum.ts';
import { learningPaths } from '../../path/ui/details.ts';
import { type LessonEntry, lessonEntries, summariseLessons } from './course.ts';

/** A path is left out if it needs a lesson of a lab that has been removed. */
export function learningPathEntries(paths = learningPaths): readonly NavEntry[] {
  const all = lessonEntries();
  return paths.flatMap(({ title, says, hash, lessonIds }) => {
    const lessons = all.filter(({ outline }) => lessonIds.includes(outline.id));
    if (hash === null || lessons.length < lessonIds.length) return [];
    return { hash, title, says, tags: [summariseLessons(lessons)], done: lessons.every(({ done }) => done) };
  });
}

/** The path that continues the story of these lessons, if there is one. */
export function sequelsOf(lessons: readonly LessonEntry[]): readonly NavEntry[] {
  if (!lessons.some(({ outline }) => outline.id === SEQUEL.after)) return [];
  return learningPathEntries(learningPaths.filter(({ id }) => id === SEQUEL.learningPath));
}
