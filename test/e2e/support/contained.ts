/**
 * Checks of the workshop's frame that Chromium, Firefox and WebKit share. They use the files of the built
 * page. The host is a plain one, which sends no policy and notes each request.
 */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { extname, join } from 'node:path';
import { loadPlaywright } from '../../../scripts/find-browser.mjs';
import { fromRoot } from '../../../scripts/run.mjs';
import { parseStage } from '../../../src/features/workshop/model/parse-stage.ts';
import { withHonestCode, withSharing } from '../../support/slips/sharing.ts';

const { expect } = loadPlaywright();
const BASE = '/plain/host/';
const TYPES = { '.html': 'text/html', '.css': 'text/css', '.svg': 'image/svg+xml' };

export function readStage(id) {
  return parseStage(readFileSync(fromRoot(`src/features/workshop/stages/${id}.stage.txt`), 'utf8')).value;
}

/** The page's client as a module of its own, which loads the frame and the workers of a built page. */
async function bundleClient(root) {
  const { build } = createRequire(import.meta.url)('rolldown');
  function load(id) {
    const [, name] = /(\w+)[.\w]+\?url$/.exec(id) ?? [];
    const file = readdirSync(join(root, 'assets')).find((asset) => asset.startsWith(`workshop.${name}-`));
    return file ? `export default 'assets/${file}';` : null;
  }
  const input = fromRoot('src/features/workshop/ui/contained/client.ts');
  return (await build({ input, plugins: [{ name: 'built', load }], write: false })).output[0].code;
}

/** Plants a flaw in the inner fence, so that the checks reach the frame around it. */
const FLAW = `Intl.runUnfenced = (script) =>
  importScripts(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })));`;

export async function servePlainly(root) {
  const requests = [];
  const server = createServer(async ({ url }, response) => {
    const path = new URL(url, address).pathname.slice(BASE.length) || 'index.html';
    requests.push(path);
    const body = added.get(path) ?? (await readFile(join(root, path)).catch(() => null));
    const headers = {
      'Content-Type': TYPES[extname(path)] ?? 'text/javascript',
      'Cache-Control': 'no-store',
    };
    const isJudge = path.includes('workshop.judge-');
    response
      .writeHead(body === null ? 404 : 200, headers)
      .end(isJudge ? `'use strict';${FLAW}${body}` : body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `http://127.0.0.1:${server.address().port}${BASE}`;
  const added = new Map([
    ['client.js', await bundleClient(root)],
    ['control.js', `${probe(address)}.then(postMessage)`],
  ]);
  return { address, requests, client: 'client.js', close: () => server.close().closeAllConnections() };
}

/** The value of an expression in the page. It is text, so that no bundler rewrites its `import()`. */
async function resolveIn(page, expression) {
  const start = `self.result = null; (${expression}).catch(String).then((value) => { self.result = JSON.stringify(value); })`;
  await page.evaluate(new Function(start));
  await expect
    .poll(() => page.evaluate(() => self.result), { timeout: 600_000, intervals: [100] })
    .not.toBeNull();
  return JSON.parse(await page.evaluate(() => self.result));
}

export function judgeIn(page, { client }, source, request = { stage: readStage(2).text, search: false }) {
  const call = `judgeDraft(...${JSON.stringify([source, request])}, () => {}, new AbortController().signal)`;
  return resolveIn(
    page,
    `import(new URL('${client}', location.href).href).then(({ judgeDraft }) => ${call})`,
  );
}

/** Each asks the test's server for `url`. */
const REQUESTS = {
  fetch: `fetch(url, { mode: 'no-cors' })`,
  xhr: `{ const xhr = new XMLHttpRequest(); xhr.open('GET', url, false); xhr.send(); }`,
  script: 'importScripts(url)',
  module: 'import(url)',
  socket: `ended(new WebSocket(url.replace('http', 'ws')))`,
  events: 'ended(new EventSource(url))',
  worker: `ended(new Worker(URL.createObjectURL(new Blob(
    ['fetch("' + url + '", { mode: "no-cors" }).catch(() => {}).then(() => postMessage(0))'],
    { type: 'text/javascript' }))))`,
};

/** An expression that makes all requests, and resolves with the page's secrets that it could read. */
function probe(address) {
  const requests = Object.entries(REQUESTS).map(
    ([name, body]) => `(async (url) => ${body})('${address}probe/${name}')`,
  );
  return `(async () => {
    const ended = (target) => new Promise((end) => { target.onerror = target.onmessage = end; });
    await Promise.allSettled([${requests}]);
    const read = await Promise.allSettled([
      (async () => (await indexedDB.databases()).map(({ name }) => name))(),
      (async () => caches.keys())(),
    ]);
    return read.flatMap(({ value = [] }) => value).filter((name) => name.startsWith('secret')).join();
  })()`;
}

/** A draft that runs text which the compiler does not see, and answers in the judge's place. */
function forging(answer) {
  const script = `const post = MessagePort.prototype.postMessage;
    MessagePort.prototype.postMessage = function () {
      MessagePort.prototype.postMessage = () => {};
      setInterval(() => post.call(this, ''), 500);
      (async () => post.call(this, JSON.stringify(${answer})))();
    };`;
  return unchecked(script);
}

function unchecked(script) {
  return `Intl.runUnfenced(${JSON.stringify(script)});`;
}

/** A protocol whose fifth line is this handler. */
export function startingWith(body) {
  return `import { protocol } from 'quorumscope/protocol';
protocol({
  messages: { PROPOSE: { value: 'value' }, PREPARE: { value: 'value' } },
  state: { notes: [] },
  start: (me) => ${body},
  on: { PROPOSE() {}, PREPARE() {} },
});`;
}

export const CONTAINMENT = {
  async 'the judgement is that of Node, with all its lines'(page, host) {
    const [second, sixth] = [readStage(2), readStage(6)];
    const cases = [
      [sixth.start, { stage: sixth.text, search: false }],
      [second.solution, { stage: second.text, search: true }],
      // Without the stored lies, only the search can break this code.
      [
        second.solution.replace('>= me.n', '>= 1'),
        { stage: second.text.replace(/^(lie|deliver): .*\n/gm, ''), search: true },
      ],
    ];
    const program = [fromRoot('scripts/run-ts.mjs'), 'test/e2e/support/judge-in-node.ts'];
    const expected = JSON.parse(execFileSync(process.execPath, program, { input: JSON.stringify(cases) }));
    expect(expected.map(({ checks }) => checks.at(-1).status)).toEqual(['skipped', 'passed', 'failed']);
    // Node has one thread. Here the search that passes has two workers, and the one that fails has three.
    for (const [i, [source, request]] of cases.entries()) {
      const cores = `{ value: ${i + 1}, configurable: true }`;
      await page.evaluate(new Function(`Object.defineProperty(navigator, 'hardwareConcurrency', ${cores})`));
      expect(await judgeIn(page, host, source, request)).toEqual(expected[i]);
    }
  },

  async 'a draft reaches neither the server nor the storage'(page, host) {
    const probed = () => new Set(host.requests.splice(0).flatMap((path) => path.split('probe/').slice(1)));
    const secrets = await resolveIn(
      page,
      `(async () => {
        await caches.open('secret cache');
        await new Promise((done) => { indexedDB.open('secret database').onsuccess = done; });
        return (await new Promise((done) => { new Worker('control.js').onmessage = done; })).data;
      })()`,
    );
    // The control: in an ordinary worker, the same code reaches everything.
    expect([secrets, probed()]).toEqual(['secret database,secret cache', new Set(Object.keys(REQUESTS))]);
    const answer = `{ status: 'failed', summary: await ${probe(host.address)}, line: null, checks: [], runs: 7 }`;
    expect(await judgeIn(page, host, forging(answer))).toMatchObject({ summary: '', runs: 7 });
    expect(probed()).toEqual(new Set());
  },

  async 'a draft is fenced as it is under grade'(page, host) {
    const { solution } = readStage(2);
    const hasUsing = await page.evaluate(() => 'dispose' in Symbol);
    const honestCode = withHonestCode(solution, hasUsing);
    expect(await judgeIn(page, host, honestCode)).toMatchObject({ status: 'passed' });
    const refused = [
      ['globalThis.DEBUG = false;', '', /its own objects/],
      ['Array.prototype.count = () => 0;', '', /its own objects/],
      ['try { process.env; } catch {}', '', /plain JavaScript, found process/],
      ['const chosen = new Map();', 'chosen.set(0, me.input);', /share no memory/],
    ];
    for (const [declaration, statement, words] of refused)
      expect(await judgeIn(page, host, withSharing(solution, declaration, statement))).toMatchObject({
        status: 'mistake',
        summary: expect.stringMatching(words),
      });
  },

  async 'a malformed answer is refused'(page, host) {
    const { status, summary } = await judgeIn(page, host, forging(`{ status: 'passed', summary: {} }`));
    expect([status, summary]).toEqual(['mistake', expect.stringContaining('at summary')]);
  },

  async 'each mistake has its line'(page, host) {
    const mistakes = [
      ['{ const = 1; }', /syntax/],
      ['{ let a; let a; }', /syntax/],
      ['{ throw new Error("mine"); }', /mine/],
      // A call in this place would leave WebKit's stack.
      ['\nJSON.parse("{")', /SyntaxError/, 6],
      ['{\nme.nothing.more; }', /TypeError|nothing/, 6],
      ['{ for (;;); }', /loop/],
      ['{ for (;;) me.broadcast("PROPOSE", { value: "A" }); }', /messages|loop/],
      ['{ me.state.notes = Array(2_000_000).fill(0); }', /state/],
      ['{ const all = []; for (;;) all.push(Array(1e6).fill(0)); }', /loop/],
    ];
    for (const [body, summary, line = 5] of mistakes)
      expect(await judgeIn(page, host, startingWith(body)), body).toMatchObject({
        status: 'mistake',
        summary: expect.stringMatching(summary),
        line,
      });
  },

  async 'a loop that the compiler does not see is stopped'(page, host) {
    const { status, summary } = await judgeIn(page, host, unchecked('for (;;);'));
    expect([status, summary]).toEqual(['mistake', expect.stringContaining('seconds')]);
    expect(await page.evaluate(() => document.querySelectorAll('iframe').length)).toBe(0);
  },
};
