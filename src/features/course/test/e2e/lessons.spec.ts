/** What a learner can do in a lesson. Its file is written here, as a teacher's would be. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import {
  currentBeat,
  feedback,
  mainButton,
  openCourse,
  pressInLesson,
  readToEnd,
  releasedLesson,
  waitUntilIdle,
} from '../../../../../test/e2e/support/course.ts';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import { button, replica } from '../../../../../test/e2e/support/page.ts';
import { findTip } from '../../../../../test/e2e/support/tips.ts';
import { BEATS } from '../../../../../test/support/beats.ts';
import {
  COURSE,
  findWrongLanguages,
  STAGE,
  LESSON as TRANSLATED,
} from '../../../../../test/support/translated.ts';
import { encodeStageLink } from '../../../workshop/model/stage-link.ts';
import { hashOfFile } from '../../path/model/file-link.ts';

const LESSON = `# <b>Mine</b>
## Predict
scenario: first-light
say: <img src=x> stays text.
ask: Who decides?
- Everybody
  right if: everybody decides
- Nobody
  right if: nobody decides
until: all is done
explain: {number of who decides} decided.
## Act
scenario: first-light
with: 7 replicas
say: Delay the payment.
task: Whom do you crash?
- {it}
  for: all
do: crash {it}
until: 200 ms pass
right if: c0 waits
explain: {it} is down.
## Tell
view: R1
say: It happened.
source: A report https://example.org/report`;

const SLIDER = `# Overdraw
## Pay
scenario: bank
say: ${'This text fills the column of a phone. '.repeat(10)}
task: Get a payment refused.
tools: slider amount from 20 to 200 by 20 | Amount
${[40, 160]
  .map(
    (amount) => `- Pay ${amount} USD.
  when: amount > 0
  let: amount = ${amount}
  do: pay {amount} USD from account 1 to account 2 by c0
  until: c0 is answered`,
  )
  .join('\n')}
explain: It asked for {amount} USD.
right if: c0 believes "refused"
attack works if: c0 believes "refused"
## Other runs
scenario: bank
say: This is the second run.
scenario: bank
say: This is the third run.`;

const player = (page: Page) =>
  page.evaluate(() => {
    const { isAsking, frame } = quorumscope.player.store.getState();
    const cursor = quorumscope.player.store.getState().frame?.cursor ?? 0;
    return { cursor, isAsking, viewer: frame?.viewer };
  });

test(
  'lessons',
  journeyOnNewPage({
    'a teacher’s file plays, and its text stays text': async (page) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto('./#/teach');
      const file = { name: 'mine.lesson.txt', mimeType: 'text/plain', buffer: Buffer.from(LESSON) };
      await page.locator('main input[type=file]').first().setInputFiles(file);
      await expect(currentBeat(page)).toHaveText('<img src=x> stays text.');
      await page.reload();
      await waitUntilIdle(page);
      expect(await player(page)).toMatchObject({ isAsking: true });
    },
    'a wrong answer is shown beside the right one, and the sandbox leads back to it': async (page) => {
      await button(page, 'Nobody').click();
      await pressInLesson(page);
      await expect(currentBeat(page)).toHaveText('4 decided.');
      const wrong = page.locator('.course-feedback[data-right=false]');
      await expect(wrong).toContainText(/Nobody.*Everybody/);
      await expectNoAxeViolations(page);
      const { cursor, isAsking } = await player(page);
      expect(isAsking).toBe(false);
      await page.getByRole('link', { name: 'Try it in the sandbox' }).click();
      await expect
        .poll(() => page.evaluate(() => quorumscope.store.getState().frame?.cursor ?? 0))
        .toBe(cursor);
      await page.goBack();
      await expect(wrong).toBeVisible();
      await waitUntilIdle(page);
    },
    'a replica is an answer, and a wrong act is tried again': async (page) => {
      await pressInLesson(page);
      await expect(mainButton(page)).toHaveAttribute('aria-disabled', 'true');
      await replica(page, 3).press('Enter');
      await expect(page.getByRole('combobox', { name: 'Answer' })).toHaveValue('3');
      await pressInLesson(page);
      await expect(replica(page, 3)).toHaveAccessibleName(/down|crashed/);
      await pressInLesson(page, button(page, 'Try again'));
      await page.getByRole('combobox', { name: 'Answer' }).selectOption('R0');
      await pressInLesson(page);
      await expect(mainButton(page)).toHaveText('Continue');
    },
    'a presented lesson fills the window, and follows a remote control': async (page) => {
      await button(page, 'Present').click();
      await expect(page.getByRole('banner')).toBeHidden();
      await waitUntilIdle(page);
      await page.keyboard.press('PageDown');
      await expect(page).toHaveURL(/own\/3\?present=1/);
      await expect(page.getByRole('link', { name: 'A report' })).toHaveAttribute('href', /example\.org/);
      expect(await player(page)).toMatchObject({ viewer: 1 });
      const text = page.getByRole('region', { name: 'Text' });
      await text.press('Shift');
      await expect(text).toHaveCSS('outline-color', 'rgba(0, 0, 0, 0)');
      await expect(text).not.toHaveCSS('box-shadow', 'none');
      await page.keyboard.press('Escape');
      await expect(page.getByRole('banner')).toBeVisible();
    },
    'a name in the caption and its things in the picture mark each other': async (page) => {
      await openCourse(page, releasedLesson('one-liar', 4));
      const [name, pointed] = [page.locator('.caption-name', { hasText: /^B$/ }), '[data-focus=pointed]'];
      await expect(page.locator('.focus-status')).toContainText('slot 1 at R1, R2 and R3');
      await expect(page.locator('[role=gridcell][aria-current]')).toHaveCount(3);
      await name.hover();
      await expect(page.locator(`[role=gridcell]${pointed}`)).toHaveAccessibleName(/^slot 1: B/);
      await page
        .getByRole('gridcell', { name: /^slot 1: A/ })
        .last()
        .hover();
      await expect(page.locator(`.caption-name${pointed}`)).toHaveText('A');
      await expectNoAxeViolations(page);
    },
    'a double click goes one beat on, where a letter is a chip and a new term explains itself': async (
      page,
    ) => {
      await openCourse(page, hashOfFile(BEATS));
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('The vote');
      await pressInLesson(page);
      await page.mouse.down({ clickCount: 2 });
      await page.mouse.up({ clickCount: 2 });
      await expect(page.locator('.step-beat .value-chip')).toHaveText('A');
      await page.locator('.step-beat b .term').hover();
      await expect(page.getByRole('tooltip')).toBeVisible();
      // Orca would leave a button out when it announces the paragraph.
      await expect(page.locator('.step-beat').getByRole('button')).toHaveCount(0);
      await expect(page).toHaveURL(/beat=2/);
    },
    'Back and a reload return to the answer': async (page) => {
      const digit = await button(page, 'No replica decides.').locator('kbd').getAttribute('data-number');
      await page.keyboard.press(digit);
      for (let presses = 0; presses < 3; presses++) await pressInLesson(page);
      await page.reload();
      await expect(page.locator('.is-earlier')).toContainText('Each had a quorum.');
      await page.locator('.course-text').focus();
      await findTip(page, /matching votes/);
      for (let presses = 0; presses < 2; presses++) await pressInLesson(page, button(page, 'Previous'));
      await page.reload();
      await expect(feedback(page)).toContainText('No replica decides.');
      await pressInLesson(page, button(page, 'Previous'));
    },
    'on a phone the question follows its text, and the picture and the button stay': async (page) => {
      await page.setViewportSize({ width: 390, height: 664 });
      await page.reload();
      await expect(mainButton(page)).toHaveText('Continue');
      const boxes = () =>
        Promise.all([page.locator('.course-picture').boundingBox(), mainButton(page).boundingBox()]);
      const before = await boxes();
      await mainButton(page).click();
      await expect(page.locator('.question')).toBeInViewport({ ratio: 0.99 });
      await pressInLesson(page);
      await expect(currentBeat(page)).toBeInViewport({ ratio: 0.99 });
      expect(await boxes()).toEqual(before);
      await button(page, 'More controls').click();
      await expect(button(page, 'Replay')).toBeVisible();
      await expectNoAxeViolations(page);
    },
    'a slider’s number runs, and on a phone a retry starts at the task': async (page) => {
      const slider = page.getByRole('slider', { name: 'Amount' });
      await page.setViewportSize({ width: 390, height: 664 });
      await openCourse(page, hashOfFile(SLIDER));
      await expect(page.locator('.question')).toBeHidden();
      await readToEnd(page);
      await slider.fill('100');
      await expect(page).toHaveURL(/did=100/);
      await waitUntilIdle(page);
      await expectNoAxeViolations(page);
      await pressInLesson(page);
      await expect(feedback(page).locator('strong')).toHaveText(/failed/);
      await pressInLesson(page);
      await expect(page.locator('[data-has-more=false] .question')).toBeInViewport({ ratio: 0.99 });
      await button(page, 'More').click();
      await pressInLesson(page);
      await expect(feedback(page)).toContainText(/worked.*120/);
    },
    'the text about an earlier run is out of view': async (page) => {
      await page.setViewportSize({ width: 1366, height: 700 });
      await pressInLesson(page);
      await expect(page.getByText('It asked for 120 USD.')).not.toBeInViewport();
      await pressInLesson(page);
      await expect(page.getByText('This is the second run.')).not.toBeInViewport();
    },
    'a released address opens, and a wrong one gets a sentence': async (page) => {
      await page.goto('./#/lesson/one-decision/99');
      await expect(page.getByRole('alert')).toContainText('99');
      await openCourse(page, '#/lesson/one-decision/7?n=7&seed=3');
      await expect(replica(page, 6)).toBeVisible();
    },
    'on the screens of translated files, each text has its language': async (page) => {
      await page.goto(`./${hashOfFile(COURSE)}`);
      await expectLanguages(page, '.own-course');
      await page.locator('.stop').first().click();
      await expectLanguages(page, '.point-label');
      await page.locator('.crumbs a').click();
      await page.locator('.stop').last().click();
      await expectLanguages(page, '.course-challenges[data-busy=false]');
      await button(page, '隔离').click();
      await expectLanguages(page, '.announcer > [lang=zh]');
      await page.goto(`./${hashOfFile(TRANSLATED)}&handout=1`);
      await page.getByLabel('Add the answers').check();
      await expectLanguages(page, '.handout-answers');
      await page.goto(`./#/workshop?file=${encodeStageLink({ stage: STAGE })}`);
      await page.getByRole('tab', { name: 'Hints' }).click();
      await expectLanguages(page, '.workshop-list');
    },
  }),
);

async function expectLanguages(page: Page, awaited: string): Promise<void> {
  await expect(page.locator(awaited)).toBeAttached();
  await expect(page.locator('head > title')).toHaveAttribute('lang', 'zh');
  const html = await page.evaluate(() => new XMLSerializer().serializeToString(document.body));
  expect.soft(findWrongLanguages(html), awaited).toEqual([]);
}
