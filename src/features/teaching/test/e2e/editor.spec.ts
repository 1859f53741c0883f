/** A teacher makes a challenge in the sandbox, a student solves it from a link, and the teacher grades it. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import { judgement, pressTurns, waitUntilIdle } from '../../../../../test/e2e/support/course.ts';
import { journey, test } from '../../../../../test/e2e/support/journey.ts';
import { openPage } from '../../../../../test/e2e/support/open.ts';
import { button, crash, savedBy, textOf } from '../../../../../test/e2e/support/page.ts';
import { hashOfFile } from '../../../course/path/model/file-link.ts';

const TASK = '让客户端一直等待。<b>';
const UNKNOWN_LESSON = '# From a colleague\n## One\nscenario: first-light\nsay: Hello.\n';

const file = (page: Page) => page.getByRole('textbox', { name: 'The file' });
const preview = (page: Page) => page.frameLocator('iframe');
const finding = (page: Page) => page.locator('[data-finding]');

async function replace(page: Page, old: RegExp, text: string): Promise<void> {
  await file(page).fill((await file(page).inputValue()).replace(old, text));
}

test(
  'writing',
  journey({
    'two crashes in the sandbox become a challenge': async (page) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await openPage(page, '#/pbft/proving-ground');
      await crash(page, 1);
      await crash(page, 2);
      await button(page, 'Teach with it').click();
      await page.getByRole('button', { name: /^Make a challenge/ }).click();
      await expect(finding(page)).toHaveAttribute('data-finding', 'no click');
      await expectNoAxeViolations(page.getByRole('dialog'));
      await button(page, 'Create the challenge').click();
      await expect(file(page)).toHaveValue(/par: 2 moves[\s\S]*move: R2: Crash/);
      await replace(page, /^task: .*/m, `task: ${TASK}`);
      await expect(preview(page).getByRole('heading', { level: 1 })).toHaveText(TASK);
      await expect(file(page)).toBeFocused();
      await expectNoAxeViolations(page.locator('.write-file'));
    },
    'a button inserts a rule, one Undo takes it back, and a wrong par is corrected': async (page) => {
      await button(page, 'Rule').click();
      await page.getByRole('button', { name: /^The par/ }).click();
      await page.keyboard.insertText('many');
      await expect(finding(page)).toHaveAttribute('data-finding', 'mistake');
      await page.keyboard.press('ControlOrMeta+z');
      await expect(file(page)).toHaveValue(/par: 2 moves/);
      await replace(page, /2 moves/, '5 moves');
      await button(page, 'Correct it').click();
      await expect(finding(page)).toHaveCount(0);
    },
    'moves in the preview become the solution, and the draft outlasts a reload': async (page) => {
      await page.reload();
      for (const replica of [0, 3]) {
        await expect(preview(page).locator('main')).toHaveAttribute('data-busy', 'false');
        await expect(preview(page).locator('.fault-targets g').first()).toBeAttached();
        await preview(page).locator(`[data-replica="${replica}"]`).press('Enter');
      }
      for (let waits = 0; waits < 5; waits++) {
        await expect(preview(page).locator('main')).toHaveAttribute('data-busy', 'false');
        await preview(page).getByRole('button', { name: /^Wait/ }).click();
      }
      await button(page, 'Keep my moves as the solution').click();
      expect(await textOf(await savedBy(button(page, 'Save the file')))).toMatch(
        /等待[\s\S]*move: R3: Crash/,
      );
    },
    'the file to edit has the solution, and is not offered where the draft is unknown': async (page) => {
      const text = await file(page).inputValue();
      const toEdit = page.getByRole('link', { name: 'Download its file to edit it' });
      await page.getByRole('link', { name: 'For a course site' }).click();
      expect(await textOf(await savedBy(toEdit))).toBe(text);
      await page.goto(page.url().replace(/\?.*/, hashOfFile(UNKNOWN_LESSON, 'lesson').replace(/^[^?]*/, '')));
      await expect(page.getByLabel('What to assign')).toContainText('From a colleague');
      await expect(toEdit).toBeHidden();
      await page.evaluate(() => history.go(-2));
      await expect(file(page)).toHaveValue(text);
    },
    'seeds that change nothing get a warning, also those of a class list': async (page) => {
      await replace(page, /^task:/m, 'seed: by name\ntask:');
      await expect(finding(page)).toHaveAttribute('data-finding', 'seed');
      await button(page, 'Try the seeds').click();
      const buffer = Buffer.from('Name,ID\nAda Day,1001\nBob Roy,1002\n');
      await page.getByLabel('Class list').setInputFiles({ name: 'class.csv', mimeType: 'text/csv', buffer });
      await expect(page.getByRole('dialog')).toContainText('4 of 4 seeds');
      const empty = { name: 'empty.csv', mimeType: 'text/csv', buffer: Buffer.from('') };
      await page.getByLabel('Class list').setInputFiles(empty);
      await expect(page.getByRole('alert')).toContainText('empty.csv');
      await expect(page.locator('[data-finding="same for all"]')).toBeVisible();
      await expectNoAxeViolations(page.getByRole('dialog'));
      await page.keyboard.press('Escape');
      await replace(page, /^seed: .*\n/m, '');
      await expect(finding(page)).toHaveCount(0);
    },
    'a second tab follows the draft, so a key that is pressed there loses nothing': async (page) => {
      const other = await page.context().newPage();
      await other.goto(page.url());
      const text = await file(page).inputValue();
      await expect(file(other)).toHaveValue(text);
      await file(page).fill(`${text}\n// From the first tab`);
      await expect(file(other)).toHaveValue(/first tab$/);
      await file(other).press('ControlOrMeta+End');
      await file(other).press('!');
      await expect(file(page)).toHaveValue(`${text}\n// From the first tab!`);
      // In turn, each tab goes on at its own caret.
      await file(page).press('ControlOrMeta+Home');
      await file(page).pressSequentially('// A');
      await expect(file(other)).toHaveValue(/^\/\/ A/);
      await file(other).press('ArrowLeft');
      await file(other).press('1');
      await expect(file(page)).toHaveValue(/1!$/);
      await file(page).press('Enter');
      await expect(file(other)).toHaveValue(/^\/\/ A\n/);
      await file(other).press('2');
      await expect(file(page)).toHaveValue(`// A\n${text}\n// From the first tab12!`);
      await file(page).fill(`${text}\n// From the first tab!`);
      await other.close();
    },
    'a mistake is not copied, even before the check has found it': async (page) => {
      const text = await file(page).inputValue();
      await replace(page, /^par: .*/m, 'par: many');
      await button(page, 'Copy the students’ link').dispatchEvent('click');
      await expect(page.getByText(/^Correct line \d+ first/)).toBeVisible();
      await file(page).fill(text);
    },
    'a course takes the draft, and its link leads a student through it': async (page) => {
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
      await page.goto('./#/write?example=course');
      await expect(file(page)).toHaveValue(/^===/m);
      await file(page).fill('# Week 1\ntext: Welcome.');
      await button(page, 'Lesson or challenge').click();
      await page.getByRole('button', { name: /^PBFT: Keep a client/ }).click();
      await expect(page.locator('main')).toHaveAttribute('data-busy', 'false');
      await button(page, 'Copy the students’ link').click();
      await expect(page.getByText('Copied.')).toContainText('this machine only');
      await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
      await expect(page.getByRole('heading', { name: '0 of 1 done' })).toBeVisible();
      await expectNoAxeViolations(page);
      await page.getByRole('link', { name: 'Start' }).click();
      await waitUntilIdle(page);
      // No replica stands out as one of the teacher's targets.
      await expect(page.locator('.fault-targets g:not(.is-chosen)')).toHaveCount(4);
      await expect(page.getByRole('region', { name: 'Text' })).not.toContainText(/R\d/);
      for (const replica of [1, 2]) {
        await page.locator(`[data-replica="${replica}"]`).press('Enter');
        await expect(button(page, `Recover R${replica}`)).toBeVisible();
        await waitUntilIdle(page);
      }
      await pressTurns(page, Array(5).fill('Wait'));
      await expect(judgement(page)).toHaveAttribute('data-outcome', 'solved');
      await button(page, 'To the course').click();
      await expect(page.getByRole('heading', { name: '1 of 1 done' })).toBeVisible();
    },
    'a challenge with a partition is made, solved and graded without a file': async (page) => {
      await openPage(page, '#/pbft/proving-ground');
      await button(page, 'Partition').click();
      await button(page, 'Split in half').click();
      // The form takes the run as it is when it opens.
      await expect(button(page, 'Heal the network')).toBeVisible();
      await button(page, 'Teach with it').click();
      await page.getByRole('button', { name: /^Make a challenge/ }).click();
      await expect(page.getByLabel('Start', { exact: true })).toHaveText(
        'At 0 ms, before move 1 (partition)',
      );
      await button(page, 'Create the challenge').click();
      await button(page, 'Copy the students’ link').click();
      await expect(page.getByText('Copied.')).toBeVisible();
      await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
      await expect(page.locator('.fault-targets g:not(.is-chosen)')).toHaveCount(4);
      for (const [index, replica] of [1, 2].entries()) {
        await page.locator(`[data-replica="${replica}"]`).press('Enter');
        await expect(page.locator('.fault-targets .is-chosen')).toHaveCount(index + 1);
        await waitUntilIdle(page);
      }
      await button(page, 'Run to the end').click();
      await expect(judgement(page)).toHaveAttribute('data-outcome', 'solved');
      await button(page, 'Hand in').click();
      await page.getByRole('textbox', { name: 'Your name or id' }).fill('Ada Day');
      const buffer = Buffer.from(await textOf(await savedBy(button(page, 'Save submission'))));
      await page.goto('./#/teach/grade');
      const files = page.getByLabel('Submissions, assignment or class list');
      await files.setInputFiles({ name: 'ada.json', mimeType: 'application/json', buffer });
      await expect(page.getByRole('heading', { name: /1 solved/ })).toBeVisible();
    },
  }),
);
