/** The lessons and challenges that come with the page. They are found by their place, also in the labs. */
import { type CourseFile, filesIn, type LessonOutline, pathOf } from '../model/path.ts';
import { addText } from './texts.ts';

const texts = import.meta.glob<string>(['../../files/*/*.txt', '../../../labs/*/course/*.txt'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

for (const [name, text] of Object.entries(texts)) addText(name, text);

export function builtIn(kind: 'lesson' | 'challenge'): readonly CourseFile[] {
  return filesIn(texts, kind);
}

export const path: readonly LessonOutline[] = pathOf(builtIn('lesson'));
