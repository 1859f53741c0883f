/** A first visit: Home, Learn, the bar with its search and its menu, and a protocol's page. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import { waitUntilIdle } from '../../../../../test/e2e/support/course.ts';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import {
  button,
  crash,
  openFile,
  replica,
  savedBy,
  tabTo,
  textOf,
} from '../../../../../test/e2e/support/page.ts';
import { shown, visit } from '../../../../../test/e2e/support/screens.ts';

const door = (page, name) => page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name });
const textSavedBy = async (control) => textOf(await savedBy(control));
const playerAt = (page) => page.evaluate(() => quorumscope.player.store.getState().frame?.cursor ?? 0);

test(
  'a visitor finds everything from Home',
  journeyOnNewPage({
    'the bare address plays a run in workers, until it is paused': async (page) => {
      await page.goto('./');
      await expect(replica(page, 0)).toBeVisible();
      const first = await playerAt(page);
      await expect.poll(() => playerAt(page)).toBeGreaterThan(first);
      await button(page, 'Pause').click();
      const { host, playing } = await page.evaluate(() => {
        const { info, mode } = quorumscope.player.store.getState();
        return { host: info?.host, playing: mode === 'playing' };
      });
      expect({ host, playing, hash: new URL(page.url()).hash }).toEqual({
        host: 'workers',
        playing: false,
        hash: '',
      });
    },

    'a replica crashes by a click on the ring, and recovers by keyboard': async (page) => {
      await replica(page, 0).click();
      await expect(replica(page, 0)).toHaveAccessibleName(/crashed|down/);
      await button(page, 'Crash R2').click();
      await expect(page.locator('[data-outcome=stuck]')).toBeVisible();
      await button(page, 'Recover R2').press('Enter');
      await expect(page.locator('[data-outcome=working]')).toBeVisible();
    },

    'the run rests while it is scrolled away or its tab is hidden': async (page) => {
      const isPlaying = () => page.evaluate(() => quorumscope.player.store.getState().mode === 'playing');
      const size = page.viewportSize();
      await expect.poll(isPlaying).toBe(true);
      await page.setViewportSize({ width: 390, height: 664 });
      await page.locator('.card').last().scrollIntoViewIfNeeded();
      await expect.poll(isPlaying).toBe(false);
      await page.setViewportSize(size);
      await expect.poll(isPlaying).toBe(true);
      for (const isHidden of [true, false]) {
        await page.evaluate((value) => {
          Object.defineProperty(document, 'hidden', { value, configurable: true });
          document.dispatchEvent(new Event('visibilitychange'));
        }, isHidden);
        await expect.poll(isPlaying).toBe(!isHidden);
      }
      await button(page, 'Pause').click();
      await expectNoAxeViolations(page);
      await door(page, 'Teach').focus();
    },

    'one button starts the introduction, also by keyboard, and Back leads home': async (page) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await tabTo(page, page.getByRole('link', { name: 'Start learning' }));
      await page.keyboard.press('Enter');
      await waitUntilIdle(page);
      await expect(page).toHaveURL(/lesson\/twenty-minutes/);
      await expect(door(page, 'Learn')).toHaveAttribute('aria-current', 'page');
      await page.goBack();
      await expect(button(page, 'Play')).toBeVisible();
    },

    'a card leads to Learn, and a chapter’s address to its lessons, also by keyboard': async (page) => {
      await tabTo(page, page.getByRole('link', { name: /^Take the course/ }));
      await page.keyboard.press('Enter');
      await expect(page).toHaveURL(/learn$/);
      await page.goto('./#/learn/2');
      await expect(page.locator('.chapter-end')).toBeFocused();
      await tabTo(page, page.getByRole('link', { name: 'Start', exact: true }));
      await page.keyboard.press('Enter');
      await expect(page).toHaveURL(/lesson\/primary-dies/);
      await waitUntilIdle(page);
    },

    'progress is exported, and an import adds to it': async (page) => {
      await door(page, 'Learn').click();
      const file = JSON.parse(await textSavedBy(button(page, 'Export')));
      const steps = Object.fromEntries([...Array(20).keys()].map((step) => [step + 1, 'right']));
      const chooser = page.waitForEvent('filechooser');
      await button(page, 'Import').press('Enter');
      const buffer = Buffer.from(JSON.stringify({ ...file, lessons: { 'one-liar': steps } }));
      await (await chooser).setFiles({ name: 'progress.json', mimeType: 'application/json', buffer });
      await expect(page.getByRole('status')).toContainText('1 lesson');
      await expect(page.locator('.stop[data-done=true]')).toHaveAttribute('href', '#/lesson/one-liar');
      await expect(page.getByRole('link', { name: /^Continue/ })).toHaveAttribute(
        'href',
        '#/lesson/two-liars',
      );
    },

    'Erase asks first, and leaves only what other pages of the host have stored': async (page) => {
      const done = page.locator('.stop[data-done=true]');
      await page.evaluate(() => localStorage.setItem('other', 'kept'));
      page.once('dialog', (dialog) => dialog.dismiss());
      await button(page, 'Erase').click();
      await expect(done).toHaveCount(1);
      page.once('dialog', (dialog) => dialog.accept());
      await button(page, 'Erase').click();
      await expect(page.getByRole('status')).toContainText('erased');
      await expect(done).toHaveCount(0);
      expect(await page.evaluate(() => ({ ...localStorage, ...sessionStorage }))).toEqual({ other: 'kept' });
    },

    'the lists have loaded neither the engine nor the lessons': async (page) => {
      for (const name of ['Challenges', 'Teach']) {
        await door(page, name).click();
        await expect(page.getByRole('heading', { level: 1, name })).toBeVisible();
      }
      const loaded = await page.evaluate(() =>
        performance.getEntriesByType('resource').map(({ name }) => name),
      );
      expect(loaded.filter((name) => /\/(engine|replica|built-in)\b/.test(name))).toEqual([]);
    },

    'the end of the introduction leads to the core, a challenge and the sandbox': async (page) => {
      await page.goto('./#/learn/introduction/end');
      await expect(page.locator('.chapter-end .primary')).toHaveAttribute('href', '#/lesson/one-decision');
      await expect(page.locator('.card[href^="#/challenge/"], .card[href="#/sandbox"]')).toHaveCount(2);
      await expectNoAxeViolations(page);
      await page.locator('.card[href="#/learn"]').click();
    },

    'an optional topic unfolds to its summary, and Learn leads along a learning path': async (page) => {
      const summary = page.locator('.stop[href="#/learn/classics/end"]');
      await page.locator('.topics summary', { hasText: 'The classics' }).press('Enter');
      await expectNoAxeViolations(page);
      await summary.click();
      await expect(page.getByRole('heading', { level: 1, name: /^The classics/ })).toBeInViewport();
      await expectNoAxeViolations(page);
      await page.locator('.chapter-end .primary').click();
      await expect(page.locator('.topics')).toBeFocused();
      await expect(page.locator('.topics h2')).toBeInViewport();
      await expect(summary).toBeHidden();
      await door(page, 'Learn').click();
      await page.getByRole('link', { name: /^Raft in 40 minutes/ }).click();
      await page.getByRole('link', { name: 'Start', exact: true }).click();
      await waitUntilIdle(page);
      await expect(page).toHaveURL(/lesson\/election.*file=/);
      await door(page, 'Learn').click();
    },

    'a teacher’s file is played from the menu, and its mistake is named on the open screen': async (page) => {
      await openFile(page, 'mine.lesson.txt', '# Mine\n## One\nscenario: none\nsay: Hello.');
      await expect(page.getByRole('alert')).toContainText(/line 3/i);
      await expect(page).toHaveURL(/#\/learn/);
      await expect(page.getByRole('alert')).toBeInViewport();
      await page.goto('./#/assign/one-decision');
      const example = await textSavedBy(page.getByRole('link', { name: /^Download its file/ }));
      await openFile(page, 'mine.txt', example);
      await expect(page).toHaveURL(/lesson\/own/);
      await waitUntilIdle(page);
    },

    'the search leads to a term and to a scenario of today': async (page) => {
      const search = async (words) => {
        await page.keyboard.press('/');
        await page.getByRole('combobox', { name: /^Lesson, / }).fill(words);
        await expect(page.getByRole('option').first()).toBeVisible();
      };
      await search('liveness');
      await expectNoAxeViolations(page.getByRole('dialog'));
      await page.keyboard.press('Enter');
      await expect(page.locator('.terms [aria-current] dt')).toHaveText('liveness');
      await expect(page.locator('.terms [aria-current]')).toBeInViewport();
      await page.getByRole('searchbox').fill('Liven');
      await expect(page.locator('.terms dt', { hasText: 'quorum' })).toHaveCount(0);
      await page.locator('.terms [aria-current] a').click();
      await waitUntilIdle(page);
      await search('primary-crash');
      await expect(page.getByRole('option').first()).toContainText(/scenario/i);
      await page.keyboard.press('Enter');
      await expect(page.locator('.sandbox [data-replica="3"]')).toBeVisible();
      const { id, notices } = await page.evaluate(() => {
        const { info, notices } = quorumscope.store.getState();
        return { id: info?.scenario.id, notices };
      });
      expect({ id, notices }).toEqual({ id: 'primary-crash', notices: {} });
    },

    'the session of the sandbox waits while a protocol’s page plays its own': async (page) => {
      await crash(page, 3);
      await door(page, 'Learn').click();
      await page.getByRole('link', { name: /^PBFT A leader/ }).click();
      await expect(replica(page, 3)).not.toHaveAccessibleName(/crashed|down/);
      const first = await playerAt(page);
      await button(page, 'Deliver').click();
      await expect.poll(() => playerAt(page)).toBeGreaterThan(first);
      await door(page, 'Sandbox').click();
      await expect(replica(page, 3)).toHaveAccessibleName(/crashed|down/);
    },

    'a run on a protocol’s page stops at its end, and opens in the sandbox': async (page) => {
      await visit(page, '#/pbft');
      // The page begins with the idea, and shows the rules on request.
      await expect(page.locator('.protocol-overview')).toBeInViewport({ ratio: 1 });
      await button(page, 'Show the rules').click();
      await expect(page).toHaveURL(/part=rules$/);
      await expect(page.locator('.protocol-algorithm li').first()).toBeInViewport();
      // The slider reaches the end at once, before the run has played.
      await page.getByRole('slider', { name: 'Playhead' }).press('End');
      await expect(button(page, 'Reply')).toHaveAttribute('aria-current', 'step');
      const end = await playerAt(page);
      await button(page, 'Request').click();
      await expect(page.locator('[data-says=conclusion]')).toBeHidden();
      await page.evaluate(() =>
        quorumscope.player.store.getState().actions.setSpeed(Number.POSITIVE_INFINITY),
      );
      await button(page, 'Play').click();
      await expect(page.locator('[data-says=conclusion]')).toBeVisible();
      await expect(button(page, 'Play')).toBeVisible();
      await expect.poll(() => playerAt(page)).toBe(end);
      const link = page.getByRole('link', { name: 'Try it in the sandbox' });
      await expect(link).toHaveAttribute('href', new RegExp(`at=${end}$`));
      await link.click();
      await expect.poll(() => page.evaluate(() => quorumscope.store.getState().frame?.cursor ?? 0)).toBe(end);
    },

    'a link leads to a part of that page, and a planted bug’s question opens its run': async (page) => {
      await visit(page, '#/pbft?part=bugs');
      await expect(page.getByRole('heading', { name: 'Planted bugs' })).toBeInViewport();
      await page.keyboard.press('Tab');
      await page.keyboard.press('Enter');
      await expect(page).toHaveURL(/#\/pbft\/bug-.*question=1/);
      const countRemovedRules = () => page.evaluate(() => quorumscope.store.getState().info?.bugs?.length);
      await expect.poll(countRemovedRules).toBe(1);
      await page.goBack();
      await expect(page.getByRole('heading', { name: 'Planted bugs' })).toBeInViewport();
    },

    'the menu sets the theme of all screens, and a file opens in the sandbox': async (page) => {
      await door(page, 'Labs').click();
      await shown(page);
      await button(page, 'Menu').click();
      await page.getByRole('radio', { name: 'dark' }).check();
      await expectNoAxeViolations(page.getByRole('dialog'));
      await page.keyboard.press('Escape');
      await expect(button(page, 'Menu')).toBeFocused();
      await openFile(
        page,
        'seven.json',
        JSON.stringify({ version: 1, id: 'seven', protocol: { id: 'pbft', replicas: 7 } }),
      );
      await expect(replica(page, 6)).toBeVisible();
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    },
  }),
);
