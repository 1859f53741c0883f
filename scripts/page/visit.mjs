/**
 * A first visit in a real Chromium, as its server sees it. The server answers in waves: it holds all requests
 * until the page and its workers are idle, and then answers them together. So what comes before the first
 * replica follows from what needs what, and not from the speed of the machine. The server speaks HTTP/2,
 * because with HTTP/1.1 a browser asks for only six files at a time.
 */
import { get } from 'node:http';
import { createSecureServer } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { launchBrowser } from '../launch-browser.mjs';
import { serve } from '../static-server.mjs';
import { createCertificate } from './certificate.mjs';

/** The browser is idle when all its threads answer, and it has then asked for nothing this long. */
const QUIET_MS = 600;
const MAX_ROUNDS = 150;
/** How long a busy machine may compute with the files of the last allowed wave, before it gets another. */
const PATIENCE_MS = 60_000;
const SERVICE_WORKER = 'sw.js';
/** Chromium may ask for the tab's icon again whenever the address changes. The page has no say in that. */
const TAB_ICON = 'icon.svg';

const { flag, ...certificate } = await createCertificate();

/**
 * Each file is named once, by its path below the page's folder.
 * @typedef {object} Visit
 * @property {string[]} first what came before the first replica was seen
 * @property {string[]} later what the page then asked for by itself
 * @property {number} waves before the first replica was seen
 * @property {string[]} beforeCopy what had come when the offline copy of all files began
 * @property {string[]} faults files that were downloaded twice, and warnings and errors in the console
 */

/**
 * Visits each address with an empty cache. The visits take turns, because a page that waits for the processor
 * seems idle, and its late requests would count as another wave.
 * @param {string} folder of the built page
 * @param {readonly string[]} hashes
 * @param {{ staysMs: number, waves: number }} options how long the visitor watches after the first replica,
 *   and how many waves are allowed before it
 */
export async function visitAll(folder, hashes, options) {
  const browser = await launchBrowser([flag]);
  try {
    /** @type {Visit[]} */
    const visits = [];
    for (const hash of hashes) visits.push(await visit(browser, folder, hash, options));
    return visits;
  } finally {
    await browser.close();
  }
}

/**
 * @param {import('@playwright/test').Browser} browser
 * @param {string} folder
 * @param {string} hash
 * @param {{ staysMs: number, waves: number }} options
 * @returns {Promise<Visit>}
 */
async function visit(browser, folder, hash, options) {
  const gate = await startProxy(folder);
  const context = await browser.newContext({ viewport: { width: 1366, height: 650 } });
  try {
    const page = await context.newPage();
    page.on('console', (message) => {
      if (/warning|error/.test(message.type())) gate.faults.push(`the console says: ${message.text()}`);
    });
    // The navigation is itself a request that the gate holds.
    void page.goto(`${gate.address}${hash}`, { timeout: 0 }).catch(() => null);
    const replica = page.getByLabel(/^R0(, |$)/).first();
    while (gate.held.length === 0) await sleep(50);
    for (let round = 0, due = gate.held.length; ; round++) {
      if (round === MAX_ROUNDS) throw new Error(`expected a replica at "${hash}", found none`);
      gate.release(due);
      if (due > 0 && gate.waves === options.waves)
        await replica.waitFor({ timeout: PATIENCE_MS }).catch(() => null);
      else await idle(page, gate);
      // A request that comes after this look may follow from the picture, so it waits for the next wave.
      due = gate.held.length;
      if (await replica.isVisible()) break;
    }
    const { waves, faults } = gate;
    const first = [...gate.answered];
    gate.open();
    await sleep(options.staysMs);
    await idle(page, gate);
    const all = [...gate.answered];
    return { first, later: all.slice(first.length), waves, beforeCopy: gate.beforeCopy ?? all, faults };
  } finally {
    await context.close();
    await gate.close();
  }
}

/**
 * @param {import('@playwright/test').Page} page
 * @param {{ readonly requests: number }} gate
 */
async function idle(page, gate) {
  // A worker that waits for its files answers nothing, and one that ends meanwhile throws.
  const answers = () =>
    Promise.all([
      page.evaluate(() => new Promise((done) => setTimeout(done))).catch(() => null),
      ...page
        .workers()
        .map((worker) => Promise.race([worker.evaluate('0').catch(() => null), sleep(QUIET_MS)])),
    ]);
  for (let round = 0, before = -1; before !== gate.requests && round < MAX_ROUNDS; round++) {
    before = gate.requests;
    await sleep(QUIET_MS);
    await answers();
  }
}

/**
 * Stands before the static server. The service worker gets no answer, because it would fetch every file.
 * @param {string} folder
 */
async function startProxy(folder) {
  const site = await serve({ root: folder, port: 0 });
  let isOpen = false;
  const server = createSecureServer(certificate, (request, response) => {
    const url = new URL(request.url ?? '/', site.address);
    const path = url.pathname.slice(1) || 'index.html';
    if (path === SERVICE_WORKER) {
      gate.beforeCopy ??= [...gate.answered];
      return;
    }
    const pass = () => {
      if (gate.answered.has(path) && path !== TAB_ICON) gate.faults.push(`${path} was downloaded twice`);
      gate.answered.add(path);
      get(new URL(url.pathname, site.address), (file) => {
        // HTTP/2 forbids the headers about the connection.
        const { connection: _connection, 'keep-alive': _keepAlive, ...headers } = file.headers;
        file.pipe(response.writeHead(file.statusCode ?? 500, headers));
      }).on('error', () => response.destroy());
    };
    gate.requests += 1;
    if (isOpen) pass();
    else gate.held.push(pass);
  });
  await new Promise((done) => server.listen(0, '127.0.0.1', () => done(null)));
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  const gate = {
    address: `https://127.0.0.1:${port}/`,
    answered: /** @type {Set<string>} */ (new Set()),
    held: /** @type {(() => void)[]} */ ([]),
    requests: 0,
    waves: 0,
    beforeCopy: /** @type {string[] | null} */ (null),
    faults: /** @type {string[]} */ ([]),
    release(/** @type {number} */ count) {
      if (count > 0) gate.waves += 1;
      for (const pass of gate.held.splice(0, count)) pass();
    },
    open() {
      gate.release(gate.held.length);
      isOpen = true;
    },
    async close() {
      server.close();
      await site.close();
    },
  };
  return gate;
}
