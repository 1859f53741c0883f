/**
 * The steps of the built-in lessons have changed. The links, progress and scores of each release still hold.
 */

import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ROOT } from '../../scripts/run.mjs';
import { EDITION } from '../../src/core/scenario/edition.ts';
import { inOrder } from '../../src/features/course/challenges/model/challenge.ts';
import { player } from '../../src/features/course/challenges/ui/student.ts';
import { courseFiles } from '../../src/features/course/cli/course-text.ts';
import { hashOfPlace, parseLessonPlace } from '../../src/features/course/frame/ui/lesson-place.ts';
import { readLesson } from '../../src/features/course/lessons/model/lesson.ts';
import {
  ADDED_IN_EDITION,
  releasedSteps,
} from '../../src/features/course/migrations/model/released-steps.ts';
import { lessonEntries } from '../../src/features/course/pages/ui/course.ts';
import { openCourseFile, progressText } from '../../src/features/course/pages/ui/open-file.ts';
import { readCourse } from '../../src/features/course/path/model/course.ts';
import { parseOutline } from '../../src/features/course/path/model/path.ts';
import { stepsOnPath } from '../../src/features/course/path/model/step-path.ts';
import { path } from '../../src/features/course/path/ui/built-in.ts';
import { useReported } from '../../src/features/course/path/ui/course-site.ts';
import {
  lessonProgress,
  mergeLessonProgress,
  noteOutcome,
} from '../../src/features/course/path/ui/lesson-progress.ts';
import { readItem } from '../../src/features/course/path/ui/linked.ts';
import { setProgressStorage } from '../../src/features/course/path/ui/stored.ts';
import { findLecture } from '../../src/features/teaching/migrations/model/lectures.ts';
import { builtInCourse } from '../../src/features/teaching/sites/model/material.ts';
import {
  computeResult,
  parseWork,
  serialiseWork,
  stepsWithQuestions,
} from '../../src/features/teaching/sites/model/work.ts';
import { reportTo } from '../../src/features/teaching/sites/ui/report.ts';
import { coursePage } from '../support/app/course.ts';
import { newStorage } from '../support/app/storage.ts';
import {
  lessons as allLessons,
  courses,
  findReleased,
  frozenEditions,
  progresses,
} from '../support/released.ts';
import lessons from './released/lessons.json';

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

  it('opens the id 1 at an address that has a beat or a result, but no step', () => {
    for (const cue of ['beat=2', 'choice=1&ran=1'])
      expect(parseLessonPlace(`#/lesson/${old.id}?${cue}`).cue).toEqual(
        parseLessonPlace(`#/lesson/${old.id}/1?${cue}`).cue,
      );
  });

  it('gives work at any stage at least its released score', () => {
    const asked = stepsWithQuestions(old);
    expect([...releasedSteps(old.id, 3)].map((step) => step === '?')).toEqual(asked);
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
    const { steps } = path.find(({ id }) => id === old.id);
    // A new step may have the title that an older one has given up.
    for (const { id, title } of parseOutline(old).steps)
      expect([title, presentTitle(old.id, title)]).toContain(steps.find((step) => step.id === id)?.title);
  },
);

/** What `?choice=` counts, by the id of the step. */
function answersById({ text }) {
  const describeAnswer = (answer) => [answer.label.text, answer.for?.text];
  return Object.fromEntries(
    readLesson(text).steps.map(({ id, answers }) => [id, answers.map(describeAnswer)]),
  );
}

// Edition 7 replaced some answers of the earlier ones, whose links cannot be told from its own.
it.each(allLessons.filter(({ id, edition }) => edition >= 7 && path.some((lesson) => lesson.id === id)))(
  '$id of edition $edition keeps the answers of its steps',
  (old) => {
    const advice = 'Give a question with other answers a new step, and mark the old one as replaced';
    expect(answersById(path.find(({ id }) => id === old.id)), advice).toMatchObject(answersById(old));
  },
);

const sinceEighth = [
  ...path.flatMap(({ id }) => findReleased(allLessons, id, 8) ?? []),
  ...allLessons.filter(({ id, edition }) => edition > 8 && path.some((lesson) => lesson.id === id)),
];

it.each(sinceEighth)(
  'links to a question or its conclusion in $id of edition $edition still open them',
  (old) => {
    const { steps } = readLesson(path.find(({ id }) => id === old.id).text);
    const moved = readLesson(old.text).steps.filter(({ id, question, before }) => {
      const today = steps.find((step) => step.id === id);
      return question && today.before.length !== before.length;
    });
    expect(moved.map(({ id }) => id)).toEqual([]);
  },
);

describe.each([
  { edition: 7, key: 'quorumscope.lessons.4' },
  { edition: 8, key: 'quorumscope.lessons.5' },
])('the storage of edition $edition', ({ edition, key }) => {
  it.each(path)('keeps $id finished if its path was finished', ({ id }) => {
    const isDone = (steps) => {
      newStorage().set(key, JSON.stringify({ [id]: Object.fromEntries(steps) }));
      return lessonEntries().find(({ outline }) => outline.id === id).done;
    };
    const pathThen = stepsOnPath(parseOutline(findReleased(allLessons, id, edition)).steps);
    const outcomes = pathThen.map((step) => [step.id, 'right']);
    expect([isDone(outcomes), isDone(outcomes.slice(1))]).toEqual([true, false]);
  });
});

describe.each(frozenEditions)('edition %i', (edition) => {
  const wasThere = ({ id }) => (ADDED_IN_EDITION.get(id) ?? 0) <= edition;

  it.each(path.filter(wasThere))('$id gives work at any stage its released result', (lesson) => {
    const { id } = lesson;
    const asked = stepsWithQuestions(findReleased(allLessons, id, edition));
    const parts = [{ id, asks: stepsWithQuestions(lesson) }];
    const listed = releasedSteps(id, edition)?.split('');
    const advice = 'Add the steps of this edition to released-steps.ts';
    expect(listed?.map((step) => (step === '-' ? null : step === '?')) ?? parts[0].asks, advice).toEqual(
      asked,
    );
    const letters = asked.map((asks, at) => (asks ? 'rrw'[at % 3] : 's')).join('');
    // Before edition 7, a package without a lesson of edition 3 wrote no edition.
    const written = edition < 7 && ADDED_IN_EDITION.has(id) ? '' : ` edition=${edition}`;
    for (let done = 1; done <= letters.length; done++) {
      const work = parseWork(`${id}:${letters.slice(0, done)}${written}`, parts, 'Ada');
      const then = computeResult([{ id, asks: asked }], { lessons: work.lessons, solved: [] });
      expect(computeResult(parts, work)).toEqual(then);
    }
  });

  it('had no lesson that counts as added later', () => {
    const later = path.filter((lesson) => !wasThere(lesson));
    expect(later.filter(({ id }) => findReleased(allLessons, id, edition))).toEqual([]);
  });
});

const challenges = inOrder(courseFiles(ROOT, 'challenge'));

it.each(courses.filter(({ id }) => id.startsWith('lecture-')))(
  'today’s package of $id keeps the result of edition $edition, also at the next visit',
  ({ id, suspendData, result }) => {
    const parts = readCourse(builtInCourse(findLecture(id, path), challenges).text).items.map((item) => ({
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
  const parts = ['why-commit', 'partial-synchrony', 'only-once'].map((id) => ({
    id,
    asks: Array(7).fill(true),
  }));
  const scoreAtNextVisit = (text) =>
    computeResult(parts, parseWork(serialiseWork(parts, parseWork(text, parts, 'Ada')).text, parts, 'Ada'))
      .score;
  const both = 'why-commit:rrrrrrr partial-synchrony:srrrrsr';
  expect(scoreAtNextVisit('why-commit:rrrrrrr edition=4')).toBe(50);
  expect(scoreAtNextVisit(`${both} edition=4`)).toBe(100);
  expect(scoreAtNextVisit(`${both} edition=5`)).toBe(67);
});

/** Opens a package of one lesson on a course site that holds these values. */
async function visit(lesson, values) {
  newStorage();
  const site = {
    get: (name) => values[name] ?? '',
    send: (sent) => Boolean(Object.assign(values, sent)),
    isReachable: async () => true,
  };
  await reportTo(site, [{ id: lesson.id, asks: stepsWithQuestions(lesson) }], async (work) => work, '');
}

it.each(path)(
  'today’s path through $id gives a full score, also after a start in a release',
  async (lesson) => {
    for (const earlier of [
      '',
      `${lesson.id}:ss`,
      ...[6, 7, 8].map((edition) => `${lesson.id}:ss edition=${edition}`),
    ]) {
      const values = { 'cmi.suspend_data': earlier };
      await visit(lesson, values);
      for (const { id } of stepsOnPath(lesson.steps)) noteOutcome({ lesson: lesson.id }, id, true);
      await Promise.resolve();
      await visit(lesson, values);
      expect(values).toMatchObject({ 'cmi.core.score.raw': '100', 'cmi.core.lesson_status': 'passed' });
    }
  },
);

it('a step that has left the path changes a score only once the student continues', () => {
  const parts = [{ id: 'why-commit', asks: [...Array(6).fill(true), null] }];
  const work = parseWork('why-commit:rrrrrrw edition=6', parts, 'Ada');
  expect(computeResult(parts, work).score).toBe(86);
  expect(computeResult(parts, { ...work, continued: EDITION }).score).toBe(100);
});

it('work that was finished in edition 7 keeps its result when it is continued later', () => {
  const parts = [{ id: 'why-commit', asks: Array(8).fill(true) }];
  const work = parseWork('why-commit:--rrr-r edition=6 continued=7', parts, 'Ada');
  expect(computeResult(parts, { ...work, continued: EDITION })).toEqual({ score: 100, status: 'passed' });
});

it.each(progresses)(
  'a progress file of edition $edition finishes its lessons, and one of today gains no step',
  async (progress) => {
    const open = async (text: string) => {
      newStorage();
      await openCourseFile(coursePage(), new File([text], 'progress.json'));
    };
    const stored = JSON.parse(progress.file).lessons;
    vi.stubGlobal('location', { hash: '#/learn' });
    await open(progress.file);
    expect(lessonEntries().filter(({ done }) => done)).toHaveLength(Object.keys(stored).length);
    newStorage();
    mergeLessonProgress(stored);
    await open(progressText());
    expect(lessonProgress()).toEqual(stored);
  },
);

afterEach(() => {
  vi.unstubAllGlobals();
  setProgressStorage(null);
  useReported.setState(null, true);
  Object.assign(player, { name: '', site: null });
});
