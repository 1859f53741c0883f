/** What the introduction promises a beginner: little reading between two actions, and few new words. */
import { beforeAll, expect, it } from 'vitest';
import { ROOT } from '../../scripts/run.mjs';
import { courseFiles } from '../../src/cli/course-text.ts';
import type { PlayedStep } from '../../src/course/lessons/model/played.ts';
import { parseOutline } from '../../src/course/path/model/path.ts';
import { playLessonText } from '../support/course.ts';
import { shotsOf } from '../support/focus-gaps.ts';

const outline = parseOutline(courseFiles(ROOT, 'lesson').find(({ id }) => id === 'twenty-minutes'));
let steps: PlayedStep[];

beforeAll(async () => {
  steps = await playLessonText(outline.text);
}, 300_000);

it('asks for an action on its first screen, and then on at least every third one', () => {
  // "?" is a screen on which the learner acts or answers, and "." one that only tells.
  const screens = steps
    .map(
      ({ before, question, after }) =>
        '.'.repeat(before.length) + (question ? '?.' : '.') + '.'.repeat(after.length),
    )
    .join('');
  expect(screens).toMatch(/^(\?\.{1,2})+$/);
});

it('introduces at most eight terms, and uses none before its step', () => {
  const listed = outline.steps.flatMap(({ terms }, step) => terms.map((term) => ({ term, step })));
  // Only a learner who has caused a fork reads that word, so its step cannot list it.
  const terms = [{ term: 'fork', step: 0 }, ...listed];
  expect(terms.length).toBeLessThanOrEqual(8);
  for (const { term, step } of terms) {
    const earlier = steps.slice(0, step).flatMap(shotsOf);
    expect(earlier.map(({ caption }) => caption).join(' ')).not.toMatch(new RegExp(`\\b${term}`, 'i'));
  }
});

it('says at most 45 words at a time', () => {
  const captions = steps.flatMap(shotsOf).map(({ caption }) => caption);
  expect(captions.filter((caption) => caption.split(' ').length > 45)).toEqual([]);
});

it('offers the liar’s options in each of its tasks with the Lie tool', () => {
  const lying = steps.filter(({ tools }) => tools?.[0].tool === 'lie');
  expect(lying.map(({ lie }) => lie !== undefined)).toEqual([true, true, true]);
});
