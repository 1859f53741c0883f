/** A copy without `src/features`, with an empty registry and no extensions, is a whole product. */
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import { fromRoot } from '../../../scripts/run.mjs';
import { serve } from '../../../scripts/static-server.mjs';

const SOURCES = /^(docs|public|scripts|src|LICENSE|index\.html|.*\.(json|md|ts))$/;
const OF_FEATURES = [fromRoot('src/features'), fromRoot('src/sandbox-screen.tsx')];
const NO_EXTENSIONS = `import type { Extensions } from './app/extensions/extensions.ts';
export const extensions: Extensions = {};
`;

function copyBase(folder: string): void {
  const filter = (path: string) => !OF_FEATURES.includes(path);
  for (const name of readdirSync(fromRoot('.')).filter((name) => SOURCES.test(name)))
    cpSync(fromRoot(name), join(folder, name), { recursive: true, filter });
  writeFileSync(join(folder, 'src/registry/registry.ts'), 'export {};\n');
  writeFileSync(join(folder, 'src/extensions.ts'), NO_EXTENSIONS);
  // The copy shares the packages, but not the caches among them.
  mkdirSync(join(folder, 'node_modules'));
  for (const name of readdirSync(fromRoot('node_modules')).filter((name) => !name.startsWith('.')))
    symlinkSync(fromRoot(`node_modules/${name}`), join(folder, 'node_modules', name), 'junction');
}

/** Returns what the tool printed if it failed. */
function findFailure(folder: string, tool: string, ...flags: string[]): Promise<string | null> {
  return promisify(execFile)(process.execPath, [fromRoot(`node_modules/${tool}`), ...flags], {
    cwd: folder,
    env: { ...process.env, NODE_ENV: undefined },
  }).then(
    () => null,
    ({ stdout, stderr }) => stdout + stderr,
  );
}

let folder = '';

test.beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorumscope-base-'));
  copyBase(folder);
});

test.afterAll(() => rmSync(folder, { recursive: true }));

test('without any feature, the base checks and builds, and its sandbox plays PBFT', async ({ page }) => {
  expect(await findFailure(folder, '@typescript/native/bin/tsc', '--build')).toBeNull();
  expect(await findFailure(folder, 'vite/bin/vite.js', 'build', '--logLevel', 'error')).toBeNull();
  const site = await serve({ root: join(folder, 'dist'), port: 0 });
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  try {
    await page.goto(`${site.address}#/`);
    await expect(page.locator('[data-screen=sandbox] [aria-label^="R0"]').first()).toBeVisible();
    await expect(page.getByRole('navigation', { name: 'Main' }).getByRole('link')).toHaveText(['Sandbox']);
    await page.keyboard.press('c');
    await expect(page).toHaveURL(/#\/pbft\/.*at=[1-9]/);
    await expect
      .poll(() => page.workers().filter((worker) => worker.url().includes('replica.worker')).length)
      .toBe(4);

    await page.goto(`${site.address}#/pbft`);
    await expect(page.getByRole('heading', { name: 'Assumptions' })).toBeVisible();
    await expect(page.locator('a:is([href^="#/learn"], [href^="#/lesson"], [href^="#/proof"])')).toHaveCount(
      0,
    );

    await page.goto(`${site.address}#/manual`);
    await expect(page.locator('a[href="#/manual/experiment/sandbox"]:visible').first()).toBeVisible();
    await expect(page.locator('a[href^="#/manual/teach/grading"]')).toHaveCount(0);
    expect(errors).toEqual([]);
  } finally {
    await page.goto('about:blank');
    await site.close();
  }
});
