/**
 * Times first visits beside another built page, on a slow network: HTTP/2, gzip, 1.6 Mbit/s, and 150 ms for
 * each request. The server itself is slow, so the workers' requests are too. A screen is readable once its
 * heading is shown, and responds once a control that needs the application is shown live.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createSecureServer, type Http2ServerResponse } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Browser } from '@playwright/test';
import { launchBrowser } from '../../scripts/launch-browser.mjs';
import { createCertificate } from '../../scripts/page/certificate.mjs';
import { fromRoot } from '../../scripts/run.mjs';
import { CONTENT_TYPES } from '../../scripts/static-server.mjs';
import { exposeCopy, listMoves, readPlaces } from '../e2e/support/first-screen.ts';
import type { Figure } from './figures.ts';

const BYTES_PER_MS = 200;
const LATENCY_MS = 150;
const PIECE_BYTES = 4000;
/** Late parts of a screen get this long to move the others. */
const WATCH_MS = 1500;

const SCREENS = [
  { name: 'Home', hash: '', control: '[aria-label="Crash R0"]', aim: '<= 0.33' },
  { name: 'introduction', hash: '#/lesson/twenty-minutes', control: '[aria-label^="R0"]', aim: '<= 0.33' },
  { name: 'Learn', hash: '#/learn', control: '.screen a[href^="#/lesson/"]', aim: '<= 0.5' },
  { name: 'sandbox', hash: '#/pbft/primary-crash?at=40', control: '[aria-label^="R0"]', aim: '' },
  { name: 'lesson', hash: '#/lesson/one-decision', control: '[aria-label^="R0"]', aim: '' },
];

type Screen = (typeof SCREENS)[number];
type Visit = Record<'readable' | 'pictured' | 'responds' | 'shift' | 'move', number>;

const { flag, ...certificate } = await createCertificate();
const compressed = new Map<string, Buffer>();

/** @param other the folder of the other built page */
export async function compareFirstVisits(other: string, isQuick: boolean): Promise<readonly Figure[]> {
  for (const folder of [fromRoot('dist'), other])
    if (!existsSync(join(folder, 'index.html')))
      throw new Error(`expected a built page, found no index.html, at ${folder}`);
  const browser = await launchBrowser([flag]);
  const figures: Figure[] = [];
  try {
    for (const screen of SCREENS.filter(({ aim }) => aim !== '' || !isQuick)) {
      const here: Visit[] = [];
      const there: Visit[] = [];
      for (let repeat = 0; repeat < (isQuick ? 1 : 3); repeat++) {
        there.push(await visit(browser, other, screen));
        here.push(await visit(browser, fromRoot('dist'), screen));
      }
      figures.push(...compare(screen, here, there));
    }
  } finally {
    await browser.close();
  }
  return figures;
}

function compare({ name, aim }: Screen, here: readonly Visit[], there: readonly Visit[]): Figure[] {
  const time = (key: keyof Visit, words: string, aim: string): Figure => ({
    name: `${name}, ${words}: ${median(here, key)} ms against ${median(there, key)}`,
    value: median(here, key) / median(there, key),
    unit: 'times',
    aim,
  });
  const jump = (key: keyof Visit, words: string, unit: string): Figure => ({
    name: `${name}, ${words}, against ${median(there, key)}`,
    value: median(here, key),
    unit,
    aim: aim && '0',
  });
  return [
    time('readable', 'readable', ''),
    time('pictured', 'readable with its picture', aim),
    time('responds', 'responds', aim && '<= 1'),
    jump('shift', 'layout shift', ''),
    jump('move', 'largest move of a text', 'px'),
  ];
}

function median(visits: readonly Visit[], key: keyof Visit): number {
  const sorted = visits.map((visit) => visit[key]).sort((one, other) => one - other);
  return Number(sorted[Math.floor(sorted.length / 2)]?.toPrecision(3));
}

async function visit(browser: Browser, folder: string, { hash, control }: Screen): Promise<Visit> {
  const server = serveSlowly(folder);
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  const { port } = server.address() as AddressInfo;
  // A run that plays would move its own words.
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
  try {
    await page.addInitScript(exposeCopy);
    await page.addInitScript(watchVisit, control);
    await page.goto(`https://127.0.0.1:${port}/${hash}`, { waitUntil: 'commit' });
    await page.waitForFunction(() => Reflect.get(self, 'visit')?.readable);
    const before = await page.evaluate(readPlaces);
    await page.waitForFunction(() => Reflect.get(self, 'visit').responds);
    await page.waitForTimeout(WATCH_MS);
    // The browser's own score misses a jump from the copy to the live screen, whose elements are new.
    const moves = listMoves(before, await page.evaluate(readPlaces));
    const move = Math.max(0, ...moves.map(({ distance }) => distance));
    return { ...(await page.evaluate(() => Reflect.get(self, 'visit'))), move };
  } finally {
    await page.close();
    server.close();
  }
}

/** Runs in the page. The times are in ms from the start of the navigation. */
function watchVisit(control: string): void {
  const visit = { readable: 0, pictured: 0, responds: 0, shift: 0 };
  const shows = (root: ParentNode, selector: string) =>
    root.querySelector(selector)?.checkVisibility({ visibilityProperty: true });
  const look = (): void => {
    const shown = document.getElementById('first-screen')?.shadowRoot ?? document;
    if (shows(document, control)) visit.responds = performance.now();
    if (visit.responds || shows(shown, '[aria-label^="R0"]')) visit.pictured ||= performance.now();
    if (visit.pictured || shows(shown, 'h1:not(.visually-hidden)')) visit.readable ||= performance.now();
    if (!visit.responds) requestAnimationFrame(look);
  };
  Object.assign(self, { visit });
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) visit.shift += entry.toJSON().value;
  }).observe({ type: 'layout-shift' });
  requestAnimationFrame(look);
}

/** Sends one answer after the other, each piece when the line would have carried its last byte. */
function serveSlowly(folder: string) {
  let lineFreeAt = 0;
  const send = (response: Http2ServerResponse, rest: Buffer, startsAt: number): void => {
    if (response.stream.destroyed) return;
    if (rest.length === 0) return void response.end();
    const piece = rest.subarray(0, PIECE_BYTES);
    const endsAt = startsAt + piece.length / BYTES_PER_MS;
    const write = (): void => {
      if (!response.stream.destroyed) response.write(piece);
      send(response, rest.subarray(PIECE_BYTES), endsAt);
    };
    setTimeout(write, Math.max(0, endsAt - performance.now()));
  };
  return createSecureServer(certificate, ({ url }, response) => {
    const startsAt = Math.max(lineFreeAt, performance.now() + LATENCY_MS);
    const file = join(folder, url === '/' ? 'index.html' : url);
    if (!existsSync(file)) return void response.writeHead(404).end();
    const body = compressed.get(file) ?? gzipSync(readFileSync(file), { level: 9 });
    compressed.set(file, body);
    lineFreeAt = startsAt + body.length / BYTES_PER_MS;
    response.setHeader('Content-Type', CONTENT_TYPES[extname(file)] ?? 'application/octet-stream');
    response.setHeader('Content-Encoding', 'gzip');
    response.setHeader('Cache-Control', 'max-age=600');
    send(response, body, startsAt);
  });
}
