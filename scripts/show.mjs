/**
 * The last step of `npm start` and of the installed command: serves the built page on this machine, prints
 * its address, and opens a browser if there is a desktop. Imports only Node's own modules.
 */
import { spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { formatAddress, serve } from './static-server.mjs';

const PORTS_TO_TRY = 50;
const ANSWER_MS = 2_000;
/** It lists the digests of the page's files, so it tells one build from another. */
const DIGESTS = 'files.json';

/** @typedef {Parameters<typeof serve>[0]} Site */

/**
 * Serves the page until the process is stopped, unless it is served already. Returns its address, without
 * `hash`.
 * @param {Site & { isOpened: boolean, hash?: string }} options
 */
export async function servePage({ isOpened, hash = '', ...site }) {
  const { address, close, port } = await findServer(site).catch((error) => {
    process.stderr.write(`The page cannot be served: ${error.message}\n`);
    process.exit(1);
  });
  if (close === null) {
    process.stdout.write(`Quorumscope is already running at ${address}${hash}\n`);
  } else {
    process.stdout.write(`Quorumscope is at ${address}${hash} (Ctrl+C stops it).\n`);
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => close().then(() => process.exit(0)));
  }
  if (port !== site.port) {
    process.stdout.write(
      `Port ${site.port} is taken. Your browser keeps work separately for each port, so what you saved ` +
        `at ${formatAddress(site.port, site.base)} is still there, but does not show here.\n` +
        'To see it, stop the program that uses that port, and start again.\n',
    );
  }
  if (isOpened) open(address + hash);
  return address;
}

/**
 * Takes the first port that is free or that serves this page already. In the second case, `close` is null.
 * @param {Site} site
 */
async function findServer(site) {
  for (let port = site.port; port < site.port + PORTS_TO_TRY; port++) {
    try {
      return { ...(await serve({ ...site, port })), port };
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'EADDRINUSE') throw error;
    }
    const address = formatAddress(port, site.base);
    // A rewritten page holds a user's protocol, which only this process knows.
    if (!site.rewrite && (await servesPage(address, site.root))) return { address, close: null, port };
  }
  throw new Error(`the ${PORTS_TO_TRY} ports from ${site.port} on are all taken`);
}

/**
 * @param {string} address
 * @param {string} root the folder of the built page
 */
async function servesPage(address, root) {
  try {
    const signal = AbortSignal.timeout(ANSWER_MS);
    const response = await fetch(address + DIGESTS, { signal, redirect: 'error' });
    return (await response.text()) === (await readFile(join(root, DIGESTS), 'utf8'));
  } catch {
    return false;
  }
}

/**
 * Opens the default browser. Without a desktop, or if it fails, nothing happens, because the address is
 * already printed.
 * @param {string} address
 */
function open(address) {
  const command = openCommand();
  if (command === null) return;
  const [program = '', ...args] = command;
  const child = spawn(program, [...args, address], { stdio: 'ignore', detached: true });
  child.on('error', () => {});
  child.unref();
}

/** @returns {string[] | null} */
function openCommand() {
  if (process.env.CI || process.env.BROWSER === 'none') return null;
  if (process.platform === 'darwin') return ['open'];
  if (process.platform === 'win32') return ['cmd', '/c', 'start', ''];
  return process.env.DISPLAY || process.env.WAYLAND_DISPLAY ? ['xdg-open'] : null;
}
