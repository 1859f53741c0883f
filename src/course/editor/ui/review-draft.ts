/** Has the engine play a draft, and finds the address at which students would see the place of the caret. */
import { routes } from '../../../app/routes/routes.ts';
import { encodeLink } from '../../../core/scenario/links/encoding.ts';
import { counted } from '../../../core/text/names.ts';
import type { Engine } from '../../../engine/engine.ts';
import { readCourse } from '../../path/model/course.ts';
import { OWN } from '../../path/model/file-link.ts';
import { forStudents } from '../../path/model/own-file.ts';
import '../../path/ui/built-in.ts';
import { readItem } from '../../path/ui/linked.ts';
import { kindOfDraft, partAt, stepAt } from '../model/places.ts';
import { type Finding, findingOf, type Review } from '../model/review.ts';

export async function reviewDraft(engine: Pick<Engine, 'reviewFile'>, text: string): Promise<Review> {
  const kind = kindOfDraft(text);
  if (kind !== 'course') return engine.reviewFile(kind, text);
  try {
    const { items } = readCourse(text);
    const findings: Finding[] = [];
    for (const item of items) {
      const file = readItem(item, (one) => one);
      const own = item.text === null ? [] : (await engine.reviewFile(item.kind, file.text)).findings;
      findings.push(...own.map((one) => ({ ...one, line: item.line + one.line })));
    }
    const count = (one: string): string => counted(items.filter((item) => item.kind === one).length, one);
    return { findings, says: `No mistake in ${count('lesson')} and ${count('challenge')}.` };
  } catch (error) {
    return { findings: [findingOf('mistake', error)], says: '' };
  }
}

/** @param text has no mistake */
export function previewHash(text: string, caret: number): string {
  const file = encodeLink(forStudents(text)) ?? '';
  const part = partAt(text, caret);
  const { kind, id } = (part.item > 0 && readCourse(text).items[part.item - 1]) || { ...part, id: OWN };
  if (kind === 'lesson') return routes.lesson.hash({ lesson: id, step: stepAt(text, caret), file });
  return kind === 'course' ? routes.course.hash({ file }) : routes.challenge.hash({ id, file });
}
