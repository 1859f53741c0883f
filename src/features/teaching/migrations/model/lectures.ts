/** Earlier releases offered each chapter as a course, so a stored link may be `#/assign/lecture-3`. */
import { listChapters } from '../../../course/migrations/model/chapters.ts';
import type { ListedLesson } from '../../../course/path/model/path.ts';

export function findLecture(id: string | undefined, path: readonly ListedLesson[]) {
  const chapter = listChapters(path).find((candidate) => id === `lecture-${candidate.id}`);
  return (
    chapter && {
      id: `lecture-${chapter.id}`,
      title: `Lecture ${chapter.id}: ${chapter.title}`,
      groups: [chapter],
    }
  );
}
