/** Starts this machine's Chromium for a program that measures the page. */
import { createRequire } from 'node:module';
import { findBrowser, NO_BROWSER } from './find-browser.mjs';
import { fromRoot } from './run.mjs';

export const BROWSER_FLAGS = [
  // Chromium refuses to run its sandbox as root, and only then may it be switched off.
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** Playwright is loaded as it is, because a bundle of it would not find its own files. */
export function playwright() {
  return /** @type {typeof import('@playwright/test')} */ (
    createRequire(fromRoot('package.json'))('@playwright/test')
  );
}

/** @param {readonly string[]} [flags] */
export async function launchBrowser(flags = []) {
  const executablePath = await findBrowser({ install: false });
  if (executablePath === null) throw new Error(NO_BROWSER);
  return playwright().chromium.launch({ executablePath, args: [...BROWSER_FLAGS, ...flags] });
}
