/**
 * The little that an open lesson or challenge needs of the table of contents. The build replaces this module
 * by its data (scripts/page/precomputed.mjs).
 */
import { listedLessons } from './contents.ts';

export interface LessonHeading {
  readonly id: string;
  readonly title: string;
  readonly stepCount: number;
}

export const lessonHeadings: readonly LessonHeading[] = listedLessons.map(({ id, title, steps }) => ({
  id,
  title,
  stepCount: steps.length,
}));
