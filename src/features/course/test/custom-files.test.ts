/** A teacher's file travels in a link, alone or in a course, and in any language. */

import { afterEach, expect, it, vi } from 'vitest';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { encodeLink } from '../../../core/scenario/links/encoding.ts';
import { createEngine } from '../../../engine/engine.ts';
import { readChallenge } from '../challenges/model/challenge.ts';
import { challenges } from '../challenges/ui/built-in.ts';
import { noteGame } from '../challenges/ui/challenge-progress.ts';
import { parseLessonPlace } from '../frame/ui/lesson-place.ts';
import { lessonCalls } from '../lessons/ui/calls.ts';
import { coursePage } from '../pages/ui/course-screen.tsx';
import { customId, forStudents } from '../path/model/custom-file.ts';
import { hashOfFile, textInLink } from '../path/model/file-link.ts';
import { noteOutcome } from '../path/ui/lesson-progress.ts';
import { loadLinkReader } from '../path/ui/texts.ts';
import { headingAndRest } from '../script/model/caption.ts';

await loadLinkReader();

const lesson = '# 共识\n## Solution\nscenario: first-light\nsay: 这里有 {n} 个副本。\n## Two\nsay: Zwei.\n';
const [challenge] = challenges;

afterEach(() => vi.unstubAllGlobals());

it('a link gives the text back, with a step, a seed and presenting', () => {
  const hash = hashOfFile(lesson);
  expect(textInLink(`https://example.org/${hash}&seed=3`)).toEqual({ ok: true, value: lesson });
  const place = parseLessonPlace(`${hash.replace('?', '/2?')}&seed=3&present=1`);
  expect(place).toMatchObject({ step: 2, presenting: true, ref: { lesson: customId(lesson), seed: 3 } });
});

it.each([
  ['cut off', hashOfFile(lesson).slice(0, -5)],
  ['no text', `#/lesson/own?file=${encodeLink({})}`],
  ['too much text', hashOfFile(lesson + 'x'.repeat(300_000))],
  ['no file', '#/lesson/own'],
])('a link with %s gets one sentence', (_, hash) => {
  expect(parseLessonPlace(hash)).toEqual({ problem: expect.stringMatching(/^expected .*, found /) });
});

it('students get no solution and no comment, and their copy has the id of the teacher’s', () => {
  for (const { text } of challenges) {
    const copy = forStudents(`// secret\r\n${text.replaceAll('\n', '\r\n')}`);
    expect(copy).not.toMatch(/^(\/\/|move:)/m);
    expect(readChallenge({ id: '', text: copy })).toMatchObject({ solution: undefined, misconceptions: [] });
    expect(customId(copy)).toBe(customId(text));
  }
  expect(new Set(challenges.map(({ text }) => customId(text))).size).toBe(challenges.length);
  expect(forStudents(challenge.text.replaceAll('## ', '\u00a0##\u00a0'))).not.toContain('move:');
  expect(forStudents(lesson)).toBe(lesson);
});

it('a course shows what was done, also of a file that was played alone', () => {
  newStorage();
  const items = `=== challenge\n${challenge.text}\n=== lesson\n${lesson}\n=== challenge: ${challenge.id}`;
  const file = encodeLink(forStudents(`# Week 1\n${items}`));
  noteGame(customId(challenge.text), { seed: 1, turns: [], hints: 0 }, { liars: 0, moves: 2 });
  noteOutcome(parseLessonPlace(hashOfFile(lesson)).ref, 1, null);
  const { stops } = coursePage(file);
  expect(stops.map(({ done }) => done)).toEqual([true, false, false]);
  expect(parseLessonPlace(stops[1].hash)).toMatchObject({
    step: 2,
    course: { next: { hash: stops[2].hash } },
  });
});

it.each([
  ['It pays account 2. Nobody objects.', 'It pays account 2.'],
  ['领导者崩溃了。谁会发现？', '领导者崩溃了。'],
  [
    'Ein Fehler, z. B. ein Absturz, trifft den 2. Leader. Was nun?',
    'Ein Fehler, z. B. ein Absturz, trifft den 2. Leader.',
  ],
  ['Er sagt „Ja.“ Dann schweigt er.', 'Er sagt „Ja.“'],
  ['No end', 'No end'],
])('the heading of %j is its first sentence', (caption, heading) => {
  expect(headingAndRest(caption)).toEqual([heading, caption.slice(heading.length).trim()]);
});

it.each([
  ['de', '{who is up}: {n * 1000 | Stimme | Stimmen}, {who lies}', 'R0, R1, R2 und R3: 4.000 Stimmen, –'],
  ['zh', '{who is up}\n  有 {n | 票}', 'R0、R1、R2和R3 有 4 票'],
])('blanks follow the language %s', async (language, say, caption) => {
  const text = `# T\nlanguage: ${language}\n## S\nscenario: first-light\nsay: ${say}`;
  expect((await lessonCalls(createEngine()).lessonStep(text, {}, 1)).shot.caption).toBe(caption);
});
