/** Personal homework on a touch screen, from the student's moves to the teacher's report. */
import { expect } from '@playwright/test';
import { pressTurns, waitUntilIdle } from '../../../../../test/e2e/support/course.ts';
import { resize, stillBox } from '../../../../../test/e2e/support/geometry.ts';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import { button, openFile, savedBy, textOf } from '../../../../../test/e2e/support/page.ts';
import { HOMEWORK, NAMES, robBank } from '../../../../../test/support/banks.ts';
import { chooseBank } from '../../banks/model/homework.ts';

const NAME = NAMES.find((name) => chooseBank(HOMEWORK, name).replicas === 6);

let link: string;
let submission: string;

test.use({ hasTouch: true });

test(
  'personal homework on a touch screen',
  journeyOnNewPage({
    'on a phone, the five receivers of a proposal fit into one line': async (page) => {
      await page.goto('./#/assign');
      await page.getByRole('textbox', { name: 'Title' }).fill(HOMEWORK.title);
      await page.getByRole('link', { name: /as a student/ }).click();
      await page.getByRole('textbox', { name: 'Your name' }).fill(NAME);
      link = page.url();
      await button(page, 'Open my bank').click();
      await button(page, 'Start your attack').click();
      await resize(page, 390, 664);
      const receivers = page.getByRole('button', { name: /^Propose A/ });
      await expect(receivers).toHaveCount(5);
      expect((await stillBox(receivers.last())).y).toBe((await stillBox(receivers.first())).y);
    },
    'on a tablet, each proposal has its own line, and the playback bar holds its buttons': async (page) => {
      await resize(page, 820, 1180);
      const rows = page.locator('.act-row');
      expect((await stillBox(rows.last())).y).toBeGreaterThan((await stillBox(rows.first())).y);
      const bar = await stillBox(page.locator('.course-strip'));
      expect((await stillBox(button(page, 'Replay'))).height).toBeLessThan(bar.height - 2);
    },
    'a solved bank says whose it is, also when it is opened again': async (page) => {
      await pressTurns(page, (await robBank(NAME)).handIn.turns);
      await page.reload();
      await page.getByRole('textbox', { name: 'Your name' }).fill(NAME);
      await button(page, 'Open my bank').click();
      await expect(page.locator('[data-outcome=solved]')).toBeVisible();
      await expect(page.getByRole('region', { name: 'Goal' })).toContainText(NAME);
      await waitUntilIdle(page);
      await button(page, 'Hand in').click();
      submission = await textOf(await savedBy(button(page, 'Save submission')));
    },
    'a submission that is opened on any screen is graded, and the link is asked for once': async (page) => {
      await openFile(page, 'a.json', submission);
      await expect(page.locator('[data-result=open]')).toBeVisible();
      await expect(page.locator('main .primary')).toHaveText(['Grade with this link']);
      await expect(page.locator('main .problem')).toHaveCount(0);
      await page.getByRole('textbox', { name: 'The link' }).fill(link);
      await button(page, 'Grade with this link').click();
      await expect(page.locator('[data-result=solved]')).toBeVisible();
    },
    'a single rule is not called the hardest': async (page) => {
      await button(page, 'Clear all').click();
      const { handIn, ...file } = JSON.parse(submission);
      await openFile(page, 'b.json', JSON.stringify({ ...file, handIn: { ...handIn, turns: [] } }));
      await page.getByRole('textbox', { name: 'The link' }).fill(link);
      await button(page, 'Grade with this link').click();
      await expect(page.locator('.grading-rules h2')).toContainText(chooseBank(HOMEWORK, NAME).rule.title);
      await expect(page.locator('.grading-rules h2')).not.toContainText('hardest');
    },
  }),
);
