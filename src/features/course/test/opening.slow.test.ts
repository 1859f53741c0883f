/** What the introduction promises a beginner: little reading between two actions, and few new words. */
import { beforeAll, expect, it } from 'vitest';
import { ROOT } from '../../../../scripts/run.mjs';
import { playLessonText } from '../../../../test/support/course.ts';
import { shotsOf } from '../../../../test/support/focus-gaps.ts';
import { playMoves } from '../../../../test/support/runs/task-moves.ts';
import { PageRun } from '../../../session/run/page-run.ts';
import { readSession } from '../../../session/run/page-session.ts';
import { courseFiles } from '../cli/course-text.ts';
import type { PlayedStep } from '../lessons/model/played.ts';
import { withSizes } from '../lessons/service/sizes.ts';
import { parseOutline } from '../path/model/path.ts';
import { parseClaim } from '../script/service/expressions.ts';

const outline = parseOutline(courseFiles(ROOT, 'lesson').find(({ id }) => id === 'twenty-minutes'));
const tasks = new Map();
let steps: PlayedStep[];

beforeAll(async () => {
  steps = (await playLessonText(outline.text, {}, tasks)).filter(({ isOptional }) => !isOptional);
}, 300_000);

it('asks for an action on its first screen, and then on at least every third one', () => {
  // "?" is a screen on which the learner acts or answers, and "." one that only tells.
  const screens = steps
    .map(
      ({ before, question, after }) =>
        '.'.repeat(before.length) + (question ? '?.' : '.') + '.'.repeat(after.length),
    )
    .join('');
  // One more screen at the end says what is still open.
  expect(screens).toMatch(/^(\?\.{1,2})+\.$/);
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

it('runs only the rules that it has told: one round of votes, under one leader', async () => {
  // The first three steps draw no messages.
  for (const { shot } of steps.slice(3).flatMap(({ answers }) => answers)) {
    const run = await PageRun.begin(readSession({ kind: 'json', value: shot.session }), null, null);
    await run.extend(() => run.length >= shot.to);
    const claim = parseClaim('nobody sends COMMIT and nobody times out', { run, names: new Map() });
    expect(claim({ run, from: 0, to: shot.to }), shot.caption).toBe(true);
  }
});

it('explains every choice of sizes, and accepts only seven replicas with a quorum of five', async () => {
  const played = steps.find(({ hasSizes }) => hasSizes);
  const wording = ({ shot }) => shot.caption.replace(/\d+/g, '');
  for await (const { did, answers } of playMoves(played, tasks.get(played))) {
    const [n, q] = did.match(/\d+/g).map(Number);
    const outcome = [2 * q - n <= 2, q > n - 2, n === 7, n > 7].indexOf(true);
    expect(answers.map(wording), did).toEqual([wording(played.answers[outcome])]);
    expect(answers[0].shot.show).toBe(`quorums n = ${n}, f = 2, q = ${q}`);
    expect(answers[0].isRight).toBe(did === 'n7q5');
  }
});

it('a task with sizes needs the figure, and judges a choice that its author did not foresee', async () => {
  const step = outline.text.split(/^(?=## )/m).find((text) => text.includes('tools: sizes'));
  const text = `# Sizes\n${step.replace(/^id: .*/m, 'scenario: bank').replace(/^ +when: .*\n/gm, '')}`;
  const [played] = await playLessonText(text, {}, tasks);
  for (const did of ['n7q5', 'n5q4', 'n99q0', 'nonsense']) {
    const { answers } = await withSizes(played, tasks.get(played), did);
    expect(answers[played.answers.length].isRight).toBe(did === 'n7q5');
  }
  await expect(playLessonText(text.replace(/^show: .*/m, 'show: ring'))).rejects.toThrow(/"quorums".*ring/);
});
