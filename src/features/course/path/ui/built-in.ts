/** The lessons and challenges that come with the page. They are found by their place, also in the labs. */
import { type CourseFile, type LessonOutline, listFiles, orderLessons } from '../model/path.ts';
import { addText } from './texts.ts';

const texts = import.meta.glob<string>(
  ['../../files/*/*.{lesson,challenge,course}.txt', '../../../*/course/*.txt'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);

for (const [name, text] of Object.entries(texts)) addText(name, text);

export function builtInFiles(kind: 'lesson' | 'challenge' | 'course'): readonly CourseFile[] {
  return listFiles(texts, kind);
}

export const path: readonly LessonOutline[] = orderLessons(builtInFiles('lesson'));
