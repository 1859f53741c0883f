/**
 * Writes copies of the first screens that a feature names into `index.html`, and the feature's script that
 * shows them. To make a copy, it runs the built page itself in Node, so it needs to know none of the
 * components.
 */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { fromRoot } from '../../run.mjs';
import { classic } from '../classic.mjs';
import { usedStyles } from './styles.mjs';

/** @typedef {{ hash: string, html: string, sheets: string[] }} Copy */

const SCRIPT = 'first-screen.js';
const SHEETS = /<link rel="stylesheet"[^>]*>/g;

/**
 * It must follow `classicScripts()`, whose script it runs.
 * @param {NonNullable<import('../features.mjs').FeatureBuild['firstScreens']>} screens
 * @returns {import('vite').Plugin}
 */
export function firstScreens(screens) {
  return {
    name: 'first-screens',
    apply: 'build',
    writeBundle: {
      sequential: true,
      async handler({ dir = '' }, bundle) {
        const { base } = this.environment.config;
        // The folder may also hold the script of an earlier build.
        const [script = ''] = /[^']*classic-\w+\.js/.exec(readFileSync(join(dir, 'start.js'), 'utf8')) ?? [];
        // The page works without a copy, and shows a mistake in a lesson better than a failed build would.
        const tryRender = (/** @type {string} */ hash) =>
          render(join(dir, script), hash).catch((error) => {
            this.warn(`The first screen of ${hash} was left out: ${error.stack}`);
            return [];
          });
        const copies = (await Promise.all(screens.hashes.map(tryRender))).flat();
        const typeface = Object.keys(bundle).find((name) => name.endsWith('.woff2'));
        const page = join(dir, 'index.html');
        const html = addRequests(readFileSync(page, 'utf8'), `${base}${typeface}`);
        writeFileSync(page, addCopies(html, copies, screens.styles));
        const code = await classic({ input: fromRoot(screens.script) });
        writeFileSync(join(dir, SCRIPT), code);
      },
    },
  };
}

/** @type {(script: string, hash: string) => Promise<Copy>} */
async function render(script, hash) {
  const worker = new Worker(fromRoot('scripts/page/first-screens/render.mjs'), {
    workerData: { script, hash },
  });
  try {
    const [shown] = await once(worker, 'message');
    return { hash, ...shown };
  } finally {
    await worker.terminate();
  }
}

/**
 * What a copy needs is requested before the page's own code.
 * @type {(html: string, typeface: string) => string}
 */
function addRequests(html, typeface) {
  const tags = [
    `<script defer blocking="render" fetchpriority="high" src="./${SCRIPT}"></script>`,
    ...(html.match(SHEETS) ?? []),
    `<link rel="preload" as="font" crossorigin fetchpriority="high" href="${typeface}">`,
  ];
  return html.replace(SHEETS, '').replace('<script', `${tags.join('\n    ')}\n    $&`);
}

/**
 * The copies come last, so they arrive while the browser waits for the answers to its first requests.
 * @type {(html: string, copies: readonly Copy[], ownStyles: string) => string}
 */
function addCopies(html, copies, ownStyles) {
  const screens = copies.map((copy) => `<template data-hash="${copy.hash}">${copy.html}</template>`).join('');
  const sheets = new Set(copies.flatMap((copy) => copy.sheets));
  const used = usedStyles([...sheets].join(''), screens).replaceAll(':root', '.copy');
  const own = readFileSync(fromRoot(ownStyles), 'utf8');
  const styles = `<style>${used}${own.replace(/\/\*.*?\*\/|\n */gs, '')}</style>`;
  return html.replace('</body>', () => `<template id="first-screens">${styles}${screens}</template></body>`);
}
