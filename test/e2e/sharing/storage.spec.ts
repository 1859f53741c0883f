/** The browser's own list of sessions, and a browser that keeps nothing. */
import { expect, type Page } from '@playwright/test';
import { decodeLink } from '../../../src/core/scenario/links/encoding.ts';
import { areas, expectNoAxeViolations } from '../support/axe.ts';
import { mainButton, releasedLesson, waitUntilIdle } from '../support/course.ts';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import {
  button,
  crash,
  cursor,
  expectCursor,
  fromMenu,
  replica,
  restartWith,
  round,
  savedBy,
  textOf,
  traceHash,
} from '../support/page.ts';
import { keptSessions, storeSessions } from '../support/sessions.ts';

const DATABASE = 'quorumscope.sessions';
const RELEASED_DATABASE = 'quorumscope';
const GONE = {
  version: 1,
  title: 'Gone',
  words: '',
  savedAt: 1,
  file: '{"version":1,"session":{"scenario":"gone","commands":[]}}',
  place: 'at=3',
};

test(
  'recent sessions',
  journeyOnNewPage({
    'a session is kept, listed, opened and deleted': async (page) => {
      await openPage(page, '#/pbft/fault-free?at=30');
      await crash(page, 3);
      await round(page);
      const [at, hash] = [await cursor(page), await traceHash(page)];
      await expect.poll(() => keptPlaces(page)).toEqual([expect.stringContaining(`at=${at}`)]);
      await page.goto('about:blank');
      await openPage(page);
      await expect(page.getByRole('button', { name: 'Scenario: One transfer, step by step' })).toBeVisible();
      await fromMenu(page, 'Recent sessions');
      const list = page.getByRole('dialog', { name: 'Recent sessions' });
      await expect(list.getByRole('listitem')).toHaveCount(1);
      await expect(list).toContainText('1 intervention');
      await expectNoAxeViolations(list);
      await list.getByRole('listitem').getByRole('button').first().click();
      await expect(replica(page, 3)).toHaveAccessibleName(/^R\d+, down/);
      expect([await cursor(page), await traceHash(page)]).toEqual([at, hash]);
      // Its save is still pending, and must not bring it back.
      await fromMenu(page, 'Recent sessions');
      await list.getByRole('button', { name: /^Delete/ }).click();
      await expect(list).toContainText('no sessions yet');
      await page.keyboard.press('Escape');
      await fromMenu(page, 'Recent sessions');
      await expect(list).toContainText('no sessions yet');
    },
    'a kept session of a scenario that is gone says so, and the open one stays': async (page) => {
      await openPage(page, '#/pbft/primary-crash?at=40');
      await expect.poll(() => keptPlaces(page)).toEqual([expect.stringContaining('at=40')]);
      await storeSessions(page, RELEASED_DATABASE, [
        { ...GONE, id: 'old', title: 'Of old' },
        { id: 'odd', savedAt: 2 },
      ]);
      await fromMenu(page, 'Recent sessions');
      const list = page.getByRole('dialog', { name: 'Recent sessions' });
      await expect(list.getByRole('listitem')).toHaveCount(2);
      await list.getByRole('button', { name: /^Of old/ }).click();
      await expect(page.getByText('Of old could not be opened')).toBeVisible();
      await expectCursor(page, 40);
    },
    'watched runs make room for each other, and changed ones are saved up to their limit': async (page) => {
      const create = (kind: string, length: number) =>
        Array.from({ length }, (_, index) => ({ ...GONE, id: `${kind} ${index}`, kind, savedAt: index + 2 }));
      const keptIds = async (kind: string) =>
        (await keptSessions(page)).filter((record) => record.kind === kind).map(({ id }) => id);
      await page.keyboard.press('Escape');
      await storeSessions(page, DATABASE, [...create('changed', 499), ...create('watched', 49)]);
      await goTo(page, '#/pbft/fault-free?at=30');
      await expect.poll(() => keptIds('watched')).not.toContain('watched 0');
      expect([(await keptIds('watched')).length, (await keptIds('changed')).length]).toEqual([50, 499]);
      await crash(page, 3);
      await expect.poll(() => keptIds('changed')).toHaveLength(500);
      const changed = await keptIds('changed');
      await restartWith(page, { 'Replicas (n)': '7' });
      await expect(areas(page, 'notice')).toContainText('Recent sessions is full');
      expect(await keptIds('changed')).toEqual(changed);
      await fromMenu(page, 'Recent sessions');
      const list = page.getByRole('dialog', { name: 'Recent sessions' });
      await expect(list).toContainText('Of old');
      page.once('dialog', (question) => void question.accept());
      await list.getByText('Delete all').click();
      await expect(list).toContainText('no sessions yet');
      await page.keyboard.press('Escape');
      await crash(page, 1);
      await expect.poll(() => keptIds('changed')).toHaveLength(1);
    },
    'a full database is one sentence, and the page goes on': async (page) => {
      const before = await keptFiles(page);
      await page.evaluate(() => {
        IDBObjectStore.prototype.put = () => {
          throw new DOMException('full', 'QuotaExceededError');
        };
      });
      await page.keyboard.press('Escape');
      await expectToGoOn(page, 'no room left to keep sessions');
      expect(await keptFiles(page)).toEqual(before);
    },
  }),
);

test(
  'nothing that was made is lost',
  journeyOnNewPage({
    'the browser is asked to keep it only when the visitor wants that': async (page) => {
      await page.addInitScript(() => {
        if (!isSecureContext) return;
        StorageManager.prototype.persisted = async () => false;
        StorageManager.prototype.persist = async () => {
          document.documentElement.dataset.asked = 'yes';
          return false;
        };
      });
      await openPage(page, '#/pbft/fault-free?at=30');
      await expect.poll(() => keptPlaces(page)).toHaveLength(1);
      await crash(page, 3);
      await fromMenu(page, 'Recent sessions');
      await expect(page.getByRole('dialog')).toContainText('may delete');
      await expect(page.locator('html')).not.toHaveAttribute('data-asked');
      await page.getByRole('button', { name: 'Ask the browser' }).click();
      await expect(page.locator('html')).toHaveAttribute('data-asked');
      await expect(page.getByRole('dialog')).toContainText('declined');
      await page.keyboard.press('Escape');
    },
    'branches are in the address, the list and the file': async (page) => {
      await button(page, 'More moves').click();
      await button(page, 'To the start').click();
      await button(page, 'More moves').click();
      await crash(page, 2);
      await expect.poll(() => keptFiles(page)).toEqual([expect.stringContaining('"branches"')]);
      // The address and the list are written independently.
      await expect.poll(() => sessionInAddress(page)).toContain('"branches"');
      await page.reload();
      await expect(page.getByText('branch 2 of 2')).toBeVisible();
      await button(page, 'Menu').click();
      const file = await textOf(await savedBy(button(page, 'Save the session as a file')));
      const { version, session } = JSON.parse(file);
      delete session.cursor;
      expect((await keptFiles(page)).map((text) => JSON.parse(text))).toEqual([{ version, session }]);
    },
    'the run before a change of settings stays in the list, and Back returns to it': async (page) => {
      const [before] = await keptFiles(page);
      const address = page.url();
      await restartWith(page, { 'Replicas (n)': '7' });
      await expect.poll(() => keptFiles(page)).toEqual([before, expect.stringContaining('"replicas":7')]);
      await expect(page).not.toHaveURL(address);
      await page.goBack();
      await expect(page.getByText('branch 2 of 2')).toBeVisible();
      await expect(replica(page, 2)).toHaveAccessibleName(/^R2, down/);
    },
    'a lesson does not ask either, and Learn names the risk': async (page) => {
      await page.goto('about:blank');
      await page.goto(`./${releasedLesson('why-four', 1)}`);
      await waitUntilIdle(page);
      await expect(page.locator('html')).not.toHaveAttribute('data-asked');
      await goTo(page, releasedLesson('why-four', 2));
      await expect(page.getByRole('complementary', { name: 'Storage' })).toHaveCount(0);
      await page.locator('.course-answers button:enabled').first().click();
      await mainButton(page).click();
      await goTo(page, '#/learn');
      await expect(page.locator('.learn-foot')).toContainText('may delete');
      await expect(page.locator('html')).not.toHaveAttribute('data-asked');
    },
    'storage that fills up in a lesson is named at once': async (page) => {
      await page.evaluate(() => {
        const { setItem } = Storage.prototype;
        Storage.prototype.setItem = function (key, text) {
          if (key.includes('lessons')) throw new DOMException('full', 'QuotaExceededError');
          setItem.call(this, key, text);
        };
      });
      await goTo(page, releasedLesson('why-four', 1));
      await expect(page.getByRole('complementary', { name: 'Storage' })).toContainText('no room');
    },
  }),
);

test('storage that is forbidden is one sentence on each screen that saves, and the page goes on', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const deny = () => {
      throw new DOMException('denied', 'SecurityError');
    };
    IDBFactory.prototype.open = deny;
    Object.defineProperty(window, 'localStorage', { get: deny });
  });
  await openPage(page, '#/pbft/fault-free');
  await expectToGoOn(page, 'This browser keeps nothing for this page');
  await page.keyboard.press('Escape');
  const warning = page.getByRole('complementary', { name: 'Storage' });
  for (const hash of [
    releasedLesson('why-four', 1),
    '#/challenges',
    '#/challenge/stop-progress',
    '#/course',
    '#/write',
    '#/practice',
    '#/learn',
  ]) {
    await goTo(page, hash);
    await expect(page.locator('.screen')).toHaveAttribute('data-screen', /^#\/(\w+)/.exec(hash)?.[1] ?? '');
    await expect(warning).toContainText('keeps nothing');
  }
  await expect(page.locator('.learn-foot')).toContainText('lasts only until');
  await expectNoAxeViolations(warning);
  await goTo(page, '#/labs');
  await expect(warning).toHaveCount(0);
  await button(page, 'Menu').click();
  await page.getByRole('radio', { name: /dark/i }).check();
  await expect(warning).toContainText('keeps nothing');
});

async function expectToGoOn(page: Page, words: string): Promise<void> {
  await round(page);
  await expect(areas(page, 'notice')).toContainText(words);
  await round(page);
  await fromMenu(page, 'Recent sessions');
  await expect(page.getByRole('dialog', { name: 'Recent sessions' })).toBeVisible();
}

async function keptPlaces(page: Page): Promise<string[]> {
  return (await keptSessions(page)).map(({ place }) => place);
}

async function keptFiles(page: Page): Promise<string[]> {
  return (await keptSessions(page)).map(({ file }) => file).sort();
}

/** Follows a link to another screen, without loading the page. */
async function goTo(page: Page, hash: string): Promise<void> {
  await page.evaluate((next) => location.assign(next), hash);
}

function sessionInAddress(page: Page): string {
  return JSON.stringify(decodeLink(3, /#3\.([\w-]+)/.exec(page.url())?.[1] ?? ''));
}
