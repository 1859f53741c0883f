/** Challenges: played on the replicas, judged by themselves, handed in. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../support/axe.ts';
import { challengeAddress, judgement, openCourse, rested, solveChallenge } from '../support/course.ts';
import { journey, test } from '../support/journey.ts';
import { button, replica, savedBy, textOf } from '../support/page.ts';

test(
  'challenges',
  journey({
    'an act is taken back, and survives a look into the sandbox': async (page) => {
      await openCourse(page, challengeAddress('fork-with-two'));
      await button(page, 'Yes').click();
      await replica(page, 2).click();
      await expectNoAxeViolations(page);
      await button(page, 'Lie to R3').click();
      await expect(replica(page, 2)).toBeFocused();
      await rested(page);
      await page.getByRole('link', { name: 'Open this moment in the sandbox' }).click();
      await expect(page.locator('main.course')).toBeHidden();
      await expect(replica(page, 2)).toHaveAccessibleName(/liar/);
      await page.goBack();
      await expect(page.getByText('1 move · par 2')).toBeVisible();
      await button(page, 'Undo').click();
      await expect(replica(page, 2)).not.toHaveAccessibleName(/liar/);
      await button(page, 'Hint').click();
      await expect(page.getByText('Hint:')).toBeVisible();
    },
    'a solution is judged without asking, saved, and marked on its card': async (page) => {
      await solveChallenge(page, 'fork-with-two', async () => {});
      await expect(judgement(page)).toBeInViewport({ ratio: 1 });
      await expectNoAxeViolations(page);
      await page.getByRole('textbox', { name: 'your name' }).fill('Ada');
      const file = JSON.parse(await textOf(await savedBy(button(page, 'Save the hand-in'))));
      expect(file.handIn).toMatchObject({ name: 'Ada', predictions: { possible: true }, verdict: 'solved' });
      await page.getByRole('banner').getByRole('link', { name: 'Challenges' }).click();
      await expect(page.getByRole('link', { name: /^Fork four.*done$/ })).toBeVisible();
    },
    'a hidden liar is hidden in the sandbox too, until it is named': async (page) => {
      const telling = page.getByRole('button', { name: /^R\d, .*(liar|down|crashed)/ });
      await openCourse(page, challengeAddress('name-the-liar'));
      await page.getByRole('link', { name: 'Open this moment in the sandbox' }).click();
      await expect.poll(() => page.evaluate(() => quorumscope.store.getState().frame?.viewer)).toBe(1);
      await expect(telling).toHaveCount(0);
      await page.goBack();
      await solveChallenge(page, 'name-the-liar', async (where) => {
        if (where !== 'menu 6') return;
        await expect(telling).toHaveCount(0);
        await expectNoAxeViolations(page);
      });
      await expect(replica(page, 3)).toHaveAccessibleName(/liar/);
      await page.getByRole('link', { name: 'Open this moment in the sandbox' }).click();
      await expect(page.locator('main.course')).toBeHidden();
      await expect(replica(page, 3)).toHaveAccessibleName(/liar/);
    },
    'a solution can still be handed in after another challenge': async (page) => {
      await page.goto(`./${challengeAddress('fork-with-two')}`);
      await expect(page.getByText(/par 2$/)).toBeVisible();
      await expect(button(page, 'Save the hand-in')).toBeVisible();
    },
    'one that does not exist is refused in a sentence': async (page) => {
      await page.goto('./#/challenge/win-the-lottery');
      await expect(page.getByRole('alert')).toContainText('"win-the-lottery"');
    },
  }),
);
