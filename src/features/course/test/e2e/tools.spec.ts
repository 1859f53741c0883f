/** A learner solves the tasks of a lesson with the sandbox's tools, by mouse, keyboard and touch. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import { mainButton, pressInLesson, waitUntilIdle } from '../../../../../test/e2e/support/course.ts';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import { button, replica } from '../../../../../test/e2e/support/page.ts';

const LESSON = `# Tools
## Stop it
scenario: first-light
show: ring
until: R0 sends PRE-PREPARE
say: R0 has proposed a payment.
task: Stop the payment.
tools: crash, partition, lie, drop
- Crash two.
  when: number of who is down = 2
  do: crash R2, R3
  until: 60 ms pass
- Halve the network.
  do: split R0, R1 | R2, R3
  until: 60 ms pass
- Keep silent.
  do: make R1 silent
  until: c0 is answered
- Say two things.
  do: make R1 equivocate
  until: c0 is answered
right if: c0 waits
explain: {number of who decides} decided.
say: That is all.`;

const crashed = (page) =>
  expect.poll(() =>
    page.evaluate(() =>
      quorumscope.player.store
        .getState()
        .frame?.replicas.flatMap(({ id, status }) => (status === 'crashed' ? id : [])),
    ),
  );
const action = (page) => page.locator('.task-tools [aria-atomic]');
const feedback = (page) => page.locator('.course-feedback');
const centre = async (page, id) => {
  const { x, y, width, height } = await page.locator('.fault-targets g').nth(id).boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
};
const option = (page, id, name) =>
  page.getByRole('radiogroup', { name: `To R${id}` }).getByRole('radio', { name, exact: true });
const undo = async (page) => {
  await button(page, 'Undo').click();
  await expect(button(page, 'Undo')).toBeDisabled();
};

async function keepMining(page, nextMoment) {
  await waitUntilIdle(page);
  const before = await action(page).textContent();
  await button(page, 'Keep mining').click();
  await expect(page).toHaveURL(new RegExp(`=(lie:bbb,?){${nextMoment}}$`));
  await expect(action(page)).not.toHaveText(before);
  await waitUntilIdle(page);
}

test(
  'tools in a lesson',
  journeyOnNewPage({
    'the first tool is picked, and its action is seen at once and can be undone': async (page) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto('./#/teach');
      const file = { name: 'tools.lesson.txt', mimeType: 'text/plain', buffer: Buffer.from(LESSON) };
      await page.locator('main input[type=file]').first().setInputFiles(file);
      await expect(button(page, 'Crash')).toHaveAttribute('aria-pressed', 'true');
      await expect(mainButton(page)).toHaveAttribute('aria-disabled', 'true');
      await replica(page, 1).dblclick();
      await crashed(page).toEqual([1]);
      await expectNoAxeViolations(page);
      await undo(page);
      await crashed(page).toEqual([]);
    },
    'the keyboard reaches a message': async (page) => {
      await button(page, 'Drop').press('Enter');
      await expect(replica(page, 0)).toBeFocused();
      await page.keyboard.press('ArrowUp');
      await page.locator('[data-message]').press('Enter');
      await expect(action(page)).toContainText('PRE-PREPARE');
      await undo(page);
    },
    'a finger draws a partition': async (page) => {
      await button(page, 'Partition').click();
      const [a, b, c, d] = await Promise.all([0, 1, 2, 3].map((id) => centre(page, id)));
      const along = (share, axis) => ((a[axis] + d[axis]) * (1 - share) + (b[axis] + c[axis]) * share) / 2;
      const screen = await page.context().newCDPSession(page);
      for (const share of [-0.2, 0.3, 0.7, 1.2])
        await screen.send('Input.dispatchTouchEvent', {
          type: share < 0 ? 'touchStart' : 'touchMove',
          touchPoints: [{ x: along(share, 'x'), y: along(share, 'y') }],
        });
      await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      await expect(action(page)).toContainText('Halve the network.');
      await undo(page);
    },
    'the learner picks among the lies that fit, or from the whole list': async (page) => {
      await button(page, 'Lie').click();
      await replica(page, 1).click();
      await button(page, 'Keep silent.').click();
      await expect(button(page, 'Crash two.')).toBeHidden();
      await pressInLesson(page);
      await expect(feedback(page)).toHaveAttribute('data-right', 'false');
      await pressInLesson(page);
      await page.locator('.task-help').click();
      await button(page, 'Crash two.').click();
      await expect(action(page)).toContainText('Crash two.');
      await undo(page);
    },
    'an unexpected solution counts, also after a reload': async (page) => {
      await replica(page, 1).click();
      await replica(page, 2).click();
      await crashed(page).toEqual([1, 2]);
      await waitUntilIdle(page);
      await pressInLesson(page);
      await page.reload();
      await expect(feedback(page)).toHaveAttribute('data-right', 'true');
      await crashed(page).toEqual([1, 2]);
    },
    'the step goes on from the learner’s run, and Back returns through it': async (page) => {
      await pressInLesson(page);
      await expect(feedback(page)).toBeHidden();
      await crashed(page).toEqual([1, 2]);
      for (let presses = 0; presses < 2; presses++) {
        await pressInLesson(page, button(page, 'Previous'));
        await crashed(page).toEqual([1, 2]);
      }
      await button(page, 'Undo').click();
      await crashed(page).toEqual([1]);
    },
    'the lesson’s own solution plays on request': async (page) => {
      await page.locator('.task-help').click();
      await button(page, 'Keep silent.').click();
      await expect(action(page)).toContainText('Keep silent.');
      await waitUntilIdle(page);
      await pressInLesson(page);
      await pressInLesson(page, button(page, 'Show me how'));
      await crashed(page).toEqual([2, 3]);
    },
    'a liar’s options are on the ring at once, and what they begin with does not solve the task': async (
      page,
    ) => {
      await page.goto('./#/lesson/one-liar/5');
      for (const id of [1, 2, 3]) await expect(option(page, id, 'A')).toBeChecked();
      await expectNoAxeViolations(page);
      await pressInLesson(page);
      await expect(feedback(page)).toHaveAttribute('data-right', 'false');
      await expect(page.getByRole('radiogroup')).toHaveCount(0);
      await pressInLesson(page);
    },
    'mouse and keyboard choose what each replica hears, and Undo takes one choice back': async (page) => {
      await option(page, 1, 'B').click();
      await expect(page).toHaveURL(/lie:baa$/);
      await option(page, 3, 'A').press('ArrowRight');
      await expect(page).toHaveURL(/lie:bab$/);
      await page.keyboard.press('ArrowRight');
      await expect(page).toHaveURL(/lie:bas$/);
      await waitUntilIdle(page);
      await replica(page, 2).click();
      await expect(page).toHaveURL(/lie:bbs$/);
      await waitUntilIdle(page);
      await button(page, 'Undo').click();
      await expect(page).toHaveURL(/lie:bas$/);
      await expect(option(page, 2, 'A')).toBeChecked();
    },
    'the selection survives a reload, and its own run is judged': async (page) => {
      await page.reload();
      await expect(option(page, 1, 'B')).toBeChecked();
      await expect(option(page, 3, 'Silence')).toBeChecked();
      await waitUntilIdle(page);
      await pressInLesson(page);
      await expect(feedback(page)).toHaveAttribute('data-right', 'true');
      await expect(replica(page, 1)).toBeVisible();
    },
    'a press runs a choice that is not on the screen yet': async (page) => {
      await page.goto('./#/lesson/one-liar/5');
      await expect(option(page, 1, 'A')).toBeChecked();
      await waitUntilIdle(page);
      await option(page, 1, 'B').evaluate((choice: HTMLElement) => {
        choice.click();
        document.querySelector<HTMLElement>('.course-buttons > .primary')?.click();
      });
      await expect(page).toHaveURL(/lie:baa&ran=1$/);
      await waitUntilIdle(page);
    },
    'the learner also chooses the round of a lie, which stays for the next try': async (page) => {
      await page.goto('./#/lesson/last-minute/3');
      const round = (name) => page.getByRole('radiogroup', { name: 'Send in round' }).getByLabel(name);
      await expect(round('1')).toBeChecked();
      await expectNoAxeViolations(page);
      await option(page, 1, 'Silence').click();
      await expect(page).toHaveURL(/lie:saa1$/);
      await round('2').click();
      await expect(page).toHaveURL(/lie:saa2$/);
      await waitUntilIdle(page);
      await pressInLesson(page);
      await expect(feedback(page)).toHaveAttribute('data-right', 'false');
      await pressInLesson(page);
      await expect(round('2')).toBeChecked();
      await round('2').press('ArrowRight');
      await expect(page).toHaveURL(/lie:saa3/);
      await waitUntilIdle(page);
      await pressInLesson(page);
      await expect(feedback(page)).toHaveAttribute('data-right', 'true');
    },
    'the options are there after a jump from one open task to another': async (page) => {
      await page.goto('./#/lesson/last-minute/10');
      await expect(option(page, 1, 'retreat')).toBeVisible();
      await page.getByRole('combobox', { name: 'Step' }).selectOption({ index: 2 });
      await expect(page).toHaveURL(/last-minute\/3$/);
      await waitUntilIdle(page);
      await expect(page.getByRole('radiogroup', { name: 'Send in round' })).toBeVisible();
    },
    'a secret chain that is published too early fails, and the race goes on from there': async (page) => {
      const choice = (name) => page.getByRole('radio', { name, exact: true });
      await page.goto('./#/lesson/longest-chain/5');
      await expect(choice('Keep secret')).toBeChecked();
      await keepMining(page, 2);
      await choice('Publish').click();
      await expect(page).toHaveURL(/lie:bbb,lie:aaa$/);
      await waitUntilIdle(page);
      await pressInLesson(page);
      await expect(feedback(page)).toHaveAttribute('data-right', 'false');
      await pressInLesson(page);
      await choice('Keep secret').click();
      await expect(page).toHaveURL(/lie:bbb,lie:bbb$/);
    },
    'the chain undoes the payment if it is published after the confirmation': async (page) => {
      for (let moment = 3; moment <= 7; moment++) await keepMining(page, moment);
      await page.getByRole('radio', { name: 'Publish' }).click();
      await expect(page).toHaveURL(/=(lie:bbb,){6}lie:aaa$/);
      await waitUntilIdle(page);
      await pressInLesson(page);
      await expect(feedback(page)).toHaveAttribute('data-right', 'true');
    },
    'on a phone, the chains stay in view, and a button publishes the secret one': async (page) => {
      await page.setViewportSize({ width: 390, height: 664 });
      await page.goto(`./#/lesson/longest-chain/5?did=${Array(7).fill('lie:bbb').join()}`);
      await button(page, 'Publish the chain').click();
      await expect(page).toHaveURL(/lie:aaa$/);
      await expect(page.getByRole('region', { name: 'Board' })).toBeVisible();
    },
  }),
);
