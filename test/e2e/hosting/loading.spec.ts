/**
 * The built page on a host that fails it: a file that does not come costs no more than the panel that it is
 * for. The page runs no code made from text, and says what to do when it is opened from a disk.
 */
import { pathToFileURL } from 'node:url';
import { expect, type Locator, type Page, type Route, type Worker } from '@playwright/test';
import { fromRoot } from '../../../scripts/run.mjs';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { cursor, expectCursor, replica, round, side } from '../support/page.ts';

test.use({ errorsExpected: true });

test(
  'a page that does not get its files',
  journeyOnNewPage({
    'Home plays on workers without the catalogue, whose absence a lesson reports': async (page) => {
      await page.route(/\/checks-[^/]*\.js$/, (route) => route.abort());
      await page.goto('./');
      await expect
        .poll(() => page.evaluate(() => quorumscope.player.store.getState().frame?.cursor ?? 0))
        .toBeGreaterThan(0);
      await expect.poll(() => replicaWorkers(page)).toHaveLength(4);
      await page.getByRole('link', { name: /^Start/ }).click();
      await expect(again(page)).toBeVisible();
      await page.unrouteAll();
    },
    'workers start before the first press, and those of the other engine end': async (page) => {
      const ofHome = replicaWorkers(page);
      await page.getByRole('link', { name: 'Sandbox', exact: true }).click();
      await expect
        .poll(() => replicaWorkers(page).map((worker) => ofHome.includes(worker)))
        .toEqual([false, false, false, false]);
      await page.goto('about:blank');
    },
    'a panel that cannot be loaded says so in its place; the picture stays, and goes on': async (page) => {
      await openPage(page);
      await page.route(/inspector-[^/]*\.js$/, (route) => route.abort());
      await side(page, 'Log and ledger');
      const said = page.getByRole('alert').filter({ hasText: 'could not be loaded' });
      await expect(said).toBeVisible();
      await expect(replica(page, 0)).toBeVisible();
      await round(page);
    },
    'trying again waits until the server answers, and then loads the panel in place': async (page) => {
      await round(page);
      await page.route(/\/some\/where\/$/, (route) => route.abort());
      await again(page).click();
      await expect(page.getByRole('alert')).toContainText('still does not answer');
      const at = await cursor(page);
      await retryInPlace(page);
      await page.keyboard.press('1');
      await expect(page.getByRole('heading', { name: 'Variables' })).toBeVisible();
      await expectCursor(page, at);
    },
    'if the file fails again, a reload comes back to this moment': async (page) => {
      // A page that has tried again once offers the reload from then on, so this step needs a new one.
      await page.goto('about:blank');
      await openPage(page);
      await round(page);
      const at = await cursor(page);
      await page.route(/metrics-panel-[^/]*\.js$/, (route) => route.abort());
      await side(page, 'Metrics');
      const reload = page.getByRole('button', { name: 'Reload the page' });
      await expect(again(page)).toBeVisible();
      await expect(reload).toBeHidden();
      await again(page).click();
      // The file stays blocked until the second attempt has failed. Otherwise that attempt could get it.
      await expect(reload).toBeVisible();
      await expect(page).toHaveURL(new RegExp(`at=${at}\\b`));
      await page.unrouteAll();
      const reloaded = page.waitForEvent('load');
      await reload.click();
      await reloaded;
      await expectCursor(page, at);
      await expect(again(page)).toBeHidden();
    },
    'the page refuses code made from text': async (page) => {
      const outcome = await page.evaluate(() => {
        const script = document.createElement('script');
        script.textContent = 'document.title = "injected"';
        document.head.append(script);
        return document.title;
      });
      expect(outcome).not.toBe('injected');
    },
    'opened from a disk, the page says what to do instead': async (page) => {
      await expect(page.getByText('npm start')).toHaveCount(0);
      await page.goto(pathToFileURL(fromRoot('dist/index.html')).href);
      await expect(page.getByText('npm start')).toBeVisible();
    },
  }),
);

test.describe(() => {
  test.use({ serviceWorkers: 'block' });
  test(
    'a failed file is loaded again, without a reload',
    journeyOnNewPage({
      'the engine of Home': (page) => expectRetry(page, '', /\/engine[^/]*\.js$/),
      'a protocol that the engine imports': (page) => expectRetry(page, '', /\/pbft-[^/]*\.js$/),
      'the checks of a link': async (page) => {
        await expectRetry(page, '#/pbft/primary-crash?at=40', /\/checks-[^/]*\.js$/);
        await expectCursor(page, 40);
      },
      'the service of a panel': async (page) => {
        await page.route(/\/session-calls-[^/]*\.js$/, (route) => route.abort());
        await side(page, 'Log and ledger');
        await page.keyboard.press('1');
        await retryInPlace(page);
        await expect(page.getByRole('heading', { name: 'Variables' })).toBeVisible();
      },
      'the code that writes a changed run into the address': async (page) => {
        await page.route(/\/encoding-[^/]*\.js$/, (route) => route.abort());
        await page.evaluate(() =>
          quorumscope.store.getState().actions.intervene({ do: 'crash', replica: 2 }),
        );
        await retryInPlace(page);
        await expect(page).toHaveURL(/#\d+\./);
        await expect(replica(page, 2)).toHaveAccessibleName(/down/);
      },
      'the checks of a lesson': (page) => expectRetry(page, '#/lesson/one-decision', /\/checks-[^/]*\.js$/),
      'the text of a lesson': (page) =>
        expectRetry(page, '#/lesson/one-decision', /\/one-decision[^/]*\.js$/),
      'the styles of a screen': async (page) => {
        await expectRetry(page, '#/sandbox', /\/sandbox-[^/]*\.css$/);
        const rules = (link: HTMLLinkElement) => link.sheet?.cssRules.length ?? 0;
        await expect
          .poll(() => page.locator('link[href*="/sandbox-"][href$=css]').evaluate(rules))
          .toBeGreaterThan(0);
      },
      'the run of an embed': (page) => expectRetry(page, '?embed#/pbft/primary-crash', /\/checks-[^/]*\.js$/),
      'only the page’s own code needs a reload': async (page) => {
        await page.route(/\/page-[^/]*\.js$/, (route) => route.abort());
        await page.goto('./');
        await expect(again(page)).toBeVisible();
        await page.unrouteAll();
        await again(page).click();
        await expect(replica(page, 0)).toBeVisible();
      },
    }),
  );
});

function again(page: Page): Locator {
  return page.getByRole('button', { name: 'Try again' });
}

/** Opens an address without these files. The run appears once they are back. */
async function expectRetry(page: Page, address: string, files: RegExp): Promise<void> {
  await page.goto('about:blank');
  await page.route(files, (route) => route.abort());
  await page.goto(`./${address}`);
  await retryInPlace(page);
  await expect(replica(page, 0)).toBeVisible();
}

async function retryInPlace(page: Page): Promise<void> {
  await expect(again(page)).toBeVisible();
  const loadedAt = await page.evaluate(() => performance.timeOrigin);
  await page.unrouteAll();
  await again(page).click();
  await expect(again(page)).toBeHidden();
  expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAt);
}

test(
  'a page that waits for its files',
  journeyOnNewPage({
    'a figure is drawn before the first script has run': (page) =>
      expectFigureWithout(page, '#/sandbox', /\/assets\/.*\.js$/),
    'the sandbox draws it until its engine answers': (page) =>
      expectFigureWithout(page, '#/pbft/primary-crash?at=40', /\/checks-[^/]*\.js$/),
    'a lesson draws it while its screen loads': (page) =>
      expectFigureWithout(page, '#/lesson/one-decision', /\/lesson-screen-[^/]*\.js$/),
    'a lesson draws it while its text loads': (page) =>
      expectFigureWithout(page, '#/lesson/one-decision', /\/one-decision[^/]*\.js$/),
    'a challenge draws it until its engine answers': (page) =>
      expectFigureWithout(page, '#/challenge/fork-with-two', /\/checks-[^/]*\.js$/),
    'a protocol draws it below the heading of the card that waits': async (page) => {
      await page.goto('about:blank');
      await page.route(/\/overview-[^/]*\.js$/, () => undefined);
      await page.goto('./#/hotstuff');
      const figure = await page.locator('.protocol-idea .loading svg').boundingBox();
      const heading = await page.locator('.protocol-card > header').boundingBox();
      expect(figure?.y).toBeGreaterThanOrEqual((heading?.y ?? Number.NaN) + (heading?.height ?? 0));
    },
  }),
);

/** Holds these files back until the figure is seen. Then the run takes its place. */
async function expectFigureWithout(page: Page, hash: string, files: RegExp): Promise<void> {
  await page.goto('about:blank');
  const held: Route[] = [];
  let isHeld = true;
  await page.route(files, (route) => (isHeld ? held.push(route) : route.continue()));
  await page.goto(`./${hash}`, { waitUntil: 'commit' });
  await expect.poll(() => held.length).toBeGreaterThan(0);
  const figure = page.getByRole('progressbar', { name: 'Loading' });
  await expect(figure.locator('svg')).toBeInViewport({ ratio: 1 });
  await expect(figure).toHaveCSS('opacity', '1');
  isHeld = false;
  await Promise.all(held.map((route) => route.continue()));
  await expect(replica(page, 0)).toBeVisible();
  await expect(figure).toHaveCount(0);
  await page.unrouteAll();
}

function replicaWorkers(page: Page): readonly Worker[] {
  return page.workers().filter((worker) => worker.url().includes('replica.worker'));
}
