/** Files of the course that a visitor opens: progress from another browser, and a teacher's own. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { pageOnFake } from '../../../../test/support/app/page-on-fake.ts';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { createEngine } from '../../../engine/engine.ts';
import { challenges } from '../challenges/ui/built-in.ts';
import { noteGame, savedProgress, solvedChallenges } from '../challenges/ui/challenge-progress.ts';
import { openCourseFile, progressText } from '../pages/ui/open-file.ts';
import { forStudents } from '../path/model/custom-file.ts';
import { hashOfFile } from '../path/model/file-link.ts';
import { path } from '../path/ui/built-in.ts';
import { lessonProgress, noteOutcome } from '../path/ui/lesson-progress.ts';

const engine = createEngine();

async function open(name: string, text: string, expected?: 'lesson' | 'progress') {
  const page = pageOnFake({ engine });
  const isTaken = await openCourseFile(page, new File([text], name), expected);
  const [notice] = Object.values(page.store.getState().notices);
  return { isTaken, hash: location.hash, problem: notice?.tone === 'problem' ? notice.text : null };
}

beforeEach(() => {
  newStorage();
  vi.stubGlobal('location', { hash: '#/', assign: (hash) => Object.assign(location, { hash }) });
});
afterEach(() => vi.unstubAllGlobals());

it('progress from another browser is added, and of two results the better one stays', async () => {
  const game = { seed: 1, turns: [], hints: 0 };
  noteOutcome({ lesson: 'a' }, 1, true);
  noteOutcome({ lesson: 'a' }, 2, false);
  noteOutcome({ lesson: 'a', replicas: 7 }, 1, null);
  noteGame('x', game, { liars: 0, moves: 2 });
  const exported = progressText();
  newStorage().set('quorumscope.challenges.1', '["y"]');
  for (const step of [1, 2, 3]) noteOutcome({ lesson: 'a' }, step, step > 1);
  noteGame('x', game, { liars: 0, moves: 5 });
  expect(await open('renamed.txt', exported)).toEqual({ isTaken: true, hash: '#/learn', problem: null });
  expect(lessonProgress()).toEqual({ a: { 1: 'right', 2: 'right', 3: 'right' }, 'a?n=7': { 1: 'seen' } });
  expect([solvedChallenges(), savedProgress('x')?.best?.moves]).toEqual([['y', 'x'], 2]);
});

it.each([
  ['', /found the end/],
  ['{"version": 1}', /Export/],
  ['{"progress": 2}', /version 1, found 2/],
  ['{"progress": 1,\n"lessons": {"a": {"1": "right",\n"2": "yes"}}}', /"yes", in line 3/],
  ['{"progress": 1, "lessons": {"a": {"1": "right"}}, "challenges": {"solved": 3}}', /challenges, found 3/],
])('bad progress changes nothing, and gets one sentence: %j', async (text, cause) => {
  expect((await open('p.json', text, 'progress')).problem).toMatch(cause);
  expect(lessonProgress()).toEqual({});
});

it('a lesson and a challenge are known by their content, and played', async () => {
  const lesson = '# Mine\n## One\nscenario: first-light\nsay: Here are {n} replicas.';
  expect(await open('a.txt', lesson)).toEqual({
    isTaken: true,
    hash: hashOfFile(`${lesson}\n`),
    problem: null,
  });
  const played = await open('b.lesson.txt', challenges[0].text, 'lesson');
  expect(played).toEqual({ isTaken: true, hash: hashOfFile(forStudents(challenges[0].text)), problem: null });
});

it('a mistake is named under Teach, with its file and line', async () => {
  const { hash, problem } = await open('mine.lesson (2).txt', `${path[0].title}\n`);
  expect([hash, problem]).toEqual(['#/teach', expect.stringMatching(/^mine\.lesson \(2\)\.txt: .*line 1/i)]);
});

it('a course is played first too, and a mistake has its line in the course', async () => {
  const course = '# Week\n=== lesson\n# Mine\n## One\nscenario: first-light\nsay: Here are {m} replicas.';
  expect((await open('week.txt', course)).problem).toMatch(/line 6/);
});

it.each([
  ['rows.txt', '# Monday\nkind,account,amount\ndeposit,1,5'],
  ['run.json', '{"version": 1, "expect": {"verdicts": {"progress": "holds"}}}'],
])('%s is left to the sandbox', async (name, text) => {
  expect(await open(name, text)).toEqual({ isTaken: false, hash: '#/', problem: null });
});

it('more progress pushes out none', async () => {
  noteGame('first', { seed: 1, turns: [], hints: 0 }, { liars: 0, moves: 1 });
  noteOutcome({ lesson: 'first' }, 1, true);
  const ids = Array.from({ length: 500 }, (_, index) => `own-${index}`);
  const lessons = Object.fromEntries(ids.map((id) => [id, { 1: 'seen' }]));
  const games = ids.map((id) => ({ id, game: { seed: 1, turns: [], hints: 0 } }));
  await open('progress.json', JSON.stringify({ progress: 1, lessons, challenges: { solved: ids, games } }));
  expect(solvedChallenges()).toEqual(['first', ...ids]);
  expect([lessonProgress().first, savedProgress('first')?.best]).toEqual([
    { 1: 'right' },
    { liars: 0, moves: 1 },
  ]);
});
