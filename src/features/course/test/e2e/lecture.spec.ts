/** Notes that travel in a link, and a lecture that has them as its cues. */
import { expect } from '@playwright/test';
import { areas, expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import { openCourse, releasedLesson } from '../../../../../test/e2e/support/course.ts';
import { clickOn, resize, smallestText } from '../../../../../test/e2e/support/geometry.ts';
import { journey, test } from '../../../../../test/e2e/support/journey.ts';
import { openPage } from '../../../../../test/e2e/support/open.ts';
import { button, crash, expectCursor, replica } from '../../../../../test/e2e/support/page.ts';

test(
  'notes and a lecture',
  journey({
    'a note is a question: its link opens there, with it shown': async (page) => {
      await openPage(page, '#/pbft/primary-crash?at=147');
      await page.keyboard.press('m');
      const field = page.getByRole('textbox', { name: /^New note at event 147/ });
      await expect(field).toBeFocused();
      await field.fill('And slot 5?');
      // Esc leads out of the field, where keys act again; what was written stays.
      await page.keyboard.press('Escape');
      await expect(field).not.toBeFocused();
      await page.keyboard.press('m');
      await expect(field).toBeFocused();
      await expect(field).toHaveValue('And slot 5?');
      await page.getByRole('button', { name: 'Pin it here' }).click();
      const strip = page.getByRole('complementary', { name: 'Note' });
      await expect(strip).toHaveText('And slot 5?');
      await expectNoAxeViolations(areas(page, 'side', 'stage'));
      await expect.poll(() => page.url()).toContain('#3.');
      await expect.poll(() => page.url()).toContain('at=147');

      await openPage(page, new URL(page.url()).hash);
      await expect(strip).toHaveText('And slot 5?');
      await expectCursor(page, 147);
      await page.keyboard.press('m');

      await page.getByRole('button', { name: 'Change the note at event 147' }).click();
      await page.getByRole('textbox', { name: /^Note at event 147/ }).fill('And then?');
      await button(page, 'Save').click();
      await expect(strip).toHaveText('And then?');
      await page.getByRole('button', { name: 'Delete the note at event 147' }).click();
      await expect(strip).toBeHidden();
    },
    'a lecture: cues by presenter keys, covered until revealed, Esc returns': async (page) => {
      for (const [at, text] of [
        [147, 'And slot 5?'],
        [180, 'Who hears now?'],
      ] as const) {
        await page.evaluate(
          (target) => quorumscope.store.getState().actions.move({ kind: 'event', target }),
          at,
        );
        await expectCursor(page, at);
        await page.keyboard.press('m');
        await page.getByRole('textbox', { name: /^New note/ }).fill(text);
        await page.getByRole('checkbox', { name: 'Stop here in a lecture' }).check();
        await page.getByRole('button', { name: 'Pin it here' }).click();
        await expect(page.getByRole('complementary', { name: 'Note' })).toHaveText(text);
        await page.getByRole('tabpanel', { name: 'Notes' }).focus();
      }
      await page.keyboard.press('l');
      const sentence = page.getByRole('region', { name: 'Lecture', exact: true });
      await expect(sentence).toHaveText('Who hears now?');
      await expect(page.getByRole('banner')).toBeHidden();
      await expectNoAxeViolations(page);
      await page.keyboard.press('PageUp');
      await expect(sentence).toHaveText('And slot 5?');
      await page.keyboard.press('d');
      await expect(page.locator('.lecture .timeline')).toBeVisible();
      await expectNoAxeViolations(page);
      await page.keyboard.press('d');
      await expect(replica(page, 1)).toBeVisible();

      await page.keyboard.press('Shift+ArrowRight');
      await expect(sentence).toHaveText('And slot 5?');
      await page.keyboard.press('.');
      await expect(sentence).not.toHaveText('And slot 5?');
      await crash(page, 1);
      await page.keyboard.press('Escape');
      await page.keyboard.press('Escape');
      await expect(replica(page, 1)).not.toHaveAccessibleName(/^R1, down/);
      await expect(sentence).toHaveText('And slot 5?');
      await page.keyboard.press('PageDown');
      await expect(sentence).toHaveText('Who hears now?');
      await page.keyboard.press('l');
      await expect(page.getByRole('banner')).toBeVisible();
    },
    'a lecture shows the slot of a lie, and any other slot': async (page) => {
      await openPage(page, '#/pbft/equivocating-primary?at=11');
      await page.keyboard.press('l');
      await expect(page.getByRole('region', { name: 'Lecture', exact: true })).toBeVisible();
      await page.getByRole('button', { name: 'Previous slot' }).click();
      const chosen = button(page, 'slot 1');
      await expect(chosen).toHaveAttribute('aria-pressed', 'true');
      await expectNoAxeViolations(page);
      await chosen.click();
      await expect(button(page, 'slot 2')).toBeVisible();
    },
    'a click on a replica opens its faults, and the cure stands beside it': async (page) => {
      await clickOn(page, 2);
      await page
        .getByRole('dialog', { name: 'Faults of R2' })
        .getByRole('button', { name: /^Crash/ })
        .click();
      await expect(replica(page, 2)).toHaveAccessibleName(/^R2, down/);
      await button(page, 'Recover R2').click();
      await expect(replica(page, 2)).not.toHaveAccessibleName(/^R2, down/);
    },
    'on a projector the picture’s text is 20 px high, in a lecture and in a presented lesson': async (
      page,
    ) => {
      await resize(page, 1280, 720);
      const expectLarge = async () => {
        await expect(page.locator('.board text').first()).toBeVisible();
        await expect.poll(() => smallestText(page.locator('.picture'))).toBeGreaterThanOrEqual(20);
      };
      await expectLarge();
      await page.evaluate(() => quorumscope.store.getState().actions.restart({ replicas: 16 }));
      await expect(replica(page, 15)).toBeVisible();
      await expectLarge();
      await page.keyboard.press('l');
      await openCourse(page, `${releasedLesson('one-decision')}&present=1`);
      await expectLarge();
      await openCourse(page, '#/lesson/one-decision/9?present=1&ran=1');
      await expectLarge();
      await expect(page.locator('.board-cell.is-backed')).toContainText('committed');
      await expect(page.locator('.account-card')).toHaveCount(0);
      await openPage(page);
    },
    'Teach has a run with notes': async (page) => {
      await page.getByRole('banner').getByRole('link', { name: 'Teach' }).click();
      await expectNoAxeViolations(page);
      await page.getByRole('link', { name: 'Present a run with your own notes' }).click();
      await button(page, 'Give a lecture').click();
      await expect(page.getByText('cue 1 / 2')).toBeVisible();
      await page.keyboard.press('PageDown');
      await expect(page.getByText('cue 2 / 2')).toBeVisible();
    },
    'the arrows and the speaker’s window lead through the notes, as through a lesson': async (page) => {
      const sentence = page.getByRole('region', { name: 'Lecture', exact: true });
      const second = await sentence.innerText();
      await page.keyboard.press('ArrowLeft');
      await expect(page.getByText('cue 1 / 2')).toBeVisible();
      const [speaker] = await Promise.all([
        page.waitForEvent('popup'),
        button(page, 'Speaker’s window').click(),
      ]);
      const screen = speaker.getByRole('region', { name: 'On the screen' });
      await expect(screen.locator('.board text').first()).toBeVisible();
      await expect(speaker.getByRole('region', { name: 'Next cue' })).toContainText(second);
      await expectNoAxeViolations(speaker);
      await speaker.keyboard.press('ArrowDown');
      await expect(sentence).toHaveText(second);
      await speaker.reload();
      await expect(screen).toContainText(second);
      await page.keyboard.press('l');
      await expect(button(speaker, 'Next')).toHaveAttribute('aria-disabled', 'true');
      await speaker.close();
    },
  }),
);
