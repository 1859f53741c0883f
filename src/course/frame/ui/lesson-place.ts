/** The address of a lesson. */
import { routes } from '../../../app/routes/routes.ts';
import type { Problem } from '../../../session/open/call.ts';
import { type LessonOutline, type LessonRef, lessonAfter, path } from '../../path/model/path.ts';
import type { Press } from './frame.tsx';

export interface LessonPlace {
  readonly outline: LessonOutline;
  readonly ref: LessonRef;
  readonly step: number;
  readonly presenting: boolean;
}

export function placeIn(hash: string): LessonPlace | Problem {
  const read = routes.lesson.read(hash);
  if (!read?.ok) return { problem: read?.problem ?? 'expected the id of a lesson, found none' };
  const { lesson, step, n, seed, present } = read.value;
  const outline = path.find(({ id }) => id === lesson);
  if (outline === undefined) return { problem: `expected the id of a lesson, found "${lesson}"` };
  if (step < 1 || step > outline.steps)
    return { problem: `expected a step from 1 to ${outline.steps}, found ${step}` };
  const ref = { lesson, ...(n !== undefined && { replicas: n }), ...(seed !== undefined && { seed }) };
  return { outline, ref, step, presenting: present !== undefined };
}

/** Steps replace each other in the browser's history, so that its Back leaves the lesson. */
export function replacePlace({ ref, step, presenting }: LessonPlace): void {
  const { lesson, replicas: n, seed } = ref;
  location.replace(routes.lesson.hash({ lesson, step, n, seed, present: presenting ? 1 : undefined }));
}

/** The main button at the end of a lesson. */
export function onwards({ outline, presenting }: LessonPlace): Press {
  const next = lessonAfter(outline.id);
  const hash = next && routes.lesson.hash({ lesson: next.id, present: presenting ? 1 : undefined });
  return {
    label: next ? 'Next lesson' : 'To the challenges',
    act: () => location.assign(hash ?? '#/challenges'),
  };
}
