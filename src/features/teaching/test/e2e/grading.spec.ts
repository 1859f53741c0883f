/** Grading on the page: a class is dropped, spread out, replayed and saved. */
import { expect } from '@playwright/test';
import { zipSync } from 'fflate';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import { judgement, pressTurns, waitUntilIdle } from '../../../../../test/e2e/support/course.ts';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import { gradeWithLink } from '../../../../../test/e2e/support/keys.ts';
import { button, savedBy, textOf } from '../../../../../test/e2e/support/page.ts';
import { challenge, solutionOf } from '../../../../../test/support/challenges.ts';
import { depose, honest } from '../../../../../test/support/class.ts';
import { workbookOf } from '../../../../../test/support/files.ts';
import { gradesIn, MOODLE_CASES, moodleFile } from '../../../../../test/support/moodle.ts';
import { findReleased, challenges as released } from '../../../../../test/support/released.ts';
import { handInHash } from '../../../course/challenges/model/hand-in-link.ts';
import { customId } from '../../../course/path/model/custom-file.ts';

const MARKUP = '<img src=x> Bob';
const CLASS = [
  ['Name', 'ID', 'Handle'],
  ['Ada', 1, 'al'],
  ['Cy', 2, MARKUP],
];

test(
  'grading',
  // The screen keeps its files until the page closes, also those of another journey.
  journeyOnNewPage({
    'a zip of code gets the command, and no grades': async (page) => {
      await page.goto('./#/teach/grade');
      const zip = zipSync({ 'Ann_3_assignsubmission_file/stage-6.ts': Buffer.from('protocol({});') });
      const file = { name: 'code.zip', mimeType: 'application/zip', buffer: Buffer.from(zip) };
      await page.getByLabel('Submissions, assignment or class list').setInputFiles(file);
      await expect(page.getByText(/quorumscope grade .* --stage 6/)).toBeVisible();
      await expect(page.getByRole('table')).toBeHidden();
    },
    'a changed challenge is graded by its released text': async (page) => {
      await page.goto(`./${handInHash(findReleased(released, 'pay-twice', 4).handIn)}`);
      await expect(page.getByRole('heading', { name: /: 1 solved/ })).toBeVisible();
      await expect(page.getByRole('link', { name: /Mend the network/ })).toBeVisible();
      await button(page, 'Clear all').click();
    },
    'every file that Moodle wrote gives the right preview and the right gradebook': async (page) => {
      await page.goto('./#/teach/grade');
      const choose = (...names) =>
        page
          .getByLabel('Submissions, assignment or class list')
          .setInputFiles(names.map((name) => ({ name, mimeType: 'text/plain', buffer: moodleFile(name) })));
      for (const { download, book, heading, points, round, isChosen, grades } of MOODLE_CASES) {
        await choose(download, book, ...(round ? [] : ['depose.challenge.txt']));
        if (round) await gradeWithLink(page, round);
        if (isChosen) await page.getByLabel('Column to fill').selectOption({ label: heading });
        if (points) await page.getByLabel('Points for a solution').fill(points);
        await page.getByRole('checkbox', { name: /^Give (0|Fail) to th/ }).check();
        const preview = page.getByRole('table', { name: `Grades in ${heading}` });
        await expect(preview.locator('b')).toHaveText(grades.replaceAll('_', '–').split(' '));
        const saved = await textOf(await savedBy(button(page, 'Save the gradebook for Moodle')));
        expect(gradesIn(saved, heading)).toBe(grades);
        await button(page, 'Clear all').click();
      }
      await choose('export.ods');
      await expect(page.getByRole('alert').filter({ hasText: 'Plain text file' })).toBeVisible();
    },
    'the page asks for a column with another name, and gives no 0 until the teacher ticks the box': async (
      page,
    ) => {
      const heading = 'Homework 3: Depose the leader (8)';
      const book = [
        `Student,ID,SIS Login ID,Section,${heading}`,
        'Points Possible,,,,10',
        ...['Ada,301,ada,A,', 'Ben,302,ben,A,', 'Cy,303,cy,A,', 'Di,304,di,B,'],
      ];
      const files = {
        'ada_301_1_a.json': JSON.stringify(await honest('Ada')),
        'depose.challenge.txt': depose.text,
        'book.csv': book.join('\n'),
      };
      await page.getByLabel('Submissions, assignment or class list').setInputFiles(
        Object.entries(files).map(([name, text]) => ({
          name,
          mimeType: 'text/plain',
          buffer: Buffer.from(text),
        })),
      );
      await expect(page.getByRole('alert').filter({ hasText: heading })).toContainText('Column to fill');
      await page.getByLabel('Column to fill').selectOption({ label: heading });
      const saveGrades = async () =>
        gradesIn(await textOf(await savedBy(button(page, 'Save the gradebook for Canvas'))), heading);
      expect(await saveGrades()).toBe('10 10');
      expect(gradesIn(await textOf(await savedBy(button(page, 'Save the grades as CSV'))), 'points')).toBe(
        '10 _ _ _',
      );
      await page.getByLabel('Give 0 to these 2 students').check();
      expect(await saveGrades()).toBe('10 10 0 0');
      await button(page, 'Clear all').click();
    },
    'a wrong file is taken back, an edited draft grades the class, and a copy gets 0': async (page) => {
      const choose = (files) =>
        page.getByLabel('Submissions, assignment or class list').setInputFiles(
          Object.entries(files).map(([name, text]) => ({
            name,
            mimeType: 'text/plain',
            buffer: Buffer.from(text),
          })),
        );
      const edited = depose.text.replace(/^task: /m, 'task: Now: ');
      await page.evaluate((text) => localStorage.setItem('quorumscope.draft.1', text), edited);
      await page.reload();
      const own = await honest('Ada');
      const file = JSON.stringify({ ...own, handIn: { ...own.handIn, challenge: customId(depose.text) } });
      await choose({
        'Ada_1_assignsubmission_file_a.json': file,
        'Ben_2_assignsubmission_file_a.json': file,
        'old.challenge.txt': challenge('stop-progress').text,
        'list.csv': 'Name,ID\nAda,7001\nBen,7002\nCy,7003',
      });
      await page.getByRole('button', { name: /^Remove Assignment/ }).click();
      await button(page, `Grade with your draft “${depose.title}”`).click();
      await button(page, 'Give 0 to Ben (7002)').click();
      await expect(page.getByRole('table', { name: /^Grades in/ }).locator('b')).toHaveText(['1', '0', '–']);
      expect(await textOf(await savedBy(button(page, 'Save your decisions')))).toContain(',0 for 7002,');
      await button(page, 'Clear all').click();
    },
    'a file for another challenge needs a look, and the teacher can say what was assigned': async (page) => {
      const played = { Ada: 'stop-progress', Ben: 'stop-progress', Cy: 'fork-with-two' };
      const files = [{ name: 'names.txt', mimeType: 'text/plain', buffer: Buffer.from('Ada\nBen\nCy\n') }];
      for (const [name, id] of Object.entries(played)) {
        const handIn = {
          name,
          challenge: id,
          ...(await solutionOf(challenge(id))),
          hints: 0,
          verdict: 'solved',
        };
        const buffer = Buffer.from(JSON.stringify({ version: 2, handIn }));
        files.push({ name: `${name}.json`, mimeType: 'application/json', buffer });
      }
      await page.getByLabel('Submissions, assignment or class list').setInputFiles(files);
      const doubts = page.getByRole('region', { name: 'Needs a look' });
      await expect(doubts.getByRole('listitem')).toHaveText([/^Cy/]);
      const second = page.getByRole('checkbox', { name: challenge('fork-with-two').title });
      await second.click();
      await expect(page.getByRole('heading', { name: /^3 submissions: 3 solved/ })).toBeVisible();
      await second.click();
      await button(page, 'Count for Cy (line 3)').click();
      await expect(button(page, 'Save your decisions')).toBeVisible();
    },
    'unsaved decisions are not discarded without a question': async (page) => {
      const declineAfter = async (action) => {
        const asked = page.waitForEvent('dialog').then(async (dialog) => {
          await dialog.dismiss();
          return dialog.type();
        });
        await action();
        return asked;
      };
      const goTo = (hash) => page.evaluate((next) => void setTimeout(() => location.assign(next)), hash);
      const reload = () => page.evaluate(() => void setTimeout(() => location.reload()));
      expect(await declineAfter(() => button(page, 'Clear all').click())).toBe('confirm');
      await goTo('#/teach');
      await expect(button(page, 'Clear all')).toBeHidden();
      expect(await declineAfter(reload)).toBe('beforeunload');
      expect(await declineAfter(() => goTo('#/teach/grade?example'))).toBe('confirm');
      expect(await textOf(await savedBy(button(page, 'Save your decisions')))).toContain('Cy.json,Cy,');
      await button(page, 'Clear all').click();
      await expect(page.getByRole('link', { name: 'Try an example class' })).toBeVisible();
    },
    'a name that the guessed encoding hides counts once the teacher has chosen another': async (page) => {
      // The German words lead to Windows-1252, but the name is in Windows-1250. It is typed without accents.
      const book = `Name,ID,Kurs\nJan Dvo\xf8\xe1k,7001,${'Übungen für Anfänger größerer Fächer '.repeat(4)}`;
      await page.getByLabel('Submissions, assignment or class list').setInputFiles([
        {
          name: 'a.json',
          mimeType: 'text/plain',
          buffer: Buffer.from(JSON.stringify(await honest('Jan Dvorak'))),
        },
        { name: 'depose.challenge.txt', mimeType: 'text/plain', buffer: Buffer.from(depose.text) },
        { name: 'book.csv', mimeType: 'text/plain', buffer: Buffer.from(book, 'latin1') },
      ]);
      await expect(page.locator('.problem').filter({ hasText: 'windows-1252' })).toContainText('Jan Dvorak');
      await page.getByText('Change', { exact: true }).click();
      await page.getByLabel('Encoding').selectOption('windows-1250');
      await expect(page.getByText(/1 graded, .* 0 need a look/)).toBeVisible();
      await button(page, 'Clear all').click();
    },
    'the invented class has a spread, and a way is one click away': async (page) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto('./#/teach/grade?example');
      await expect(page.getByRole('heading', { name: /^13 submissions: 9 solved/ })).toBeVisible();
      await expectNoAxeViolations(page);
      await button(page, 'Count for Ivo (309)').click();
      await expect(page.getByText(/12 graded, 0 duplicates, 0 ignored, 1 needs a look/)).toBeVisible();
      const gradebook = await textOf(await savedBy(button(page, 'Save the gradebook for Canvas')));
      expect(gradebook).toMatch(/^Dana,304,dana,A,1$.*^Ivo,309,ivo,A,1$/ms);
      expect(gradebook).not.toContain('Mira');
      expect(await textOf(await savedBy(button(page, 'Save your decisions')))).toContain('hand-in.json,309,');
      await page.getByRole('link', { name: 'R0: Crash · R1: Crash' }).click();
      await expect(judgement(page)).toHaveAttribute('data-outcome', 'solved');
      await waitUntilIdle(page);
      const overflow = (main: Element) => main.scrollWidth - main.clientWidth;
      expect(await button(page, 'From the start').evaluate(overflow)).toBe(0);
      await pressTurns(page, ['From the start', 'Next turn']);
      await expect(page.locator('[data-replica="0"]')).toHaveAccessibleName(/down/);
      await button(page, 'All submissions').click();
    },
    'a dropped zip takes its place, and is graded once its challenge is there': async (page) => {
      const files = { 'a.json': await honest('Ada'), 'b.json': await honest(MARKUP, 1), 'c.json': {} };
      const entries = Object.entries(files).map(([name, file]) => [name, Buffer.from(JSON.stringify(file))]);
      const dataTransfer = await page.evaluateHandle(
        (bytes) => {
          const transfer = new DataTransfer();
          transfer.items.add(new File([new Uint8Array(bytes)], 'class.zip'));
          return transfer;
        },
        [...zipSync(Object.fromEntries(entries))],
      );
      await page.locator('.grading-drop').dispatchEvent('drop', { dataTransfer });
      await expect(page.getByRole('heading', { name: /^3 submissions: 0 solved/ })).toBeVisible();
      await page.getByLabel('Submissions, assignment or class list').setInputFiles([
        { name: 'depose.challenge.txt', mimeType: 'text/plain', buffer: Buffer.from(depose.text) },
        { name: 'students.xlsx', mimeType: 'application/zip', buffer: Buffer.from(workbookOf(CLASS)) },
      ]);
      await expect(
        page.getByRole('heading', { name: /^3 submissions: 2 solved.*1 is missing/ }),
      ).toBeVisible();
      await expect(page.getByRole('table').getByRole('link', { name: MARKUP })).toBeVisible();
    },
    'the teacher chooses another column of ids': async (page) => {
      await page.getByText('Change', { exact: true }).click();
      await page.getByRole('group', { name: 'Ids' }).getByLabel('Handle').click();
      await expect(
        page.getByRole('heading', { name: /^3 submissions: 2 solved.*unreadable\.$/ }),
      ).toBeVisible();
      await expectNoAxeViolations(page);
    },
    'a link adds its submission, and no name is stored': async (page) => {
      await page.goto(`./${handInHash(await honest('Cy'))}`);
      await expect(page.getByRole('heading', { name: /^4 submissions: 3 solved/ })).toBeVisible();
      const csv = await textOf(await savedBy(button(page, 'Save the grades as CSV')));
      expect(csv).toContain(',Cy,2,depose,Depose the leader,solved,1');
      const kept = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, location.hash]));
      expect(kept).not.toMatch(/Ada|hand-in/);
    },
    'a large class shows its progress, and gives no grades while it is stopped': async (page) => {
      const rows = `Link\n${`${handInHash(await honest('Ada'))}\n`.repeat(5_000)}`;
      const form = { name: 'form.csv', mimeType: 'text/csv', buffer: Buffer.from(rows) };
      await page.getByLabel('Submissions, assignment or class list').setInputFiles(form);
      await expect(page.getByText(/^Replaying: \d+ of 5,004/)).toBeVisible();
      await button(page, 'Stop').click();
      await expect(button(page, 'Continue')).toBeVisible();
      await expect(button(page, 'Save the grades as CSV')).toBeHidden();
    },
  }),
);
