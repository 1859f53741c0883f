/**
 * Finds a Chromium for the browser tests and prints its path. It tries CHROMIUM_PATH, Playwright's download,
 * the PATH and the usual folders, and then installs Debian's package (as root) or Playwright's. The headless
 * shell comes first: it is the same browser without windows and takes a seventh less time. Ubuntu's package
 * only refers to a snap, so apt is used on Debian alone. Imports only Node's own modules until it asks
 * Playwright.
 */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { installFromDebian, isProgram, onPath } from './programs.mjs';
import { fromRoot, run } from './run.mjs';

const NAMES = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
  'msedge',
  'brave-browser',
  'chrome',
];

export const NO_BROWSER =
  'No browser for the tests: install Chrome, Chromium or Edge, or set CHROMIUM_PATH to one.';

/**
 * @param {{ install: boolean }} options whether to install one if there is none
 * @returns {Promise<string | null>} the path of a Chromium, or null
 */
export async function findBrowser({ install }) {
  const present = fromEnvironment() ?? fromPlaywright() ?? onPath(NAMES) ?? fromUsualPaths();
  if (present !== null || !install) return present;
  return (await installWithApt()) ?? (await installWithPlaywright());
}

function fromEnvironment() {
  const path = process.env.CHROMIUM_PATH;
  if (!path) return null;
  if (isProgram(path)) return path;
  process.stderr.write(`CHROMIUM_PATH is ${path}, which is no program; looking elsewhere.\n`);
  return null;
}

/** Playwright is loaded as it is, because a bundle of it would not find its own files. */
export function loadPlaywright() {
  return /** @type {typeof import('@playwright/test')} */ (
    createRequire(fromRoot('package.json'))('@playwright/test')
  );
}

function fromPlaywright() {
  try {
    const path = loadPlaywright().chromium.executablePath();
    return isProgram(path) ? path : null;
  } catch {
    return null;
  }
}

function fromUsualPaths() {
  return usualPaths().find(isProgram) ?? null;
}

/** @returns {string[]} */
function usualPaths() {
  if (process.platform === 'darwin') {
    const programs = ['Google Chrome', 'Chromium', 'Microsoft Edge', 'Brave Browser'];
    return ['', process.env.HOME ?? ''].flatMap((home) =>
      programs.map((name) => `${home}/Applications/${name}.app/Contents/MacOS/${name}`),
    );
  }
  if (process.platform === 'win32') {
    const folders = ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].map(
      (name) => process.env[name] ?? '',
    );
    const programs = ['Google/Chrome/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'];
    return folders.flatMap((folder) => programs.map((program) => join(folder, program)));
  }
  return [
    '/usr/lib/chromium/chromium',
    '/usr/lib64/chromium-browser/chromium-browser',
    '/opt/google/chrome/chrome',
    '/opt/microsoft/msedge/msedge',
    '/opt/brave.com/brave/brave',
    '/snap/bin/chromium',
  ];
}

async function installWithApt() {
  // Older releases of Debian have no package for the headless shell.
  for (const name of ['chromium-headless-shell', 'chromium'])
    if (await installFromDebian([name, 'fonts-dejavu-core'])) return onPath(NAMES);
  return null;
}

async function installWithPlaywright() {
  const cli = fromRoot('node_modules/@playwright/test/cli.js');
  if (!existsSync(cli)) return null;
  process.stderr.write('No browser found; asking Playwright for its own …\n');
  await run(process.execPath, [cli, 'install', 'chromium'], { stdio: ['ignore', 2, 2] });
  return fromPlaywright();
}

if (import.meta.main) {
  const path = await findBrowser({ install: true });
  process.stdout.write(`${path ?? NO_BROWSER}\n`);
  process.exit(path === null ? 1 : 0);
}
