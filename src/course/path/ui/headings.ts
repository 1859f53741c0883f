/** The order and the titles of the built-in lessons, without their texts. */
import { listFiles, orderLessons } from '../model/path.ts';

// The build cuts each text down to its headings (scripts/page/excerpts.mjs).
const texts = import.meta.glob<string>(
  ['../../files/*/*.lesson.txt', '../../../labs/*/course/*.lesson.txt'],
  {
    query: '?raw&headings',
    import: 'default',
    eager: true,
  },
);

export interface LessonHeading {
  readonly id: string;
  readonly title: string;
  readonly stepCount: number;
}

export const lessonHeadings: readonly LessonHeading[] = orderLessons(listFiles(texts, 'lesson')).map(
  ({ id, title, steps }) => ({
    id,
    title,
    stepCount: steps.length,
  }),
);

/** @param id of a unit, or the number of a chapter */
export function summaryHash(id: string): string {
  return `#/learn/${id}/end`;
}
