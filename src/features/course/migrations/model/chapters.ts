/**
 * Released addresses name chapters, as in `#/learn/3` and `#/assign/lecture-3`. Chapter 3 has the lessons
 * with the `number:` 3.1, 3.2 and so on. No list offers chapters.
 */

interface Numbered {
  readonly number: string;
  /** The title of its chapter. */
  readonly chapter: string;
}

export interface Chapter<Lesson> {
  /** Its number. The introduction has 0. */
  readonly id: string;
  readonly title: string;
  readonly lessons: readonly Lesson[];
}

export function chapterNumber({ number }: Pick<Numbered, 'number'>): string {
  return number.split('.')[0] ?? '';
}

export function listChapters<Lesson extends Numbered>(all: readonly Lesson[]): readonly Chapter<Lesson>[] {
  const sorted = all.toSorted((a, b) => Number(a.number) - Number(b.number));
  return [...new Set(sorted.map(chapterNumber))].map((id) => {
    const lessons = sorted.filter((lesson) => chapterNumber(lesson) === id);
    return { id, title: lessons[0]?.chapter ?? '', lessons };
  });
}
