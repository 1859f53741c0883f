/** The browser's own list of sessions, and a browser that keeps nothing. */
import { expect, type Page } from '@playwright/test';
import { areas, expectNoAxeViolations } from '../support/axe.ts';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { crash, cursor, expectCursor, fromMenu, replica, round, traceHash } from '../support/page.ts';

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
      await expect(page.getByRole('button', { name: 'Scenario: One transfer, four replicas' })).toBeVisible();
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
      await expect(list).toContainText('None yet');
      await page.keyboard.press('Escape');
      await fromMenu(page, 'Recent sessions');
      await expect(list).toContainText('None yet');
    },
    'a kept session of a scenario that is gone says so, and the open one stays': async (page) => {
      await openPage(page, '#/pbft/primary-crash?at=40');
      await expect.poll(() => keptPlaces(page)).toEqual([expect.stringContaining('at=40')]);
      await page.evaluate(
        () =>
          new Promise<void>((resolve) => {
            const opening = indexedDB.open('quorumscope');
            opening.onsuccess = () => {
              const change = opening.result.transaction('sessions', 'readwrite');
              const file = '{"version":1,"session":{"scenario":"gone","commands":[]}}';
              const record = {
                version: 1,
                id: 'old',
                title: 'Of old',
                words: '',
                savedAt: 1,
                file,
                place: 'at=3',
              };
              change.objectStore('sessions').put(record);
              change.objectStore('sessions').put({ id: 'odd', savedAt: 2 });
              change.oncomplete = () => {
                opening.result.close();
                resolve();
              };
            };
          }),
      );
      await fromMenu(page, 'Recent sessions');
      const list = page.getByRole('dialog', { name: 'Recent sessions' });
      await expect(list.getByRole('listitem')).toHaveCount(2);
      await list.getByRole('button', { name: /^Of old/ }).click();
      await expect(page.getByText('Of old could not be opened')).toBeVisible();
      await expectCursor(page, 40);
    },
    'a full database is one sentence, and the page goes on': async (page) => {
      await page.evaluate(() => {
        IDBObjectStore.prototype.put = () => {
          throw new DOMException('full', 'QuotaExceededError');
        };
      });
      await page.keyboard.press('Escape');
      await expectToGoOn(page, 'no room left to keep sessions');
    },
  }),
);

test('storage that is forbidden is one sentence, and the page goes on', async ({ page }) => {
  await page.addInitScript(() => {
    const deny = () => {
      throw new DOMException('denied', 'SecurityError');
    };
    IDBFactory.prototype.open = deny;
    Object.defineProperty(window, 'localStorage', { get: deny });
  });
  await openPage(page, '#/pbft/fault-free');
  await expectToGoOn(page, 'This browser keeps nothing for this page');
});

async function expectToGoOn(page: Page, words: string): Promise<void> {
  await round(page);
  await expect(areas(page, 'notice')).toContainText(words);
  await round(page);
  await fromMenu(page, 'Recent sessions');
  await expect(page.getByRole('dialog', { name: 'Recent sessions' })).toBeVisible();
}

/** The place of each session in the browser's database. */
function keptPlaces(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    // Opening it here first would make an empty one.
    if (!(await indexedDB.databases()).some(({ name }) => name === 'quorumscope')) return [];
    return new Promise<string[]>((resolve) => {
      const opening = indexedDB.open('quorumscope');
      opening.onsuccess = () => {
        const reading = opening.result.transaction('sessions').objectStore('sessions').getAll();
        reading.onsuccess = () => {
          opening.result.close();
          resolve(reading.result.map(({ place }) => place));
        };
      };
    });
  });
}
