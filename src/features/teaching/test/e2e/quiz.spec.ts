/** Exam questions: the page saves each format, and the browser's own parsers read the files back. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import { expectReadable } from '../../../../../test/e2e/support/layout-faults.ts';
import { button, expectCursor, savedBy, textOf } from '../../../../../test/e2e/support/page.ts';

const TITLE = '<b>A/B</b> & "é" ]]>';
const COUNT = 8;

const drawn = (page) =>
  page.evaluate(
    async (count) =>
      (
        await quorumscope.player.engine.feature('practice', 'practiceQuiz', [
          { protocol: 'pbft', seed: 7, count },
        ])
      ).value.questions,
    COUNT,
  );
const keysOf = (questions) => questions.map(({ choices, key }) => choices[key].text);
const choicesOf = (questions) => questions.flatMap(({ choices }) => choices.map(({ text }) => text));

/** Returns a function that finds the texts, or one attribute, of a selector's elements. */
const reader =
  (page, text, type = 'application/xml') =>
  (selector, attribute = '') =>
    page.evaluate(
      ([text, type, selector, attribute]) => {
        const parsed = new DOMParser().parseFromString(text, type);
        if (parsed.querySelector('parsererror')) throw new Error('The file is not well-formed.');
        return [...parsed.querySelectorAll(selector)].map((found) =>
          attribute ? found.getAttribute(attribute) : found.textContent,
        );
      },
      [text, type, selector, attribute],
    );

test(
  'exam questions',
  journeyOnNewPage({
    'Teach leads to them': async (page) => {
      await page.goto('./#/teach');
      await page.getByRole('link', { name: 'Generate exam questions' }).click();
      await expect(page.getByRole('heading', { name: 'An example question' })).toBeVisible();
      await page.getByLabel('Protocol').selectOption('pbft');
      await page.getByRole('textbox', { name: 'Questions' }).fill(`${COUNT}`);
      await page.getByLabel('Seed').fill('7');
      await page.getByLabel('Kind').selectOption('rule');
      await button(page, 'Generate questions').click();
      await expect(page.getByRole('article')).toHaveCount(COUNT);
      await expect(page.getByRole('table')).toHaveCount(0);
      await page.getByLabel('Kind').selectOption('mixed');
      await button(page, 'Generate questions').click();
      await page.getByRole('table').first().waitFor();
      await expect(page.getByRole('article')).toHaveCount(COUNT);
      await expectNoAxeViolations(page);
      await expectReadable(page, 'the questions');
      await page.getByLabel('Title').fill(TITLE);
    },
    'Moodle XML has a category, and one right answer in each question': async (page) => {
      const text = await textOf(await savedBy(button(page, 'Save for Moodle')));
      const [find, questions] = [reader(page, text), await drawn(page)];
      expect(text).toMatch(/^<\?xml /);
      expect(await find('quiz > question', 'type')).toEqual([
        'category',
        ...questions.map(() => 'multichoice'),
      ]);
      expect(await find('category > text')).toEqual(['$course$/top/<b>A//B<//b> & "é" ]]>']);
      expect(await find('answer > text')).toEqual(choicesOf(questions));
      expect(await find('answer[fraction="100"] > text')).toEqual(keysOf(questions));
      expect(new Set(await find('answer', 'fraction'))).toEqual(new Set(['0', '100']));
      expect(new Set(await find('idnumber')).size).toBe(COUNT);
      expect(await find('generalfeedback > text')).toEqual(
        questions.map(() => expect.stringContaining('<p>')),
      );
      // Only this machine could open a link to the page.
      expect(text).not.toContain('href');
    },
    'the identifiers of the QTI package agree, and the key scores 100': async (page) => {
      const files = unzipSync(readFileSync(await (await savedBy(button(page, 'Save for Canvas'))).path()));
      const open = (path) => reader(page, strFromU8(files[path]));
      const manifest = open('imsmanifest.xml');
      const [id] = await manifest('resource[type=imsqti_xmlv1p2]', 'identifier');
      const [dependency] = await manifest('dependency', 'identifierref');
      const find = open(...(await manifest(`[identifier=${id}] > file`, 'href')));
      const settings = open(...(await manifest(`[identifier=${dependency}] > file`, 'href')));
      expect(await find('questestinterop > assessment', 'ident')).toEqual([id]);
      expect(await find('assessment', 'title')).toEqual([TITLE]);
      expect(await settings(`quiz[identifier=${id}] > title`)).toEqual([TITLE]);
      expect(await settings('hide_results')).toEqual(['always']);
      const questions = await drawn(page);
      const right = await find('respcondition:has(setvar[varname=SCORE]) varequal');
      expect(await find('setvar')).toEqual(questions.map(() => '100'));
      expect(await find(right.map((ident) => `response_label[ident=${ident}]`).join())).toEqual(
        keysOf(questions),
      );
      expect(await find('item response_lid > render_choice > *')).toEqual(choicesOf(questions));
      expect(await find('displayfeedback', 'linkrefid')).toEqual(await find('itemfeedback', 'ident'));
    },
    'on paper the key is a file of its own, and a link of the preview opens the run': async (page) => {
      const saved = await savedBy(button(page, 'Save to print'));
      expect(saved.suggestedFilename()).toMatch(/^pbft-quiz-\w{8}\.html$/);
      const find = reader(page, await textOf(saved), 'text/html');
      const key = await savedBy(button(page, 'Save the answer key'));
      expect(key.suggestedFilename()).toBe(saved.suggestedFilename().replace('.html', '-key.html'));
      const findInKey = reader(page, await textOf(key), 'text/html');
      const links = await page
        .locator('article a[href*="?at="]')
        .evaluateAll((all) => all.map(({ href }) => href));
      const questions = await drawn(page);
      // The page's own policy would refuse the file's inline styles.
      await page.goto('about:blank');
      expect(await find('title, h1')).toEqual([TITLE, TITLE]);
      expect(await find('ol > li')).toEqual(choicesOf(questions));
      expect(await find('h2')).toHaveLength(COUNT);
      expect(await findInKey('a')).toEqual([]);
      expect((await findInKey('h2 + p')).map((line) => line.slice(3))).toEqual(keysOf(questions));
      const runs = questions.flatMap(
        (question) => question.reasons?.flatMap(({ run }) => (run?.session ? run : [])) ?? question,
      );
      for (const run of [
        runs.find(({ kind, cursor }) => !kind && cursor > 0),
        runs.find(({ kind }) => kind),
      ]) {
        await page.goto(links[runs.indexOf(run)]);
        await expectCursor(page, run.cursor);
      }
    },
  }),
);
