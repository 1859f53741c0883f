/**
 * Offline after the first visit, and how one version follows another. Each test serves a folder below a
 * sub-path of its own server, which it may change or stop.
 */

import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base, expect, type Page } from '@playwright/test';
import { writeServiceWorker } from '../../../scripts/offline.mjs';
import { fromRoot } from '../../../scripts/run.mjs';
import { serve } from '../../../scripts/static-server.mjs';
import { mainButton, waitUntilIdle } from '../support/course.ts';
import { crash, expectCursor, fromMenu, round, savedBy, side, textOf } from '../support/page.ts';
import { waitUntilQuiet, watchTraffic } from '../support/traffic.ts';

interface Site {
  readonly folder: string;
  readonly address: string;
  stop(): Promise<void>;
}

const test = base.extend<{ site: Site }>({
  site: async ({ context }, use) => {
    watchTraffic(context);
    const folder = mkdtempSync(join(tmpdir(), 'quorumscope-site-'));
    // The server takes its policy from this file.
    cpSync(fromRoot('dist/index.html'), join(folder, 'index.html'));
    const { address, close } = await serve({ root: folder, base: '/a/b/', port: 0 });
    await use({ folder, address, stop: close });
    await close();
    rmSync(folder, { recursive: true, force: true });
  },
});

// Service workers outlive a page, so each test has a browser context of its own.
test.use({ reuseContext: false, serviceWorkers: 'allow', reducedMotion: 'reduce' } as object);

test('the page is kept, renewed, and works without a network', async ({ page, site }) => {
  cpSync(fromRoot('dist'), site.folder, { recursive: true });
  await test.step('a visit has no error, and no request leaves the origin', () => firstVisit(page, site));
  await test.step('the page says when a new version is ready', () => newVersion(page, site));
  await site.stop();
  await test.step('it works on without a network', () => withoutNetwork(page));
  await test.step('the new version comes whole with the next reload', async () => {
    await page.reload();
    await expect(page.locator('body')).toHaveText('Second edition');
  });
});

test('a link that the copy cannot read offers the new version', async ({ page, site }) => {
  cpSync(fromRoot('dist'), site.folder, { recursive: true });
  await visit(page, site.address);
  await test.step('without a newer version, the mistake is shown', async () => {
    await page.goto(`${site.address}#/lesson/no-such-lesson`);
    await expect(page.getByRole('alert')).toBeVisible();
  });
  await page.goto('about:blank');
  await publishSmall(site, 'Second edition');
  const resume = await pauseDownload(page, site);
  await page.goto(`${site.address}#/new-protocol/its-scenario?at=4`);
  await expect(page.locator('.awaits-version')).toContainText('is loading');
  await expect(page.getByRole('alert')).toHaveCount(0);
  await resume();
  const reload = page.locator('.awaits-version').getByRole('button');
  await afterUpdate(page, () => expect(reload).toBeVisible({ timeout: 5_000 }));
  await reload.click();
  await expect(page).toHaveTitle('Second edition');
  expect(new URL(page.url()).hash).toBe('#/new-protocol/its-scenario?at=4');
});

test('Grade looks for an update, and then every screen but a lecture shows it', async ({ page, site }) => {
  cpSync(fromRoot('dist'), site.folder, { recursive: true });
  await visit(page, `${site.address}#/terms`);
  await test.step('a tab that was reloaded with Shift gets the copy, and no notice', async () => {
    const debug = await page.context().newCDPSession(page);
    await Promise.all([page.waitForEvent('load'), debug.send('Page.reload', { ignoreCache: true })]);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { polling: 100 });
    await expect(page.locator('.site-notice')).toHaveCount(0);
  });
  await publishSmall(site, 'Second edition');
  // After `stopIdleWorker`, requests may bypass the copy, so the host keeps the files of the open page.
  cpSync(fromRoot('dist'), site.folder, { recursive: true, force: false });
  await page.evaluate(() => location.assign('#/teach/grade'));
  const reload = page.getByRole('complementary', { name: 'Update' }).getByRole('button');
  await afterUpdate(page, () => expect(reload).toBeVisible({ timeout: 5_000 }));
  const notice = page.locator('.site-notice:visible');
  for (const [hash, width, count] of [
    ['#/learn', 1366, 1],
    ['#/learn', 390, 1],
    ['#/challenge/stop-progress', 390, 1],
    ['#/lesson/election?present=1', 1366, 0],
  ] as const) {
    await page.setViewportSize({ width, height: 664 });
    await page.evaluate((next) => location.assign(next), hash);
    await expect(page.locator(hash === '#/learn' ? '.learn-foot' : 'main.course')).toBeVisible();
    await expect(notice, hash).toHaveCount(count);
  }
  await page.evaluate(() => location.assign('#/terms'));
  await notice.getByRole('button', { name: 'Reload' }).click();
  await expect(page).toHaveTitle('Second edition');
});

test('the workshop runs on a host that redirects .html, and a move is told', async ({ page, site }) => {
  cpSync(fromRoot('dist'), site.folder, { recursive: true });
  let state: 'hosting' | 'moved' | 'taken' = 'hosting';
  const host = createServer(async (request, response) => {
    const { pathname } = new URL(request.url ?? '/', site.address);
    const redirect = (Location: string) => response.writeHead(302, { Location }).end();
    // The target of the move has no sw.js, which must not count as the old host's "not found".
    if (pathname === '/new/sw.js') return response.writeHead(404).end();
    if (pathname.startsWith('/new/') || state === 'taken')
      return response.writeHead(200, { 'Content-Type': 'text/html' }).end('<title>Elsewhere</title>');
    if (state === 'moved') return redirect(pathname.replace('/a/b/', '/new/'));
    if (pathname.endsWith('.html')) return redirect(pathname.replace(/\.html$/, ''));
    const isShortened = existsSync(join(site.folder, `${pathname.replace('/a/b/', '')}.html`));
    const answer = await fetch(new URL(isShortened ? `${pathname}.html` : pathname, site.address));
    response.writeHead(answer.status, { 'Content-Type': answer.headers.get('content-type') ?? '' });
    return response.end(Buffer.from(await answer.arrayBuffer()));
  });
  await new Promise<void>((done) => host.listen(0, '127.0.0.1', done));
  const { port } = host.address() as AddressInfo;
  const address = `http://127.0.0.1:${port}/a/b/`;
  const notice = page.getByRole('button', { name: /may have moved/ });
  try {
    await visit(page, `${address}#/workshop/2`);
    await page.getByRole('button', { name: 'Menu' }).click();
    await expect(page.locator('[data-copy=ready]:not([data-lacks])')).toBeVisible({ timeout: 60_000 });
    await page.reload();
    // The stage opens with a real attack on its starting code.
    await expect(page.locator('main.workshop')).toHaveAttribute('data-status', 'failed');
    await expect(notice).toHaveCount(0);
    for (state of ['moved', 'taken'] as const) {
      await page.goto('about:blank');
      await page.goto(`${address}#/terms`);
      await notice.click();
      const file = await savedBy(page.getByRole('button', { name: 'Export my progress' }));
      expect(JSON.parse(await textOf(file))).toMatchObject({ progress: 1 });
      await page.getByRole('button', { name: 'Go to the other page' }).click();
      await expect(page).toHaveTitle('Elsewhere');
      expect(new URL(page.url()).hash).toBe('#/terms');
    }
  } finally {
    host.close();
    host.closeAllConnections();
  }
});

test('the copy waits while a run plays', async ({ page, site }) => {
  await publishSmall(site, 'First edition');
  await page.addInitScript(() => {
    const paused = new Promise((pause) => Object.assign(globalThis, { pause }));
    void navigator.locks.request('quorumscope playing', { mode: 'shared' }, () => paused);
  });
  await page.goto(site.address);
  await expect.poll(() => page.evaluate(async () => (await navigator.locks.query()).pending)).toHaveLength(1);
  expect(await page.evaluate(() => navigator.serviceWorker.controller)).toBeNull();
  await page.evaluate('pause()');
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { polling: 100 });
});

test('a screen without an engine starts the copy, which resumes on a host that fails', async ({ page }) => {
  const requested = [];
  const served = [];
  let isDown = true;
  const rewrite = (path) => {
    if (path !== 'sw.js' && requested.length === 0) return null;
    const isFirstTry = !requested.includes(path);
    requested.push(path);
    if (isFirstTry && requested.length % 10 === 0) throw new Error('every tenth request fails once');
    if (isDown && path === 'start.js') throw new Error('one file fails until the installation ends');
    served.push(path);
    return null;
  };
  const host = await serve({ root: fromRoot('dist'), base: '/a/b/', port: 0, rewrite });
  // The Menu's own files must not meet the failures.
  await page.addInitScript(() => {
    const register = navigator.serviceWorker.register.bind(navigator.serviceWorker);
    const opened = new Promise((menuIsOpen) => Object.assign(globalThis, { menuIsOpen }));
    navigator.serviceWorker.register = (...all) => opened.then(() => register(...all));
  });
  try {
    await page.goto(`${host.address}#/learn`);
    await page.getByRole('button', { name: 'Menu' }).click();
    await expectCopy(page, 'saving');
    await page.evaluate('menuIsOpen()');
    await expectCopy(page, 'failed');
    isDown = false;
    await page.evaluate(() => dispatchEvent(new Event('online')));
    await expectCopy(page, 'ready');
  } finally {
    await host.close();
  }
  expect(requested.length).toBeLessThanOrEqual(200);
  const archives = served.filter((path) => path.startsWith('offline/'));
  expect(archives.toSorted()).toEqual(readdirSync(fromRoot('dist/offline')).map((name) => `offline/${name}`));
  await page.goto(`${host.address}#/lesson/election`);
  await page.reload();
  await waitUntilIdle(page);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('with a full disk, the copy gives its space back and the page works online', async ({ page, site }) => {
  cpSync(fromRoot('dist'), site.folder, { recursive: true });
  const debug = await page.context().newCDPSession(page);
  await debug.send('Storage.overrideQuotaForOrigin', {
    origin: new URL(site.address).origin,
    quotaSize: 1e6,
  });
  await page.goto(`${site.address}#/pbft/primary-crash`);
  await page.getByRole('button', { name: 'Menu' }).click();
  await expectCopy(page, 'failed');
  await expect.poll(() => page.evaluate(() => caches.keys())).toEqual([]);
  await page.goto(`${site.address}#/lesson/election`);
  await waitUntilIdle(page);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('an update keeps the workshop, and a deleted copy comes back', async ({ page, site }) => {
  const deleteCaches = () =>
    page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  const listKept = () =>
    page.evaluate(async () => {
      const name = (await caches.keys()).findLast((each) => !each.includes('links'));
      const requests = name === undefined ? [] : await (await caches.open(name)).keys();
      return requests.map(({ url }) => url).sort();
    });
  const expectWorkshop = () =>
    expect(page.locator('[data-copy=ready]:not([data-lacks])')).toBeVisible({ timeout: 60_000 });
  await test.step('the page of a release asks for its workshop, and updates on another screen', async () => {
    const ask =
      "navigator.serviceWorker.ready.then(({ active }) => active.postMessage('keep the extra files'));";
    await publishSmall(site, 'Released', ask);
    mkdirSync(join(site.folder, 'assets'));
    writeFileSync(join(site.folder, 'assets/workshop.judge-0.js'), '');
    await writeServiceWorker(site.folder);
    await visit(page, site.address);
    await expect.poll(listKept).toContain(`${site.address}assets/workshop.judge-0.js`);
    cpSync(fromRoot('dist'), site.folder, { recursive: true });
    await page.goto('about:blank');
    await page.goto(`${site.address}#/learn`);
    await afterUpdate(page, () => expect(page.locator('html')).toHaveClass('outdated', { timeout: 5_000 }));
  });
  const whole = await listKept();
  expect(whole.filter((address) => address.includes('/assets/workshop.'))).toHaveLength(4);
  await page.reload();
  await page.getByRole('button', { name: 'Menu' }).click();
  await expectWorkshop();
  await test.step('the open page fetches all of it again', async () => {
    await deleteCaches();
    await expect.poll(listKept, { timeout: 60_000 }).toEqual(whole);
    await expectWorkshop();
  });
  await site.stop();
  await test.step('the workshop works without a network', async () => {
    await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
    await page.goto(`${site.address}#/workshop/2`);
    await page.reload();
    await expect(page.locator('main.workshop')).toHaveAttribute('data-status', 'failed');
  });
  await test.step('a file that cannot be fetched again ends the promise', async () => {
    await page.evaluate(async () => {
      for (const name of await caches.keys()) await (await caches.open(name)).delete('start.js');
    });
    await page.getByRole('button', { name: 'Menu' }).click();
    await expectCopy(page, 'failed');
  });
});

test('half a version is never used', async ({ page, site }) => {
  await publishSmall(site, 'First edition');
  await visit(page, site.address);
  await publishSmall(site, 'Second edition');
  // One file is of yet another version, as in the middle of an upload.
  appendFileSync(join(site.folder, 'start.js'), '// changed');
  expect(await page.evaluate(endOfUpdate)).toBe('redundant');
  await page.reload();
  await expect(page).toHaveTitle('First edition');
  await site.stop();
  await page.reload();
  await expect(page.locator('body')).toHaveText('First edition');
});

test('a page that its host redirects to opens again', async ({ page, site }) => {
  await publishSmall(site, 'First edition');
  // Some hosts lead from a folder to the file in it.
  const host = createServer(async (request, response) => {
    const { pathname } = new URL(request.url ?? '/', site.address);
    if (pathname === '/a/b/') {
      response.writeHead(302, { Location: '/a/b/index.html' }).end();
      return;
    }
    const answer = await fetch(new URL(pathname, site.address));
    response.writeHead(answer.status, { 'Content-Type': answer.headers.get('content-type') ?? '' });
    response.end(Buffer.from(await answer.arrayBuffer()));
  });
  await new Promise<void>((done) => host.listen(0, '127.0.0.1', done));
  const { port } = host.address() as AddressInfo;
  try {
    await visit(page, `http://127.0.0.1:${port}/a/b/`);
    for (const name of ['', 'index.html']) {
      await page.goto('about:blank');
      await page.goto(`http://127.0.0.1:${port}/a/b/${name}`);
      await expect(page.locator('body')).toHaveText('First edition');
    }
  } finally {
    host.close();
    host.closeAllConnections();
  }
});

test('a page that was taken away does not live on', async ({ page, site }) => {
  await publishSmall(site, 'First edition');
  await visit(page, site.address);
  for (const file of readdirSync(site.folder)) rmSync(join(site.folder, file), { recursive: true });
  await page.reload();
  await expect
    .poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length))
    .toBe(0);
  const response = await page.reload();
  expect(response?.status()).toBe(404);
});

function expectCopy(page: Page, status: string) {
  return expect(page.locator('[data-copy]')).toHaveAttribute('data-copy', status, { timeout: 60_000 });
}

async function firstVisit(page: Page, { address }: Site): Promise<void> {
  const problems: string[] = [];
  page.on('console', (message) => /error|warning/.test(message.type()) && problems.push(message.text()));
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('requestfailed', (request) => problems.push(`failed: ${request.url()}`));
  page.on('response', (answer) => answer.status() >= 400 && problems.push(`refused: ${answer.url()}`));
  page.context().on('request', (request) => {
    const { origin, protocol, href } = new URL(request.url());
    if (origin !== new URL(address).origin && protocol.startsWith('http'))
      problems.push(`elsewhere: ${href}`);
  });
  await visit(page, `${address}#/pbft/equivocating-primary?open=feed,inspector,timeline,table`);
  await round(page);
  await fromMenu(page, 'Share');
  await savedBy(page.getByRole('button', { name: 'PNG' }));
  await page.keyboard.press('Escape');
  await page.keyboard.press('?');
  await page.keyboard.press('Escape');
  await fromMenu(page, 'Recent sessions');
  await expect(page.getByRole('dialog', { name: 'Recent sessions' })).toBeVisible();
  await page.waitForLoadState('networkidle');
  expect(problems).toEqual([]);
}

/** The server has nothing of the first version any more, so the page comes from what was kept. */
async function newVersion(page: Page, site: Site): Promise<void> {
  await page.goto('about:blank');
  await publishSmall(site, 'Second edition');
  const resume = await pauseDownload(page, site);
  await page.goto(`${site.address}#/pbft/primary-crash?at=40`);
  await expectCursor(page, 40);
  // On a quiet page the workers change by themselves. After `stopIdleWorker`, requests may bypass the copy.
  await page.waitForFunction(() =>
    performance
      .getEntriesByType('resource')
      .every(({ responseEnd }) => responseEnd < performance.now() - 2000),
  );
  const stage = await page.locator('.stage').boundingBox();
  await resume();
  await expect(page.getByText('A newer version of this page is ready')).toBeVisible();
  expect(await page.locator('.stage').boundingBox()).toEqual(stage);
  await expect(page).toHaveTitle(/Quorumscope/);
}

/**
 * Chromium stops the old worker for the new one. A request at that moment starts it again, and it then runs
 * until it has been idle for 30 seconds. Under a debugger it runs on, so the test stops it.
 */
async function stopIdleWorker(page: Page): Promise<void> {
  // Stopping a worker fails the imports that it is serving, and the browser remembers a failed import.
  await waitUntilQuiet();
  const debug = await page.context().newCDPSession(page);
  await debug.send('ServiceWorker.enable');
  await debug.send('ServiceWorker.stopAllWorkers');
  await debug.detach();
}

/** Another tab holds the download back, until the returned function is called. */
async function pauseDownload(page: Page, { address }: Site) {
  const other = await page.context().newPage();
  await other.goto(`${address}start.js`);
  await other.evaluate(
    () => void navigator.locks.request('quorumscope playing', () => new Promise(() => {})),
  );
  return () => other.close();
}

/** Repeats a check until the new version has taken over. */
async function afterUpdate(page: Page, check: () => Promise<void>): Promise<void> {
  const isWaiting = () => page.evaluate(async () => !!(await navigator.serviceWorker.ready).waiting);
  await expect(async () => {
    if (await isWaiting()) await stopIdleWorker(page);
    await check();
  }).toPass({ timeout: 120_000 });
}

async function withoutNetwork(page: Page): Promise<void> {
  await round(page);
  // Everything that loads later is there too: panels, menus, links, figures.
  await side(page, 'Log and ledger');
  await page.keyboard.press('1');
  await expect(page.getByRole('heading', { name: 'Variables' })).toBeVisible();
  await fromMenu(page, 'Share');
  await expect(page.getByRole('button', { name: 'SVG' })).toBeVisible();
  await page.keyboard.press('Escape');
  await crash(page, 1);
  await expect(page).toHaveURL(/#3\./);
  // The other engine starts now, with files that this page has never asked for.
  await page.getByRole('link', { name: 'Quorumscope' }).click();
  await page.getByRole('link', { name: /^Start/ }).click();
  await waitUntilIdle(page);
  // A challenge, by keyboard alone.
  await page.getByRole('link', { name: 'Challenges', exact: true }).press('Enter');
  await page.locator('.challenge-shelf a').first().press('Enter');
  await waitUntilIdle(page);
  await mainButton(page).press('Enter');
  await waitUntilIdle(page);
  await expect(page.getByRole('alert')).toHaveCount(0);
  // A teacher reads the guide, and searches the manual.
  await page.getByRole('link', { name: 'Teach', exact: true }).click();
  await page.getByRole('link', { name: 'Read the teacher’s guide' }).click();
  await expect(page.locator('.manual-text h1')).toBeFocused();
  await page.getByRole('button', { name: 'Search' }).click();
  await expect(page.getByRole('option').first()).toBeVisible();
  // After an update, Chromium sometimes sends a page's requests past the new service worker.
  const debug = await page.context().newCDPSession(page);
  await debug.send('Network.enable');
  await debug.send('Network.setBypassServiceWorker', { bypass: true });
  await page.getByRole('combobox').fill('lapsed');
  await expect(page.locator('[role=option][href^="#/manual/"]').first()).toBeVisible();
  await debug.detach();
}

/** Visits and waits until the page is kept. */
async function visit(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { polling: 100 });
}

/** In place of all there is: a page of two files, which the real service worker keeps in no time. */
async function publishSmall({ folder }: Site, title: string, more = ''): Promise<void> {
  for (const file of readdirSync(folder)) rmSync(join(folder, file), { recursive: true });
  const start = `document.body.textContent = '${title}'; ${more}
    navigator.serviceWorker.oncontrollerchange = () => document.documentElement.classList.add('outdated');
    navigator.serviceWorker.register('./sw.js', { updateViaCache: 'none' });`;
  writeFileSync(join(folder, 'start.js'), start);
  writeFileSync(join(folder, 'index.html'), `<title>${title}</title><body><script src="start.js"></script>`);
  await writeServiceWorker(folder);
}

/** In the page: what becomes of the version that the server has now. */
async function endOfUpdate(): Promise<string> {
  const registration = await navigator.serviceWorker.getRegistration();
  await registration?.update().catch(() => undefined);
  const worker = registration?.installing;
  if (!worker) return 'redundant';
  return new Promise((resolve) => {
    worker.addEventListener('statechange', () => {
      if (worker.state !== 'installed') resolve(worker.state);
    });
  });
}
