/** A task with `tools: slider`, on the manual's example. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fromRoot } from '../../../../../scripts/run.mjs';
import { service } from '../../lessons/service.ts';

const manual = readFileSync(fromRoot('src/features/course/docs/reference/lessons.md'), 'utf8');
const TEXT = `# Slider\n${/## Overdraw the account[^`]*/.exec(manual)[0]}`;

const play = (did?: string, text = TEXT) => service().lessonStep.full(text, {}, 1, did);

it.each([
  ['100', false],
  ['120', true],
])('runs and judges the learner’s number %s', async (did, isRight) => {
  const { answers } = await play(did);
  expect(answers[2]).toMatchObject({ isRight, shot: { caption: expect.stringContaining(did) } });
  expect(answers[2].shot.session.session.commands[0].row.amount).toBe(did);
});

it('starts at the number that its name has before the task', async () => {
  const named = await play(undefined, TEXT.replace('scenario: bank', 'scenario: bank\nlet: amount = 60'));
  expect([(await play()).slider.start, named.slider.start]).toEqual([undefined, 60]);
});

it('leaves a number that no answer explains to the narrator', async () => {
  const { answers } = await play('60', TEXT.replace('when: c0 believes "paid"', 'when: amount = 40'));
  expect(answers[2]).toMatchObject({ isRight: false, isNarrated: true });
});

it.each(['0', '30', '220', '-20', '2e1', 'crash:1'])('opens untouched with did=%s', async (did) => {
  expect((await play(did)).attempt).toBeUndefined();
});

it.each([
  [' | Payment in USD', ''],
  ['by 20', 'by 0'],
  ['to 200', 'to 210'],
  ['to 200', 'to 20'],
  ['slider amount', 'slider other'],
  ['when: c0 believes "paid"', ''],
])('finds the mistake if "%s" becomes "%s"', async (right, wrong) => {
  expect((await play(undefined, TEXT.replace(right, wrong))).problem).toMatch(/slider.*at line/);
});
