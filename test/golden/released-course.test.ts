/**
 * What teachers and students hold from the releases still counts: links, stored progress and the data of
 * course sites. They wrote the files in released/, so they are never rewritten. The slow test beside
 * this one plays the lessons and challenges.
 */
import { describe, expect, it } from 'vitest';
import {
  savedProgress,
  solvedChallenges,
} from '../../src/features/course/challenges/ui/challenge-progress.ts';
import { lessonEntries } from '../../src/features/course/pages/ui/course.ts';
import { readCourse } from '../../src/features/course/path/model/course.ts';
import { customId, forStudents } from '../../src/features/course/path/model/custom-file.ts';
import { textInLink } from '../../src/features/course/path/model/file-link.ts';
import { readProgressFile } from '../../src/features/course/path/model/progress-file.ts';
import { lessonProgress } from '../../src/features/course/path/ui/lesson-progress.ts';
import { readItem } from '../../src/features/course/path/ui/linked.ts';
import {
  computeResult,
  parseWork,
  stepsWithQuestions,
} from '../../src/features/teaching/sites/model/work.ts';
import { restoreProgress } from '../support/app/kept-progress.ts';
import { challenges, courses, lessons, progresses } from '../support/released.ts';

it.each([...lessons, ...challenges, ...courses])('$id opens from its link, with its id', (file) => {
  expect(customId(file.text)).toBe(file.ownId);
  if (!file.link) return;
  // A released link has the speaker's notes, which the students' copy now leaves out.
  const listNotes = (text: string) => text.match(/^notes:.*/gm);
  const opened = textInLink(file.link).value;
  expect(forStudents(opened)).toBe(forStudents(file.text));
  expect(listNotes(opened)).toEqual(listNotes(file.text));
  expect(customId(opened)).toBe(file.ownId);
});

describe.each(progresses)('progress of edition $edition', (progress) => {
  const exported = JSON.parse(progress.file);

  it('keeps every lesson finished, and every challenge solved with its game and score', () => {
    restoreProgress(progress.localStorage);
    const done = lessonEntries().flatMap(({ outline, done }) => (done ? outline.id : []));
    expect(done).toEqual(expect.arrayContaining(Object.keys(exported.lessons)));
    expect(lessonProgress()).toMatchObject(exported.lessons);
    expect(solvedChallenges()).toEqual(exported.challenges.solved);
    for (const game of exported.challenges.games) expect(savedProgress(game.id)).toMatchObject(game);
  });

  it('is read from its exported file', () => {
    expect(readProgressFile(progress.file)).toMatchObject({ ok: true, value: exported });
  });
});

it.each(courses)('$id has its items, and a course site’s data keep their score', (course) => {
  const { items } = readCourse(course.text);
  expect(items.map(({ id }) => id)).toEqual(course.items);
  const parts = items.map((item) => ({
    id: item.id,
    asks: readItem(item, (file) => (item.kind === 'lesson' ? stepsWithQuestions(file) : null)),
  }));
  const work = parseWork(course.suspendData, parts, 'Ada');
  expect(computeResult(parts, work)).toEqual(course.result);
  expect(work.handIns).toHaveLength(course.handIns);
});
