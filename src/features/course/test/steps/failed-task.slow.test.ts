/** The step after a task builds on its solution, so Continue must not lead past a task that has failed. */
import { afterEach, expect, it, vi } from 'vitest';
import { parseLessonPlace } from '../../frame/ui/lesson-place.ts';
import { openStep } from '../../lessons/ui/lesson-actions.ts';
import { lessonToResume } from '../../pages/ui/course.ts';
import '../../path/ui/built-in.ts';
import { coursePage, good } from '../../../../../test/support/app/course.ts';
import { newStorage } from '../../../../../test/support/app/storage.ts';
import { noteOutcome, progressOf } from '../../path/ui/lesson-progress.ts';

afterEach(() => vi.unstubAllGlobals());

it('a failed task stays open, and counts as wrong once its solution is shown', async () => {
  newStorage();
  const [page, task] = [coursePage(), '#/lesson/twenty-minutes/3'];
  const { ref, outline, step } = parseLessonPlace(task);
  for (const { id } of outline.steps.slice(0, step - 1)) noteOutcome(ref, id, true);
  const failed = good(await openStep(page, parseLessonPlace(`${task}?choice=3&did=B1&ran=1`)));
  expect([failed.ran.isRight, lessonToResume().hash]).toEqual([false, task]);
  await openStep(page, parseLessonPlace(`${task}?ran=1`));
  expect([progressOf(ref)[3], lessonToResume().hash]).toEqual(['wrong', '#/lesson/twenty-minutes/4']);
});

it('Continue leads to a task that has just failed, and not to the lesson before it', async () => {
  newStorage();
  const task = '#/lesson/twenty-minutes/3';
  const { ref, outline, step } = parseLessonPlace(task);
  for (const { id } of outline.steps.slice(0, step - 1)) noteOutcome(ref, id, true);
  noteOutcome({ lesson: 'election' }, 1, true);
  await openStep(coursePage(), parseLessonPlace(`${task}?choice=3&did=B1&ran=1`));
  expect(lessonToResume().hash).toBe(task);
});
