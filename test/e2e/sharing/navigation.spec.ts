/**
 * The rule for navigation on each kind of screen: what a reload and Back keep, and what an address ignores.
 */

import { expect, type Page } from '@playwright/test';
import { everyNth } from '../../support/suite.ts';
import { mainButton, releasedLesson, waitUntilIdle } from '../support/course.ts';
import { test } from '../support/journey.ts';
import { button } from '../support/page.ts';
import { cardsOf, shown, visit } from '../support/screens.ts';

type Change = (page: Page) => Promise<unknown>;

const SEED = '918273';
const STEPS = new RegExp(process.env.STEPS ?? '');
const COURSE = '# Week 1\n\n=== lesson: one-decision\n';
const LESS_WORK = { '#/attack': '?budget=5', '#/throughput': '?protocols=pbft' };

const isChosen = (hash: string) => STEPS.test(hash);
const click = (selector: string) => (page: Page) => page.locator(selector).first().click();
const onlyScroll: Change = async () => undefined;

/** By address, with a change that a visitor would make there. The labs come from their cards. */
const SCREENS: Readonly<Record<string, Change>> = {
  '#/': onlyScroll,
  '#/learn': click('.topics details:last-of-type summary'),
  '#/challenges': (page) => page.getByLabel('Progress').selectOption('unsolved'),
  '#/teach': onlyScroll,
  '#/terms': (page) => page.getByLabel('Find a term').fill('o'),
  '#/manual/architecture?part=threads': onlyScroll,
  '#/pbft': async (page) => {
    await page.getByLabel('Run', { exact: true }).first().selectOption({ index: 1 });
    await shown(page);
    await click('.protocol-parts a[href$="part=lies"]')(page);
    await expect(page).toHaveURL(/run=.*&part=lies/);
  },
  '#/proof/pbft': async (page) => {
    await click('[data-lemma=one-vote] button')(page);
    await expect(page).toHaveURL(/lemma=one-vote/);
  },
  '#/situation/pbft': click('.situation-fate li [aria-pressed=false]'),
  '#/figure/quorums': async (page) => {
    await page.getByRole('slider').first().press('ArrowRight');
    await expect(page).toHaveURL(/n=\d/);
  },
  '#/lesson/one-decision': async (page) => {
    await mainButton(page).click();
    await expect(page).toHaveURL(/one-decision\/\d/);
  },
  '#/challenge/fork-with-two?seed=5': async (page) => {
    await page
      .getByRole('button', { name: /^(Wait \d|Deliver)/ })
      .first()
      .click();
    await waitUntilIdle(page);
  },
  '#/practice/pbft?version=2&seed=1': async (page) => {
    await click('.practice-choices button')(page);
    await mainButton(page).click();
  },
  '#/workshop/1': (page) => page.getByRole('tab', { name: 'API' }).click(),
  '#/write?example=lesson': onlyScroll,
  '#/teach/quiz': generateExam,
  '#/teach/embed': async (page) => {
    await page.locator('.embed-form textarea').first().fill('#/pbft/fault-free');
    await chooseAnother(page);
  },
  '#/assign': async (page) => {
    const file = { name: 'week.course.txt', mimeType: 'text/plain', buffer: Buffer.from(COURSE) };
    await page.getByLabel('Open a file of your own').setInputFiles(file);
    await expect(page.getByRole('combobox')).toHaveValue('');
  },
  '#/teach/grade': onlyScroll,
  '#/pbft/fault-free': async (page) => {
    await button(page, 'Deliver').click();
    await expect(page).toHaveURL(/at=[1-9]/);
  },
};

test.use({ viewport: { width: 1366, height: 650 } });

test('each kind of screen keeps its place through a reload, and a trip away and Back', async ({ page }) => {
  const labs = everyNth((await labHashes(page)).filter(isChosen), 8);
  // From the end, so that the sandbox is among them.
  const screens = everyNth(Object.keys(SCREENS).filter(isChosen).toReversed(), 2);
  for (const hash of [...screens, ...labs])
    await test.step(hash, async () => {
      await visit(page, hash);
      const change = SCREENS[hash] ?? chooseAnother;
      await change(page);
      await shown(page);
      const place = await unfoldAndScroll(page);
      await page.reload();
      await expectPlace(page, place);
      await leaveAndGoBack(page);
      await expectPlace(page, place);
    });
});

test('Back returns to the moment of a run, and to the result of an attack', async ({ page }) => {
  const playhead = page.getByRole('slider', { name: 'Playhead' });
  await visit(page, '#/pbft');
  await button(page, 'Deliver').click();
  await button(page, 'Deliver').click();
  await expect(playhead).toHaveAttribute('aria-valuetext', /40 ms/);
  await page.getByRole('link', { name: 'Try it in the sandbox' }).click();
  await expect(button(page, 'Crash')).toBeVisible();
  await page.goBack();
  await expect(page.locator('.protocol')).toBeVisible();
  await expect(playhead).toHaveAttribute('aria-valuetext', /40 ms/);

  await visit(page, '#/contracts');
  await button(page, 'Send it to the replicas').click();
  await button(page, 'Next').click();
  await expect(playhead).toHaveAttribute('aria-valuetext', /^2\./);
  await leaveAndGoBack(page);
  await expect(playhead).toHaveAttribute('aria-valuetext', /^2\./);
  await button(page, 'Close the run').click();
  await button(page, 'Send it to the replicas').click();
  await expect(playhead).toHaveAttribute('aria-valuetext', /^1\./);

  await visit(page, '#/workshop/1');
  await page.locator('.cm-content').press('(');
  await page.keyboard.type('=');
  await button(page, 'Attack it').click();
  await expect(page.locator('.workshop')).toHaveAttribute('data-status', 'mistake');
  await leaveAndGoBack(page);
  await expect(page.locator('.workshop')).toHaveAttribute('data-status', 'mistake');
});

test('an unknown setting is named above its screen', async ({ page }) => {
  const more = [
    '#/learn/3',
    '#/terms/quorum',
    '#/labs',
    '#/practice/pbft',
    '#/sandbox',
    releasedLesson('why-four'),
  ];
  const hashes = [...Object.keys(SCREENS), ...more, ...(await labHashes(page))];
  for (const hash of everyNth(hashes.filter(isChosen), 8))
    await test.step(hash.slice(0, 40), async () => {
      await visit(page, `${hash}${hash.includes('?') ? '&' : '?'}colour=red`);
      await expect(page.locator('.screen')).toContainText('"colour"');
      await expect(page.locator('h1').first()).not.toHaveText(/not exist|could not/);
    });
});

test('a protocol’s page does not scroll past that notice', async ({ page }) => {
  await visit(page, '#/pbft?colour=red');
  await expect(page.locator('.protocol-parts')).toBeAttached();
  await expect(page.getByText('"colour"')).toBeInViewport({ ratio: 1 });
});

test('an exam returns by a link, and neither the address nor the history has its seed', async ({ page }) => {
  await visit(page, '#/teach/quiz');
  await generateExam(page);
  const questions = await page.getByRole('article').allTextContents();
  await click('.top-bar a[href="#/teach"]')(page);
  await page.getByRole('link', { name: 'Generate exam questions' }).click();
  await expect(page).toHaveURL(/#\/teach\/quiz\?protocol=pbft&kind=rule&count=3$/);
  await expect.poll(() => page.getByRole('article').allTextContents()).toEqual(questions);
  expect(await page.evaluate(() => JSON.stringify(history.state))).not.toContain(SEED);
});

for (const name of ['QuotaExceededError', 'SecurityError'])
  test(`the page works if storage and the history answer with a ${name}`, async ({ page }) => {
    await page.addInitScript(refuseEverything, name);
    await visit(page, '#/teach/quiz');
    await generateExam(page);
    await expect(page.getByRole('alert')).toContainText('save it');
    await leaveAndGoBack(page);
    await expect(page.getByRole('article')).toHaveCount(3);
    for (const hash of everyNth(
      ['#/lesson/one-decision', '#/proof/pbft', '#/learn', '#/situation/pbft'],
      2,
    )) {
      await visit(page, hash);
      await SCREENS[hash](page);
      const address = page.url();
      await page.reload();
      await shown(page);
      expect(page.url()).toBe(address);
    }
  });

async function labHashes(page: Page): Promise<string[]> {
  return (await cardsOf(page, 'Labs')).map((hash) => hash + (LESS_WORK[hash] ?? ''));
}

async function generateExam(page: Page): Promise<void> {
  await page.getByLabel('Protocol').selectOption('pbft');
  await page.getByLabel('Kind').selectOption('rule');
  await page.getByRole('textbox', { name: 'Questions' }).fill('3');
  await page.getByLabel('Seed').fill(SEED);
  await button(page, 'Generate questions').click();
  await expect(page.getByRole('article')).toHaveCount(3);
  await page.getByLabel('Title').fill('Week 3');
}

/** Takes another option of the first choice on the screen, which must change the address. */
async function chooseAnother(page: Page): Promise<void> {
  const address = page.url();
  const control = page
    .locator('.screen')
    .locator('select:visible, label:visible > [type=radio]:not(:checked)')
    .first();
  const index = await control.evaluate((element: HTMLSelectElement) => element.selectedIndex);
  if (index === undefined) await control.locator('..').click();
  else await control.selectOption({ index: index === 0 ? 1 : 0 });
  await expect(page).not.toHaveURL(address);
}

async function unfoldAndScroll(page: Page) {
  const fold = page.locator('.screen details:not([open]) > summary:visible').last();
  if ((await fold.count()) > 0) await fold.click();
  await shown(page);
  await page.locator('.screen').dispatchEvent('wheel');
  await page.locator('.screen').evaluate((screen) => {
    screen.scrollTop = Math.floor(0.7 * (screen.scrollHeight - screen.clientHeight));
  });
  return page.evaluate(readPlace);
}

async function leaveAndGoBack(page: Page): Promise<void> {
  await click('.top-bar a[href="#/labs"]')(page);
  await expect(page.locator('h1')).toHaveText('Labs');
  await page.goBack();
}

async function expectPlace(page: Page, place: ReturnType<typeof readPlace>): Promise<void> {
  await shown(page);
  await expect.poll(() => page.evaluate(readPlace)).toEqual(place);
}

/** Runs in the page. */
function readPlace() {
  const all = (selector: string) => [...document.querySelectorAll(`.screen :is(${selector})`)];
  return {
    hash: location.hash,
    top: Math.round(document.querySelector('.screen')?.scrollTop ?? 0),
    folds: all('details').map((fold) => fold.open),
    fields: all('select, textarea, input:not([type=range], [type=file])').map(
      (field) => field.checked || field.value,
    ),
    chosen: all('[aria-pressed=true], [role=tab][aria-selected=true]').map(({ textContent }) => textContent),
    work: all('article.quiz-question, .course-caption').map(({ textContent }) => textContent),
  };
}

/** Runs in the page. Full storage can still be read, but forbidden storage cannot even be named. */
function refuseEverything(name: string): void {
  const refuse = (): never => {
    throw new DOMException('refused', name);
  };
  Storage.prototype.setItem = refuse;
  IDBObjectStore.prototype.put = refuse;
  History.prototype.pushState = refuse;
  History.prototype.replaceState = refuse;
  if (name === 'QuotaExceededError') return;
  IDBFactory.prototype.open = refuse;
  for (const area of ['localStorage', 'sessionStorage']) Object.defineProperty(window, area, { get: refuse });
}
