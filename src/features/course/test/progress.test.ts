/** What a browser remembers of the lessons, and the notes of a session. */

import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { releasedSteps } from '../migrations/model/released-steps.ts';
import { chapterEntries, lessonEntries, lessonToResume } from '../pages/ui/course.ts';
import { readProgress } from '../path/model/progress.ts';
import { stepsOnPath } from '../path/model/step-path.ts';
import { listedLessons as path } from '../path/ui/contents.ts';
import {
  importProgress,
  missedSteps,
  noteOutcome,
  progressOf,
  wasRevised,
} from '../path/ui/lesson-progress.ts';

function finish({ id, steps }: (typeof path)[number]): void {
  for (const step of steps.keys()) noteOutcome({ lesson: id }, step + 1, null);
}

describe('progress', () => {
  beforeEach(() => void newStorage());
  afterEach(() => vi.unstubAllGlobals());

  it('keeps what makes sense of whatever was stored', async () => {
    expect(readProgress({ 'one-decision': { 1: 'right', 2: 'maybe', x: 'wrong', 3: 'seen' } })).toEqual({
      'one-decision': { 1: 'right', 3: 'seen' },
    });
    await fc.assert(
      fc.property(fc.anything(), (stored) => {
        for (const steps of Object.values(readProgress(stored)))
          for (const outcome of Object.values(steps)) expect(['right', 'wrong', 'seen']).toContain(outcome);
      }),
    );
  });

  it('leads back to the first open step of the last lesson, and then to the next lesson', () => {
    const [, first, , third, fourth] = path;
    expect(lessonToResume()).toBeNull();
    const [start, second] = stepsOnPath(first.steps);
    const [skipped] = stepsOnPath(third.steps).slice(1);
    noteOutcome({ lesson: first.id }, start.id, true);
    for (const step of third.steps) if (step !== skipped) noteOutcome({ lesson: third.id }, step.id, true);
    expect(lessonToResume()?.hash).toBe(`#/lesson/${third.id}/${skipped.id}`);
    finish(third);
    expect(lessonEntries().map(({ done }) => done)).toEqual(path.map((lesson) => lesson === third));
    expect(lessonToResume()?.hash).toBe(`#/lesson/${fourth.id}`);
    for (const lesson of path.slice(2)) finish(lesson);
    expect(lessonToResume()?.hash).toBe(`#/lesson/${first.id}/${second.id}`);
    expect(chapterEntries().map(({ done }) => done)).toEqual(chapterEntries().map((_, at) => at > 0));
  });

  it('lists the questions that were missed, until they are answered right', () => {
    const lesson = { id: 'a', steps: [{ id: 2 }, { id: 3 }, { id: 4, isOptional: true }, { id: 9 }] };
    for (const [step, isRight] of [
      [2, false],
      [2, true],
      [3, null],
      [4, false],
      [9, false],
    ])
      noteOutcome({ lesson: lesson.id }, step, isRight);
    expect(missedSteps(lesson).map(({ id }) => id)).toEqual([9]);
  });

  it('opens what a release stored, and a lesson that was finished there stays finished', () => {
    const stored = newStorage();
    const finished = Object.fromEntries([1, 2, 3, 4, 5, 6, 7].map((step) => [step, 'wrong']));
    const old = JSON.stringify({ 'one-decision': finished, 'wrong-balance?n=7': { 1: 'right', 2: 'seen' } });
    stored.set('quorumscope.lessons.1', old);
    noteOutcome({ lesson: 'wrong-balance', replicas: 7 }, 3, false);
    expect(lessonEntries().flatMap(({ outline, done }) => (done ? outline.id : []))).toEqual([
      'one-decision',
    ]);
    expect(progressOf({ lesson: 'one-decision' })).toMatchObject(finished);
    expect(progressOf({ lesson: 'wrong-balance', replicas: 7 })).toEqual({
      1: 'right',
      2: 'seen',
      3: 'wrong',
    });
    expect(stored.get('quorumscope.lessons.1')).toBe(old);
  });

  it('a lesson that was finished with another n or seed stays finished too', () => {
    const { id, steps } = path.find((lesson) => lesson.steps.length > releasedSteps(lesson.id, 3)?.length);
    const done = Object.fromEntries([...releasedSteps(id, 3)].map((_, at) => [at + 1, 'right']));
    newStorage().set(
      'quorumscope.lessons.2',
      JSON.stringify({ [`${id}?n=7`]: done, [`${id}?seed=3`]: done }),
    );
    const counts = [{ replicas: 7 }, { seed: 3 }, {}].map(
      (ref) => Object.keys(progressOf({ lesson: id, ...ref })).length,
    );
    expect(counts).toEqual([steps.length, steps.length, 0]);
  });

  it('knows that a lesson has changed under a learner, until the learner goes on', () => {
    const changed = () => path.filter(wasRevised).map(({ id }) => id);
    const begun = { 1: 'right', 2: 'seen' };
    const finished = Object.fromEntries([1, 2, 3, 4, 5, 6, 7].map((step) => [step, 'seen']));
    const stored = { 'the-lock': begun, 'only-once': begun, 'three-deep': finished };
    newStorage().set('quorumscope.lessons.4', JSON.stringify(stored));
    noteOutcome({ lesson: 'certificate-rides' }, 1, true);
    expect(changed()).toEqual(['the-lock']);
    noteOutcome({ lesson: 'the-lock' }, 9, true);
    expect(changed()).toEqual([]);
    importProgress({ 'longest-chain': begun }, [7]);
    expect(changed()).toEqual(['longest-chain']);
  });

  it('is shown in chapters, which have every lesson once, a name and a figure', () => {
    const chapters = chapterEntries();
    const ids = chapters.flatMap(({ lessons }) => lessons.map(({ outline }) => outline.id));
    expect(ids.sort()).toEqual(
      path
        .slice(1)
        .map(({ id }) => id)
        .sort(),
    );
    for (const { lessons, figure } of chapters) {
      expect(new Set(lessons.map(({ outline }) => outline.chapter)).size).toBe(1);
      expect(figure).toBeDefined();
    }
  });

  it('lasts for the visit where storage is forbidden, and tells nobody', () => {
    const forbidden = () => {
      throw new Error('forbidden');
    };
    vi.stubGlobal('localStorage', { getItem: forbidden, setItem: forbidden });
    noteOutcome({ lesson: 'a' }, 2, true);
    noteOutcome({ lesson: 'a' }, 3, false);
    noteOutcome({ lesson: 'a', replicas: 7 }, 1, null);
    expect(progressOf({ lesson: 'a' })).toEqual({ 2: 'right', 3: 'wrong' });
    expect(progressOf({ lesson: 'a', replicas: 7 })).toEqual({ 1: 'seen' });
  });
});
