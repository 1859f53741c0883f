/** Our own text takes a run's names and numbers exactly once, and what a user typed stays as it is. */
import { expect, type Page } from '@playwright/test';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { button, openFile } from '../support/page.ts';
import { shown } from '../support/screens.ts';

const NAMES = {
  replicas: { 0: 'Oslo', 1: 'Lima', 2: 'Bern', 3: '<b>Kyiv' },
  accounts: { 1: 'Maria', 2: 'Noor' },
  slotOffset: 300,
  viewOffset: 300,
};
/** A number that is shifted once begins with 3. */
const WRONG = /\b(R\d|account\s[12]|(slot|view)\s(?!3\d\d)\d+)\b/i;
const VIEWS = 'inside events network verdicts replica search metrics branches mailbox members table compose';
const TYPED = 'R1 pays account 1 in slot 2';

async function act(page: Page, name: string, argument: unknown): Promise<void> {
  await page.evaluate(([key, value]) => quorumscope.store.getState().actions[key](value), [name, argument]);
  await shown(page);
}

async function expectNames(page: Page): Promise<void> {
  const texts = await page
    .locator('body *:not(code, pre)')
    .evaluateAll((elements) =>
      elements.flatMap((element) => [
        [...element.childNodes].map((node) => node.nodeValue ?? '|').join(''),
        ...['title', 'aria-label', 'aria-valuetext'].map((name) => element.getAttribute(name) ?? ''),
      ]),
    );
  expect(texts.join()).toContain('<b>Kyiv');
  expect(texts.filter((text) => WRONG.test(text))).toEqual([]);
}

test(
  'display names',
  journeyOnNewPage({
    'no panel shows a raw id': async (page) => {
      await openPage(page, '#/pbft/primary-crash');
      await act(page, 'restart', { names: NAMES });
      await act(page, 'move', { kind: 'event', target: 180 });
      await act(page, 'select', { kind: 'replica', replica: 1 });
      for (const view of VIEWS.split(' ')) {
        await act(page, 'showSide', view);
        await expectNames(page);
      }
      await act(page, 'applyFault', { tool: 'corrupt', target: { kind: 'replica', replica: 1 } });
      await act(page, 'showSide', 'story');
      await page.getByRole('button', { name: 'Replica: Lima' }).press('Enter');
      await expect(page.locator('.fault-options')).toBeVisible();
      await expectNames(page);
      await page.keyboard.press('Escape');
    },
    'search words and the name of a file stay as typed': async (page) => {
      await act(page, 'showSide', 'search');
      await act(page, 'setFilter', { words: TYPED });
      await expect(page.getByRole('tabpanel').getByRole('button', { name: TYPED })).toContainText(TYPED);
      await openFile(page, `${TYPED}.json`, '{');
      await expect(page.locator('.transport-notices')).toContainText(TYPED);
    },
    'so does the note of a slide': async (page) => {
      await button(page, 'Teach with it').click();
      await page.getByRole('button', { name: /^Add this moment/ }).click();
      const note = page.getByRole('textbox', { name: 'Your note for slide 1' });
      await note.fill(TYPED);
      await expect(note).toHaveValue(TYPED);
    },
    'and a note that was saved before its scenario had names': async (page) => {
      await openPage(page, '#/pbft/first-light');
      const notes = [{ cursor: 6, text: TYPED }];
      const session = { scenario: 'first-light', seed: 42, commands: [], notes, edition: 6 };
      await act(page, 'open', { kind: 'json', value: { version: 1, session } });
      await act(page, 'move', { kind: 'event', target: 6 });
      await expect(page.getByRole('complementary', { name: 'Note' })).toHaveText(TYPED);
    },
  }),
);
