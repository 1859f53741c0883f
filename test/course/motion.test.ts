/** A run that is open is recognised, so that the next part of it plays and does not jump. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runOf } from '../../src/app/store/state/teaching.ts';
import { coursePage } from '../support/app/course.ts';
import { played } from '../support/course.ts';

it('the run of a lesson is the same run after the page has opened it', async () => {
  const [{ shot }] = await played(readFileSync('src/course/files/lessons/slow-or-dead.lesson.txt', 'utf8'));
  const { store } = coursePage();
  await store.getState().actions.open({ kind: 'json', value: shot.session });
  expect(runOf(store.getState().info?.session)).toBe(runOf(shot.session));
});
