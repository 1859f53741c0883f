/** The core stays short, and lets the learner act early and often. `COUNTS=1` prints each lesson's counts. */
import { expect, it } from 'vitest';
import { lessons, STORY_LESSONS } from '../../../../test/support/course.ts';
import { type LessonStep, readLesson } from '../lessons/model/lesson.ts';
import { arrangeLessons } from '../path/model/curriculum.ts';
import { stepsOnPath } from '../path/model/step-path.ts';
import { singleLine } from '../script/model/lines.ts';

/** A screen is a beat, the result of its question, or a line of a proof. */
function listScreens({ section, before, question, proof, after }: LessonStep): string[] {
  const hasTools = singleLine(section.lines, 'tools') !== undefined;
  return [
    ...before.map(() => 'beat'),
    ...(question ? [hasTools ? 'task' : 'question', 'result'] : ['beat']),
    ...(proof?.lines ?? []).map(() => 'proof'),
    ...after.map(() => 'beat'),
  ];
}

function countScreens({ id, text }: { id: string; text: string }) {
  const screens = stepsOnPath(readLesson(text).steps).flatMap(listScreens);
  const tasks = screens.filter((screen) => screen === 'task').length;
  return { id, screens: screens.length, tasks, firstTask: screens.indexOf('task') + 1 };
}

const counts = arrangeLessons(lessons)
  .filter(({ kind }) => kind === 'core')
  .flatMap((part) => part.lessons.map((lesson) => ({ part: part.id, ...countScreens(lesson) })));

function total(column: 'screens' | 'tasks'): number {
  return counts.reduce((sum, lesson) => sum + lesson[column], 0);
}

it('the core has few screens, and many tasks on the picture', () => {
  if (process.env.COUNTS) console.table([...counts, { screens: total('screens'), tasks: total('tasks') }]);
  expect(total('screens')).toBeLessThanOrEqual(280);
  expect(total('tasks')).toBeGreaterThanOrEqual(40);
});

it('each lesson of the core has a task on the picture within its first three screens', () => {
  expect(counts.filter(({ tasks, firstTask }) => tasks === 0 || firstTask > 3)).toEqual([]);
});

it.each(lessons.filter(({ id }) => STORY_LESSONS.includes(id)))(
  '$id has three tasks, and the first within three screens',
  ({ id, text }) => {
    const path = stepsOnPath(readLesson(text).steps);
    const tasks = path.filter(({ question }) => question?.key === 'task');
    const screens = path.flatMap(listScreens);
    const earlier = path.slice(0, path.indexOf(tasks[0])).flatMap(listScreens);
    const firstTask = earlier.length + tasks[0].before.length + 1;
    const onPicture = screens.filter((screen) => screen === 'task').length;
    if (process.env.COUNTS)
      console.log(id, { screens: screens.length, tasks: tasks.length, onPicture, firstTask });
    expect(tasks.length).toBeGreaterThanOrEqual(3);
    expect(firstTask).toBeLessThanOrEqual(3);
    expect(onPicture).toBeGreaterThanOrEqual(1);
  },
);

/** The classics, the chains and the lesson on corruption. */
const PLAYED_ON_THE_PICTURE = [
  'three-generals',
  'last-minute',
  'pass-it-on',
  'undecided',
  'how-deep',
  'votes-that-nobody-sends',
  'grows-not-final',
  'wrong-balance',
];

it('these lessons are short, and each has three tasks on the picture, the first within three screens', () => {
  const played = lessons.filter(({ id }) => PLAYED_ON_THE_PICTURE.includes(id)).map(countScreens);
  const screens = played.reduce((sum, lesson) => sum + lesson.screens, 0);
  if (process.env.COUNTS) console.table([...played, { screens }]);
  // A lesson leaves the course together with its protocol, so some may be missing.
  expect(played).not.toEqual([]);
  expect(played.filter(({ tasks, firstTask }) => tasks < 3 || firstTask > 3)).toEqual([]);
  expect(screens).toBeLessThanOrEqual(140);
});
