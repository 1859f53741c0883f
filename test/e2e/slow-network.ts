/**
 * Times first visits on a slow network: HTTP/2, gzip, 1.6 Mbit/s, and 150 ms for each request. The server
 * itself is slow, so the workers' requests are too. The arguments are the folders of built pages.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createSecureServer, type Http2ServerResponse } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { launchBrowser } from '../../scripts/launch-browser.mjs';
import { createCertificate } from '../../scripts/page/certificate.mjs';

const BYTES_PER_MS = 200;
const LATENCY_MS = 150;
const REPEATS = 3;
const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

const { flag, ...certificate } = createCertificate();
const browser = await launchBrowser([flag]);
for (const folder of process.argv.length > 2 ? process.argv.slice(2) : ['dist']) {
  const compressed = new Map<string, Buffer>();
  for (const hash of ['', '#/pbft/primary-crash?at=40', '#/lesson/twenty-minutes', '#/lesson/one-decision']) {
    const visits = [];
    for (let repeat = 0; repeat < REPEATS; repeat++) visits.push(await timeVisit(folder, hash, compressed));
    console.log(`${folder}, ${hash || 'Home, and then Start after 3 s'}: ${visits.join(', ')}`);
  }
}
await browser.close();

async function timeVisit(folder: string, hash: string, compressed: Map<string, Buffer>): Promise<string> {
  const server = serveSlowly(folder, compressed);
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  await page.goto(`https://127.0.0.1:${(server.address() as AddressInfo).port}/${hash}`, {
    waitUntil: 'commit',
  });
  const times = [await timeOfReplica(page, 'body')];
  if (hash === '') {
    await page.waitForTimeout(3000);
    const pressed = await page.evaluate(() => {
      document.querySelector<HTMLElement>('a[href="#/lesson/twenty-minutes"]')?.click();
      return performance.now();
    });
    times.push((await timeOfReplica(page, '[data-screen=lesson]')) - pressed);
  }
  await page.context().close();
  server.close();
  return times.map((ms) => `${(ms / 1000).toFixed(2)} s`).join(' + ');
}

/** The milliseconds from the start of the navigation to the first frame with a replica inside `parent`. */
async function timeOfReplica(page: Page, parent: string): Promise<number> {
  const look = (selector: string) => document.querySelector(selector) && performance.now();
  return Number(await (await page.waitForFunction(look, `${parent} [aria-label^="R0"]`)).jsonValue());
}

/** Sends one answer after the other, each when the line would have carried its last byte. */
function serveSlowly(folder: string, compressed: Map<string, Buffer>) {
  let lineFreeAt = 0;
  const send = (response: Http2ServerResponse, body: Buffer): void => {
    lineFreeAt = Math.max(lineFreeAt, performance.now() + LATENCY_MS) + body.length / BYTES_PER_MS;
    setTimeout(() => response.stream.destroyed || response.end(body), lineFreeAt - performance.now());
  };
  return createSecureServer(certificate, ({ url }, response) => {
    const file = join(folder, url === '/' ? 'index.html' : url);
    if (!existsSync(file)) return void response.writeHead(404).end();
    const body = compressed.get(file) ?? gzipSync(readFileSync(file), { level: 9 });
    compressed.set(file, body);
    response.setHeader('Content-Type', TYPES[extname(file)] ?? 'application/octet-stream');
    response.setHeader('Content-Encoding', 'gzip');
    response.setHeader('Cache-Control', 'max-age=600');
    send(response, body);
  });
}
