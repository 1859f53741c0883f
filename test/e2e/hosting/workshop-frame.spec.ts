/** The workshop runs a draft in its frame: on a plain host, on our own server, offline and in development. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { fromRoot } from '../../../scripts/run.mjs';
import { serve } from '../../../scripts/static-server.mjs';
import { CONTAINMENT, judgeIn, readStage, servePlainly } from '../support/contained.ts';

const root = fromRoot('dist');
const { solution } = readStage(2);

test.use({ reuseContext: false, reducedMotion: 'reduce' } as object);

test('a draft is contained on a host that sends no policy', async ({ page }) => {
  const host = await servePlainly(root);
  await page.goto(`${host.address}#/terms`);
  await test.step('a failed download is reported, and the next press tries again', async () => {
    for (const file of ['**/workshop.judge-*', '**/workshop.frame-*']) {
      await page.route(file, (route) => route.abort());
      expect((await judgeIn(page, host, solution)).status).toBe('mistake');
      await page.unroute(file);
    }
  });
  for (const [name, check] of Object.entries(CONTAINMENT)) await test.step(name, () => check(page, host));
  expect((await judgeIn(page, host, solution)).status).toBe('passed');
  host.close();
});

test('the classic script holds neither the compiler nor the editor', () => {
  const scripts = readdirSync(`${root}/assets`).filter((name) => name.endsWith('.js'));
  for (const word of ['createTypeChecker', 'cm-announced']) {
    const holders = scripts.filter((name) => readFileSync(`${root}/assets/${name}`, 'utf8').includes(word));
    expect(holders).toEqual([expect.not.stringContaining('classic')]);
  }
});

test('the development server runs a draft', async ({ page }) => {
  const { createServer } = await import('vite');
  const server = await createServer({
    root: fromRoot('.'),
    cacheDir: test.info().outputPath('vite'),
    optimizeDeps: { noDiscovery: true },
    server: { port: 0, watch: null },
  });
  const [address] = (await server.listen()).resolvedUrls.local;
  // Any document of the server will do, and the whole page would take long to translate.
  await page.goto(`${address}schema/scenario.schema.json`);
  const client = '/src/features/workshop/ui/contained/client.ts';
  expect((await judgeIn(page, { client }, solution).finally(() => server.close())).status).toBe('passed');
});

test.describe(() => {
  test.use({ serviceWorkers: 'allow' });

  test('only a visit to the workshop loads the compiler, which then works offline', async ({ page }) => {
    const requested = [];
    const rewrite = (path) => {
      if (path.startsWith('assets/workshop.')) requested.push(path);
      return null;
    };
    const { address, close } = await serve({ root, base: '/a/b/', port: 0, rewrite });
    await page.goto(address);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, {
      polling: 100,
      timeout: 300_000,
    });
    expect(requested).toEqual([]);
    await page.goto(`${address}#/workshop/2`);
    const countKept = async (paths) =>
      (await Promise.all(paths.map((path) => caches.match(path)))).filter(Boolean).length;
    await expect.poll(() => page.evaluate(countKept, [...new Set(requested)])).toBe(4);
    await close();
    await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
    await page.reload();
    // The stage opens with a real attack on its starting code.
    await expect(page.locator('main.workshop')).toHaveAttribute('data-status', 'failed');
  });
});
