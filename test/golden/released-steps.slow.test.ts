/**
 * The built-in lessons have gained steps since the third release. Its links, progress and scores still hold.
 */
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ROOT } from '../../scripts/run.mjs';
import { courseFiles } from '../../src/cli/course-text.ts';
import { inOrder } from '../../src/course/challenges/model/challenge.ts';
import { hashOfPlace, parseLessonPlace } from '../../src/course/frame/ui/lesson-place.ts';
import { lessonEntries } from '../../src/course/pages/ui/course.ts';
import { openCourseFile, progressText } from '../../src/course/pages/ui/open-file.ts';
import { readCourse } from '../../src/course/path/model/course.ts';
import { parseOutline } from '../../src/course/path/model/path.ts';
import { ADDED_IN_EDITION, RELEASED_STEPS } from '../../src/course/path/model/released-steps.ts';
import { path } from '../../src/course/path/ui/built-in.ts';
import { lessonProgress, mergeLessonProgress } from '../../src/course/path/ui/lesson-progress.ts';
import { readItem } from '../../src/course/path/ui/linked.ts';
import { builtInMaterial } from '../../src/course/sites/model/material.ts';
import {
  computeResult,
  parseWork,
  serialiseWork,
  stepsWithQuestions,
} from '../../src/course/sites/model/work.ts';
import { coursePage } from '../support/app/course.ts';
import { newStorage } from '../support/app/storage.ts';
import { lessons as allLessons, courses, findReleased, frozenEditions } from '../support/released.ts';
import lessons from './released/lessons.json';
import progress from './released/progress.json';

const builtIn = lessons.filter(({ id }) => path.some((lesson) => lesson.id === id));

/** Each line pairs the released title of a step with its present one. Other titles are unchanged. */
const TITLES = readFileSync(new URL('step-titles.txt', import.meta.url), 'utf8').split('\n');

function presentTitle(lesson, released) {
  const line = TITLES.find((candidate) => candidate.startsWith(`${lesson}: ${released} → `));
  return line?.split(' → ')[1] ?? released;
}

describe.each(builtIn)('$id', (old) => {
  it('opens the same step at each released address', () => {
    for (const [at, { title }] of parseOutline(old).steps.entries()) {
      const hash = `#/lesson/${old.id}/${at + 1}`;
      const place = parseLessonPlace(hash);
      expect([place.outline.steps[place.step - 1].title, hashOfPlace(place)]).toEqual([
        presentTitle(old.id, title),
        hash,
      ]);
    }
  });

  it('gives work at any stage at least its released score', () => {
    const asked = stepsWithQuestions(old);
    expect([...RELEASED_STEPS.get(old.id)].map((step) => step === '?')).toEqual(asked);
    const parts = [{ id: old.id, asks: stepsWithQuestions(path.find(({ id }) => id === old.id)) }];
    const letters = asked.map((asks, at) => (asks ? 'rrw'[at % 3] : 's')).join('');
    for (let done = 1; done <= letters.length; done++) {
      const work = parseWork(`${old.id}:${letters.slice(0, done).padEnd(letters.length, '-')}`, parts, 'Ada');
      const then = computeResult([{ id: old.id, asks: asked }], { lessons: work.lessons, solved: [] });
      expect(computeResult(parts, work).score).toBeGreaterThanOrEqual(then.score);
      expect(computeResult(parts, work).status).toBe(then.status);
    }
  });
});

it.each(allLessons.filter(({ id }) => path.some((lesson) => lesson.id === id)))(
  '$id of edition $edition keeps the ids of its steps',
  (old) => {
    const steps = (lesson) => lesson.steps.map(({ id, title }) => [id, title]);
    expect(steps(path.find(({ id }) => id === old.id))).toEqual(
      expect.arrayContaining(
        steps(parseOutline(old)).map(([id, title]) => [id, presentTitle(old.id, title)]),
      ),
    );
  },
);

describe.each(frozenEditions)('edition %i', (edition) => {
  const wasThere = ({ id }) => (ADDED_IN_EDITION.get(id) ?? 0) <= edition;

  it.each(path.filter(wasThere))('$id has the same steps and questions, so scores stay', (lesson) => {
    const released = findReleased(allLessons, lesson.id, edition);
    expect(stepsWithQuestions(lesson)).toEqual(stepsWithQuestions(released));
  });

  it('had no lesson that counts as added later', () => {
    const later = path.filter((lesson) => !wasThere(lesson));
    expect(later.filter(({ id }) => findReleased(allLessons, id, edition))).toEqual([]);
  });
});

const material = builtInMaterial(path, inOrder(courseFiles(ROOT, 'challenge')));

it.each(courses.filter(({ id }) => id.startsWith('lecture-')))(
  'today’s package of $id keeps the result of edition $edition, also at the next visit',
  ({ id, suspendData, result }) => {
    const parts = readCourse(material.find((course) => course.id === id).text).items.map((item) => ({
      id: item.id,
      asks: item.kind === 'lesson' ? readItem(item, stepsWithQuestions) : null,
    }));
    const work = parseWork(suspendData, parts, 'Ada');
    const next = parseWork(serialiseWork(parts, work).text, parts, 'Ada');
    expect([computeResult(parts, work), computeResult(parts, next)]).toEqual([result, result]);
  },
);

it('a student who begins today must also take the added steps and lessons', () => {
  const parts = [
    { id: 'why-commit', asks: Array(8).fill(true) },
    { id: 'partial-synchrony', asks: [true] },
  ];
  const old = parseWork('why-commit:rrrrrr', parts, 'Ada');
  const { text } = serialiseWork(parts, { ...parseWork('', parts, 'Bo'), lessons: old.lessons });
  expect(computeResult(parts, old)).toEqual({ score: 100, status: 'passed' });
  expect(computeResult(parts, parseWork(text, parts, 'Bo'))).toEqual({ score: 38, status: 'incomplete' });
});

it('work that was begun in edition 4 needs the lessons of that edition, and no later one', () => {
  const parts = ['why-commit', 'partial-synchrony', 'only-once'].map((id) => ({ id, asks: [true] }));
  const scoreAtNextVisit = (text) =>
    computeResult(parts, parseWork(serialiseWork(parts, parseWork(text, parts, 'Ada')).text, parts, 'Ada'))
      .score;
  expect(scoreAtNextVisit('why-commit:r edition=4')).toBe(50);
  expect(scoreAtNextVisit('why-commit:r partial-synchrony:r edition=4')).toBe(100);
  expect(scoreAtNextVisit('why-commit:r partial-synchrony:r edition=5')).toBe(67);
});

it('a released progress file finishes its lessons, and one of today gains no step', async () => {
  const open = async (text: string) => {
    newStorage();
    await openCourseFile(coursePage(), new File([text], 'progress.json'));
  };
  const stored = JSON.parse(progress.file).lessons;
  vi.stubGlobal('location', { hash: '#/learn' });
  await open(progress.file);
  expect(lessonEntries().filter(({ done }) => done)).toHaveLength(builtIn.length);
  newStorage();
  mergeLessonProgress(stored);
  await open(progressText());
  expect(lessonProgress()).toEqual(stored);
});

afterEach(() => vi.unstubAllGlobals());
