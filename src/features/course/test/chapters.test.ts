/** The order of the course, its summaries, and the short ways through it. */
import { createElement } from 'react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { markup } from '../../../../test/support/app/render.ts';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { mergeChallengeProgress } from '../challenges/ui/challenge-progress.ts';
import { lastButton, parseLessonPlace } from '../frame/ui/lesson-place.ts';
import { ChapterEnd } from '../pages/ui/chapter-end.tsx';
import { chapterEntries, coreLessons, lessonToResume, unitEntries } from '../pages/ui/course.ts';
import { coursePage } from '../pages/ui/course-screen.tsx';
import { challengeEntries, challengesAfter } from '../pages/ui/entries.ts';
import { mainLink } from '../pages/ui/learn-screen.tsx';
import { learningPathEntries } from '../pages/ui/learning-paths.ts';
import { FoldedGroup } from '../pages/ui/lesson-group.tsx';
import { arrangeLessons, BANKS, SEQUEL } from '../path/model/curriculum.ts';
import { path } from '../path/ui/built-in.ts';
import { noteOutcome } from '../path/ui/lesson-progress.ts';
import { loadLinkReader } from '../path/ui/texts.ts';

beforeEach(() => void newStorage());
afterEach(() => vi.unstubAllGlobals());

/** Where the main button leads after the last step of the lesson at this address. */
function hashAfter(hash: string): string {
  const assign = vi.fn();
  vi.stubGlobal('location', { hash, assign });
  const place = parseLessonPlace(hash);
  lastButton({ ...place, step: place.outline.steps.length }).act();
  return assign.mock.calls[0][0];
}

const idsOf = (lessons) => lessons.map(({ outline }) => outline.id);
const unitOf = (id) => unitEntries().find((unit) => unit.id === id);

function finish(lessons): void {
  for (const { outline } of lessons)
    for (const { id } of outline.steps) noteOutcome({ lesson: outline.id }, id, true);
}

it('the units have each lesson once: the introduction, the core with Paxos after Raft, and the rest', () => {
  const units = unitEntries();
  expect(units.flatMap(({ lessons }) => idsOf(lessons)).sort()).toEqual(path.map(({ id }) => id).sort());
  expect([...new Set(units.map(({ kind }) => kind))]).toEqual(['introduction', 'core', 'optional']);
  expect(idsOf(units[0].lessons)).toEqual(['twenty-minutes']);
  const numbers = coreLessons().map(({ outline }) => outline.number);
  expect(numbers.join(' ')).toMatch(/^1.1 1.2 1.3 1.5 2.1 2.2 2.3 2.5 3.1 3.2 3.3 3.4 7.1 7.2 4.3 4.4/);
  expect(units.filter(({ id, figure }) => id === 'more' || figure === undefined)).toEqual([]);
});

it('a lesson that no unit names is optional, and a unit without lessons is left out', () => {
  expect(arrangeLessons([{ id: 'new' }, { id: 'election' }])).toMatchObject([
    { kind: 'core', lessons: [{ id: 'election' }] },
    { kind: 'optional', lessons: [{ id: 'new' }] },
  ]);
});

it('Continue takes the introduction and the core in their order, and no optional lesson', () => {
  const taken = [];
  finish(unitOf('introduction').lessons);
  for (let next = lessonToResume(); next && taken.length < path.length; next = lessonToResume()) {
    taken.push(next);
    finish([next]);
  }
  expect(idsOf(taken)).toEqual(idsOf(coreLessons()));
});

it('an optional topic that was begun is unfolded, and Continue finishes it before the core', async () => {
  const isUnfolded = async () =>
    /<details open/.test(await markup(createElement(FoldedGroup, { group: unitOf('more-pbft') }), {}));
  const [first, second, ...rest] = unitOf('more-pbft').lessons;
  expect(await isUnfolded()).toBe(false);
  noteOutcome({ lesson: first.outline.id }, 1, true);
  expect(await isUnfolded()).toBe(true);
  expect(lessonToResume().hash).toBe(`${first.hash}/${first.outline.steps[1].id}`);
  finish([first]);
  expect(lessonToResume().hash).toBe(second.hash);
  finish(coreLessons());
  expect(lessonToResume().hash).toBe(second.hash);
  finish([second, ...rest]);
  expect([await isUnfolded(), lessonToResume()]).toEqual([false, null]);
});

it('after the core, Learn leads to the ending until the banks are robbed', () => {
  const mainHash = () => mainLink(unitEntries(), lessonToResume() ?? undefined).hash;
  const [optional] = unitOf('more-pbft').lessons;
  noteOutcome({ lesson: optional.outline.id }, 1, true);
  finish(coreLessons());
  expect(mainHash()).toBe('#/learn/core/end');
  mergeChallengeProgress({ solved: BANKS, games: [] });
  expect(mainHash()).toContain(optional.hash);
});

it('a presented lesson leads on in the order of the course', () => {
  expect(hashAfter('#/lesson/raft-meets-a-liar?present=1')).toBe('#/lesson/duelling-proposers?present=1');
  expect(hashAfter('#/lesson/twenty-minutes?present=1')).toBe('#/lesson/one-decision?present=1');
});

it('each unit leads through its lessons to its end, where each has a summary', () => {
  for (const { lessons, endHash } of unitEntries()) {
    for (const [at, { outline, hash }] of lessons.entries())
      if (!SEQUEL.lessons.includes(outline.id))
        expect(hashAfter(hash)).toBe(lessons[at + 1]?.hash ?? endHash);
  }
  expect(path.filter(({ summary }) => summary === '').map(({ id }) => id)).toEqual([]);
});

it('the sequel leads through its lessons to its ending, and the last summary of the core to its own', async () => {
  const hashes = SEQUEL.lessons.map((id) => `#/lesson/${id}`);
  expect(hashes.map(hashAfter)).toEqual([...hashes.slice(1), '#/learn/sequel/end']);
  const ends = { group: unitOf('trade-offs'), next: unitOf('more-pbft') };
  expect(await markup(createElement(ChapterEnd, ends), {})).toContain('#/learn/core/end');
});

it.each([chapterEntries, unitEntries])('each challenge but the banks stands at one end of %o', (groups) => {
  const hashes = (entries) => entries.map(({ hash }) => hash).sort();
  expect(hashes(groups().flatMap(({ lessons }) => challengesAfter(lessons)))).toEqual(
    hashes(challengeEntries()).filter((hash) => !BANKS.some((id) => hash.endsWith(id))),
  );
});

it('the end links to wrong answers until they are right, and to lessons that are not finished', async () => {
  const missed = async () => {
    const html = await markup(createElement(ChapterEnd, { group: chapterEntries()[0] }), {});
    return html.match(/#\/lesson\/[^"]+/g);
  };
  const [skipped, ...taken] = chapterEntries()[0].lessons;
  for (const { outline } of taken)
    for (const { id } of outline.steps)
      noteOutcome({ lesson: outline.id }, id, outline.id !== 'one-liar' || id !== 7);
  expect(await missed()).toEqual([skipped.hash, '#/lesson/one-liar/7']);
  noteOutcome({ lesson: 'one-liar' }, 7, true);
  expect(await missed()).toEqual([skipped.hash]);
});

const ways = learningPathEntries().map(({ title, hash }) => {
  const { items, stops } = coursePage(hash.split('file=')[1]);
  return { title, end: hash, start: stops[0].hash, ids: items.map(({ id }) => id) };
});

it('only the end of PBFT’s story offers the sequel', async () => {
  const sequel = ways.find(({ ids }) => ids[0] === 'the-lock');
  const offering = [];
  for (const group of unitEntries()) {
    const html = await markup(createElement(ChapterEnd, { group }), {});
    if (html.includes(sequel.end)) offering.push(group.id);
  }
  expect(offering).toEqual(['view-change']);
});

it.each(ways)('Next follows the way "$title"', async ({ start, end, ids }) => {
  await loadLinkReader();
  const taken = [];
  const last = ids[0] === SEQUEL.lessons[0] ? '#/learn/sequel/end' : end;
  for (let hash = start; hash !== last && taken.length <= ids.length; hash = hashAfter(hash))
    taken.push(parseLessonPlace(hash).outline.id);
  expect(taken).toEqual(ids);
});

it.each([
  ['PBFT in an hour', 60],
  ['Raft in 40 minutes', 40],
])('"%s" keeps its time', (title, promised) => {
  const { ids } = ways.find((way) => way.title === title);
  const minutes = ids.reduce((sum, id) => sum + path.find((lesson) => lesson.id === id).minutes, 0);
  expect(minutes).toBeLessThanOrEqual(promised);
  expect(minutes).toBeGreaterThan(promised - 10);
});
