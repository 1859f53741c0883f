/**
 * `npm run pictures`: photographs the built page for docs/pictures, which holds only what a document shows.
 * Look at what it wrote before it is committed.
 */

import { existsSync, mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { readFlags } from '../../scripts/flags.mjs';
import { builtIn } from '../../src/assembly/protocols.ts';
import { labs } from '../../src/registry/features.ts';
import { prepareGround } from '../bench/browser-page.ts';
import { writePng } from './ffmpeg.ts';
import { recordSandbox } from './moving-picture.ts';
import { scenes } from './scenes.ts';
import { type Scheme, type Visit, visit } from './visit.ts';

const HELP = `npm run pictures -- [NAME…] [--out FOLDER] [--root FOLDER]
    Photographs the built page again for docs/pictures: every picture there, or those that are named.
    The name "sandbox" is the README's recording. Needs ffmpeg.
    --out FOLDER    takes all pictures for this folder instead, light and dark
    --root FOLDER   the built page; without it, dist`;

const { values, positionals } = readFlags(HELP, {
  options: {
    out: { type: 'string' },
    root: { type: 'string', default: 'dist' },
  },
  allowPositionals: true,
});

const folder = values.out ?? 'docs/pictures';
const allScenes = { ...scenes };
/** By name. A lab's picture lies beside its manual. */
const labFolders = new Map<string, string>();
for (const { id } of labs.filter((lab) => existsSync(`src/features/${lab.id}/test/pictures.ts`))) {
  const own = await import(`../../src/features/${id}/test/pictures.ts`);
  Object.assign(allScenes, own.scenes);
  for (const name of Object.keys(own.scenes)) labFolders.set(name, `src/features/${id}`);
}
for (const id of Object.keys(builtIn).filter((name) => existsSync(`src/protocols/${name}/test/pictures.ts`)))
  Object.assign(allScenes, (await import(`../../src/protocols/${id}/test/pictures.ts`)).scenes);
const schemes: readonly Scheme[] = values.out === undefined ? ['light'] : ['light', 'dark'];
const ground = await prepareGround(values.root);
mkdirSync(folder, { recursive: true });
try {
  for (const scheme of schemes) await photograph(ground.browser, scheme);
  if (isAsked('exported-svg')) await captureExport(ground.browser);
  if (isAsked('sandbox', 'gif')) await record(ground.browser);
} finally {
  await ground.close();
}

async function photograph(browser: Browser, scheme: Scheme): Promise<void> {
  for (const [name, scene] of Object.entries(allScenes)) {
    await takePicture(name, await visit(browser, ground.address, { scheme }), scene);
  }
  const opening = (newcomer: Visit) => newcomer.go('');
  await takePicture('first-screen', await visit(browser, ground.address, { scheme }), opening);
  await takePicture('phone', await visit(browser, ground.address, { scheme, phone: true }), opening);

  async function takePicture(
    name: string,
    visitor: Visit,
    scene: (visit: Visit) => Promise<void>,
  ): Promise<void> {
    if (isAsked(name)) {
      await scene(visitor);
      await visitor.page.waitForTimeout(800);
      const file = join(folderOf(name), `${name}${scheme === 'dark' ? '-dark' : ''}.png`);
      writePng(await visitor.page.screenshot(), file);
      process.stdout.write(`${file}\n`);
    }
    await visitor.page.context().close();
  }
}

async function record(browser: Browser): Promise<void> {
  const visitor = await visit(browser, ground.address, { scheme: 'light' });
  const file = join(folder, 'sandbox.gif');
  await recordSandbox(visitor, file);
  process.stdout.write(`${file}\n`);
  await visitor.page.context().close();
}

/** The stage as a file, opened by itself. */
async function captureExport(browser: Browser): Promise<void> {
  const { page, go } = await visit(browser, ground.address, { scheme: 'light' });
  await go('#/pbft/primary-crash?at=230&open=timeline');
  await page.getByRole('button', { name: 'Menu' }).click();
  await page
    .getByRole('dialog', { name: 'Menu' })
    .getByRole('button', { name: /^Share/ })
    .click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: /SVG/ }).first().click();
  const figure = join(tmpdir(), 'quorumscope-stage.svg');
  await (await download).saveAs(figure);
  // A page may not lead to a file; a new one may begin with it.
  const alone = await page.context().newPage();
  await alone.goto(`file://${figure}`);
  const file = join(folder, 'exported-svg.png');
  await alone.screenshot({ path: file });
  process.stdout.write(`${file}\n`);
  await page.context().close();
}

function folderOf(name: string): string {
  return values.out ?? labFolders.get(name) ?? folder;
}

function isAsked(name: string, ending = 'png'): boolean {
  if (positionals.length > 0) return positionals.includes(name);
  return values.out !== undefined || existsSync(join(folderOf(name), `${name}.${ending}`));
}
