/**
 * Takes the whole course as a student on a train would: offline, and with the keyboard alone, on a phone and
 * on a small laptop. Each beat fails like the walk of all screens, and also if its text, its card or the main
 * button is not whole in sight, if any text is under 12 px, if the focus or a value of its point is not
 * drawn, if a mark covers a label, and if a phone shows over twelve controls. With a size such as
 * `WALK=1366x650` before the command, it takes that window and runs every answer. `LESSONS=2,4.1` takes only
 * these chapters and lessons. CI takes only a sample of the lessons, and the windows take turns.
 */

import { expect, type Page, test } from '@playwright/test';
import { fromRoot } from '../../../../../scripts/run.mjs';
import { serve } from '../../../../../scripts/static-server.mjs';
import { lookAtBeat } from '../../../../../test/e2e/support/beat-faults.ts';
import { watchCanvases } from '../../../../../test/e2e/support/canvas-words.ts';
import { waitUntilIdle } from '../../../../../test/e2e/support/course.ts';
import { withoutErrors } from '../../../../../test/e2e/support/journey.ts';
import { expectReadable } from '../../../../../test/e2e/support/layout-faults.ts';
import { hasten } from '../../../../../test/e2e/support/open.ts';
import { chosenLessons, lessons, sampleLessons } from '../../../../../test/support/course.ts';
import { isSoak } from '../../../../../test/support/suite.ts';
import { arrangeLessons, SEQUEL } from '../../path/model/curriculum.ts';
import { pathPositions } from '../../path/model/step-path.ts';

const ALL = process.env.WALK !== undefined;
const SIZES = ALL ? [process.env.WALK] : ['390x664', '1366x650'];
const IS_SAMPLE = !isSoak && !ALL && process.env.LESSONS === undefined;
const IS_WHOLE = !IS_SAMPLE && chosenLessons.length === lessons.length;

const MAIN = '.course-buttons .primary';
const BACK = '.course-buttons > button:first-of-type';
const FIELD = '.course-answers input';
const HELP = '.task-help[aria-expanded=false]';
const LIST = '.course-answers select';

test.use({ reuseContext: false, serviceWorkers: 'allow', reducedMotion: 'reduce' } as object);

for (const [turn, size] of SIZES.entries())
  test(`the course at ${size}, offline and by keyboard`, async ({ page }) => {
    test.setTimeout(ALL ? 0 : 3_600_000);
    const taken = IS_SAMPLE
      ? sampleLessons.filter((_, at) => at % (2 * SIZES.length) === turn)
      : chosenLessons;
    const [width, height] = size.split('x').map(Number);
    await page.setViewportSize({ width, height });
    await watchCanvases(page);
    await hasten(page);
    const { address, close } = await serve({ root: fromRoot('dist'), base: '/', port: 0 });
    await page.goto(address);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { polling: 100 });
    await close();
    await withoutErrors(page, async () => {
      await page.goto(`${address}#/lesson/${taken[0].id}`);
      await page.reload();
      for (const unit of arrangeLessons(taken)) {
        // Only the core follows from the summary before it.
        if (unit.kind !== 'core') await page.goto(`${address}#/lesson/${unit.lessons[0].id}`);
        for (const [at, lesson] of unit.lessons.entries()) {
          // A lesson of the sequel leads to the next one of the sequel, and not of its unit.
          const followsSequel = SEQUEL.lessons.includes(unit.lessons[at - 1]?.id);
          if (!IS_WHOLE || followsSequel) await page.goto(`${address}#/lesson/${lesson.id}`);
          await test.step(lesson.id, () => take(page, lesson));
        }
        if (IS_WHOLE) await leaveSummary(page);
      }
      if (IS_WHOLE) await expect(page.locator('.topics')).toBeFocused();
      for (const lesson of IS_SAMPLE ? [] : taken)
        for (const [at, { id, isOptional }] of lesson.steps.entries()) {
          if (!isOptional) continue;
          await page.goto(`${address}#/lesson/${lesson.id}/${id}`);
          await take(page, lesson, [at + 1]);
        }
    });
  });

async function leaveSummary(page: Page): Promise<void> {
  await expect(page.locator('.chapter-end')).toBeFocused();
  await expectReadable(page, page.url());
  await press(page, '.chapter-end .primary', 'Tab');
  await expect(page.locator('.chapter-end')).toHaveCount(0);
}

async function take(
  page: Page,
  { id, text, steps }: (typeof lessons)[number],
  positions = pathPositions(steps),
): Promise<void> {
  await waitUntilIdle(page);
  for (const step of positions) {
    const words = await page.evaluate(wordsOfStep, [text, step] as const);
    for (const [at, beat] of words.beats.entries()) {
      const where = `${id}/${steps[step - 1].id}`;
      // A list stands in for the places until they are drawn, and it takes more room.
      if (at === words.main && words.answers[0]?.mark)
        await expect.soft(page.locator('.answer-place'), where).toHaveCount(words.answers.length);
      await look(page, beat, `${where}?beat=${at + 1}`);
      if (at === words.main) await takeQuestionOrProof(page, words, where);
      await press(page, MAIN, 'Tab');
    }
  }
}

async function takeQuestionOrProof(
  page: Page,
  { beats, main, lines, answers, isUnlisted },
  where: string,
): Promise<void> {
  for (const [at, line] of lines.entries()) {
    await press(page, MAIN, 'Tab');
    await look(page, line, `${where}?line=${at + 1}`);
  }
  const right = answers.find(({ isRight }) => isRight);
  // Such a task has no list of answers, and its main button shows the solution.
  if (isUnlisted) {
    await press(page, MAIN, 'Tab');
    return look(page, right, `${where}?ran=1`);
  }
  for (const answer of right ? [...answers.filter((candidate) => ALL && candidate !== right), right] : []) {
    await (answer.number === undefined ? choose(page, answers.indexOf(answer)) : type(page, answer.text));
    await press(page, MAIN, 'Tab');
    await look(page, answer, `${where}, ${answer.text}`);
    if (answer === right) continue;
    await press(page, BACK, 'Shift+Tab');
    await look(page, beats[main], where);
  }
}

/** Runs in the page. The sessions of a step stay there, because they are large. */
async function wordsOfStep([file, number]: readonly [string, number]) {
  const { before, shot, after, answers, order, proof, hasDeliveries, hasSizes, slider } =
    await quorumscope.player.engine.feature('course/lessons', 'lessonStep', [file, {}, number]);
  const told = ({ caption, point }) => ({ caption, point });
  const isUnlisted = Boolean(hasDeliveries || hasSizes || slider);
  // The later beats go on from the right answer that the walk takes.
  const offered = isUnlisted ? answers : order.map((at) => answers[at]);
  const later = offered.find(({ isRight }) => isRight)?.after ?? after;
  return {
    beats: [...before, shot, ...later].map(told),
    main: before.length,
    isUnlisted,
    lines: proof?.lines.map(told) ?? [],
    answers: offered.map(({ shot, after: _after, ...rest }) => ({ ...rest, ...told(shot) })),
  };
}

async function choose(page: Page, answer: number): Promise<void> {
  // A task with tools lists its answers on request.
  if (await page.evaluate((help) => document.querySelector(help) !== null, HELP))
    await press(page, HELP, 'Shift+Tab');
  if (await page.evaluate((list) => document.querySelector(list) === null, LIST))
    return press(page, '.course-answers > button, .answer-place', 'Shift+Tab', answer);
  await reach(page, LIST, 'Shift+Tab');
  for (let down = 0; down <= answer; down++) await page.keyboard.press('ArrowDown');
}

async function type(page: Page, text: string): Promise<void> {
  await reach(page, FIELD, 'Shift+Tab');
  await page.keyboard.type(text);
}

async function press(page: Page, selector: string, key: string, nth = 0): Promise<void> {
  await reach(page, selector, key, nth);
  await page.keyboard.press('Enter');
}

/** It asks the page itself: a locator costs several times as much, and the course has a thousand keys. */
async function reach(page: Page, selector: string, key: string, nth = 0): Promise<void> {
  const isFocused = `document.querySelectorAll('${selector}')[${nth}] === document.activeElement`;
  for (let presses = 0; !(await page.evaluate(isFocused)); presses++) {
    if (presses > 40) throw new Error(`${key} does not reach ${selector}`);
    await page.keyboard.press(key);
  }
}

/** A short column shows a beat in several parts: first its text, and then its question. */
async function look(page: Page, beat, where: string): Promise<void> {
  for (let part = 1; await lookAtBeat(page, beat, where); part++) {
    if (part > 3) throw new Error(`the text of ${where} does not end`);
    await press(page, MAIN, 'Tab');
  }
}
