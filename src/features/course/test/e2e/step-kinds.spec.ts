/** Proofs, answers in the picture and numbers, from a teacher's file: alone, in a lecture and on paper. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import {
  currentBeat,
  feedback,
  mainButton,
  openCourse,
  pressInLesson,
  waitUntilIdle,
} from '../../../../../test/e2e/support/course.ts';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import { button } from '../../../../../test/e2e/support/page.ts';
import { STEP_KINDS } from '../../../../../test/support/step-kinds.ts';
import { hashOfFile } from '../../path/model/file-link.ts';

const HASH = hashOfFile(STEP_KINDS);
const TWO_RUNS = `# Two runs
## Compare
scenario: first-light
do: crash R3
until: c0 is answered
scenario: first-light
do: pause R3
until: c0 is answered
view: R1
beside: previous run
say: They look alike.
scenario: first-light
with: {"network": {"delayMs": 2}}
until: c0 is answered
show: diagram
say: This one is faster.`;
const pointAfter = (show: string) => `# A point
## Look
scenario: first-light
until: c0 is answered
show: ${show}
say: First there is no point.
point: Running: {number of who is up} >= Needed: {quorum}
say: Then it comes.`;
const litReplicas = (page: Page) => page.locator('.stage [data-focus=in]');
const currentLine = (page: Page) => page.locator('.proof [aria-current] b');
const field = (page: Page) => page.getByRole('textbox', { name: 'Your number' });

/** Clicks where a mark is drawn, once the button of this answer lies over it. */
async function clickMark(page: Page, selector: string, answer: string): Promise<void> {
  const labelOver = (mark: Element) => {
    const { x, y, width, height } = mark.getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height / 2)?.ariaLabel;
  };
  await expect.poll(() => page.locator(selector).evaluate(labelOver)).toBe(answer);
  await button(page, answer).click();
  await expect(button(page, answer)).toHaveAttribute('aria-pressed', 'true');
}

test(
  'kinds of step',
  journeyOnNewPage({
    'a click on a cell answers': async (page) => {
      await openCourse(page, HASH);
      await clickMark(page, '[role=gridcell][data-marks="cell 1 slot 1"]', 'slot 1 at R1');
      await expectNoAxeViolations(page);
      await pressInLesson(page);
      await expect(feedback(page)).toHaveAttribute('data-right', 'false');
      await expect(feedback(page)).toContainText(/slot 1 at R1.*slot 1 at R2/);
    },
    'Continue, pointing and the arrows light the lines of a proof, whose id is in the address': async (
      page,
    ) => {
      await pressInLesson(page);
      await pressInLesson(page);
      await expect(page).toHaveURL(/own\/5\?line=1/);
      await expect(litReplicas(page)).toHaveCount(3);
      await page.keyboard.press('ArrowRight');
      await expect(litReplicas(page)).toHaveCount(2);
      await page.locator('.proof button').first().hover();
      await expect(litReplicas(page)).toHaveCount(3);
      await mainButton(page).hover();
      await expect(litReplicas(page)).toHaveCount(2);
      await expectNoAxeViolations(page);
      await pressInLesson(page, page.locator('.proof button').first());
      await expect(currentLine(page)).toHaveText('1');
      await pressInLesson(page);
      await pressInLesson(page);
      await expect(page.locator('.timeline.is-figure')).toBeVisible();
    },
    'a number is typed, and other text gets a sentence': async (page) => {
      await pressInLesson(page);
      await field(page).fill('many');
      await mainButton(page).click();
      await expect(page.getByRole('alert')).toContainText('many');
      await field(page).fill('4');
      await field(page).press('Enter');
      await expect(feedback(page)).toHaveAttribute('data-right', 'true');
      await expect(mainButton(page)).toBeFocused();
      await waitUntilIdle(page);
    },
    'a row of a card and a replica are places too, and progress is kept by id': async (page) => {
      await pressInLesson(page);
      await clickMark(page, '.card-box [data-marks*=" B "]', 'the proposal');
      await pressInLesson(page);
      await pressInLesson(page);
      await page.locator('.answer-place').first().press('Enter');
      await expect(mainButton(page)).toHaveAttribute('aria-disabled', 'false');
      await pressInLesson(page);
      const stored = await page.evaluate(() => JSON.parse(localStorage['quorumscope.lessons.6']));
      expect(Object.values(stored)).toEqual([{ 1: 'wrong', 2: 'right', 3: 'right', 4: 'right', 5: 'seen' }]);
    },
    'the speaker leads through a proof, and types the number of the class': async (page) => {
      await page.goto(`./${HASH.replace('own?', 'own/5?present=1&line=2&')}`);
      await expect(currentLine(page)).toHaveText('2');
      const [speaker] = await Promise.all([
        page.waitForEvent('popup'),
        button(page, 'Speaker’s window').click(),
      ]);
      await expect(currentLine(speaker)).toHaveText('2');
      await button(speaker, 'Next').click();
      await expect(currentLine(page)).toHaveText('3');
      await button(speaker, 'Next').click();
      await field(speaker).fill('3');
      await field(speaker).press('Enter');
      await expect(feedback(page)).toContainText(/3.*4/);
      await speaker.close();
    },
    'two runs show equal inboxes, and then their durations on one axis': async (page) => {
      await openCourse(page, hashOfFile(TWO_RUNS));
      await expect(page.locator('[data-verdict=equal] .inbox')).toHaveCount(2);
      await expectNoAxeViolations(page);
      await page.goto(`./${hashOfFile(TWO_RUNS)}&beat=2`);
      await expect(page.locator('.time-duration')).toHaveText(['100 ms', '10 ms']);
      const [slow, fast] = await page
        .locator('.time-span')
        .evaluateAll((spans) => spans.map((span) => span.getBoundingClientRect().width));
      expect(slow / fast).toBeCloseTo(10);
    },
    'a picture keeps its place and its size when the point of its step comes': async (page) => {
      for (const show of ['board', 'votes', 'diagram', 'ring']) {
        await page.goto(`./${hashOfFile(pointAfter(show))}`);
        await expect(currentBeat(page)).toContainText('First');
        await waitUntilIdle(page);
        const picture = page.locator(show === 'ring' ? '.picture-ring' : '.picture-board.shown');
        const before = await picture.boundingBox();
        await pressInLesson(page);
        await expect(page.locator('.point > svg')).toBeVisible();
        expect(await picture.boundingBox(), show).toEqual(before);
      }
    },
    'the handout has a picture for each line, and the number only in its key': async (page) => {
      await page.goto(`./${HASH}&handout=1`);
      await page.waitForSelector('.handout[data-busy=false]');
      await page.getByLabel('Add the answers').check();
      await expect(page.locator('.handout-line .handout-figure > *')).toHaveCount(3);
      await expect(page.locator('.handout-text:has(.handout-number) > ul')).toHaveCount(0);
      await expect(page.locator('.handout-answers strong')).toHaveText([
        'slot 1 at R2',
        '4',
        'the proposal',
        'R0',
      ]);
    },
  }),
);
