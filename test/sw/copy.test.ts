/** The service worker's copy, on caches and a host in memory. */
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { cacheNameOf, inspectCopy, installCopy, repairCopy } from '../../src/sw/copy.ts';

const home = new URL('https://host.example/a/');
const WHOLE = { hasPage: true, extra: 'workshop', hasExtra: true, needsExtra: true };
const WITHOUT_WORKSHOP = { hasPage: true, extra: 'workshop', hasExtra: false, needsExtra: false };
const [first, second] = ['1', '2'].map((version) => ({
  home,
  manifest: {
    version,
    page: ['./', ''],
    files: [[`./assets/large-${version}.js`, '']],
    archives: [{ file: ['./offline/a.bin', ''], type: 'text/css', parts: [[`./assets/${version}.css`, 1]] }],
    extra: {
      name: 'workshop',
      files: ['compiler', 'judge'].map((name) => [`./assets/workshop.${name}-${version}.js`, '']),
    },
  },
}));

/** By the name of a cache: the addresses in it. */
let stored: Map<string, Set<string>>;
let fetched: string[];
let capacity: number;
let onFetch: (path: string) => void;

const toAddress = (path) => path.url ?? new URL(path, home).href;
const countFiles = () => [...stored.values()].reduce((sum, { size }) => sum + size, 0);
const match = (sets, path) => (sets.some((set) => set?.has(toAddress(path))) ? new Response('') : undefined);

async function open(name: string) {
  const addresses = stored.get(name) ?? new Set();
  stored.set(name, addresses);
  return {
    keys: async () => [...addresses].map((url) => ({ url })),
    match: async (path) => match([addresses], path),
    delete: async (path) => addresses.delete(toAddress(path)),
    async put(path) {
      if (countFiles() >= capacity) throw new DOMException('full', 'QuotaExceededError');
      addresses.add(toAddress(path));
    },
  };
}

beforeEach(() => {
  stored = new Map();
  fetched = [];
  capacity = Infinity;
  onFetch = () => undefined;
  vi.stubGlobal('caches', {
    open,
    keys: async () => [...stored.keys()],
    delete: async (name) => stored.delete(name),
    match: async (path, only) => match(only ? [stored.get(only.cacheName)] : [...stored.values()], path),
  });
  vi.stubGlobal('navigator', { locks: { request: async () => undefined } });
  vi.stubGlobal('fetch', async (path) => {
    onFetch(path);
    fetched.push(path);
    return new Response(gzipSync('x'));
  });
  vi.useFakeTimers({ toFake: ['setTimeout'] }).setTimerTickMode('nextTimerAsync');
});

afterEach(() => void vi.useRealTimers());

/** A release's cache holds nothing but its files. */
function keepRelease(...paths: string[]): void {
  stored.set('quorumscope /a/ released', new Set(paths.map(toAddress)));
}

it('leaves out the workshop until it is wanted, and keeps it in the next version', async () => {
  await installCopy(first);
  expect(await inspectCopy(first)).toEqual(WITHOUT_WORKSHOP);
  await repairCopy(first, true);
  await installCopy(second);
  expect(await inspectCopy(second)).toEqual(WHOLE);
});

it.each([[['./', './assets/workshop.judge-0.js']], [['./assets/workshop.judge-0.js']]])(
  'keeps the workshop of a release that has %j',
  async (paths) => {
    keepRelease(...paths);
    await installCopy(first);
    expect(await inspectCopy(first)).toEqual(WHOLE);
  },
);

it('neither counts nor deletes the caches of another folder', async () => {
  stored.set('quorumscope /b/ 1', new Set(['https://host.example/b/assets/workshop.judge-1.js']));
  await installCopy(first);
  expect([await inspectCopy(first), stored.size]).toEqual([WITHOUT_WORKSHOP, 2]);
});

it.each([
  ['./', './'],
  ['./assets/large-1.js', './assets/large-1.js'],
  ['./assets/1.css', './offline/a.bin'],
  ['./assets/workshop.judge-1.js', './assets/workshop.judge-1.js'],
])('misses %s, and fetches only %s', async (path, source) => {
  await repairCopy(first, true);
  stored.get(cacheNameOf(first)).delete(toAddress(path));
  expect(await inspectCopy(first)).not.toEqual(WHOLE);
  fetched = [];
  await repairCopy(first, false);
  expect([await inspectCopy(first), fetched]).toEqual([WHOLE, [source]]);
});

it('misses a deleted cache without creating it, and fetches it again', async () => {
  await installCopy(first);
  stored.clear();
  expect([(await inspectCopy(first)).hasPage, stored.size]).toEqual([false, 0]);
  await repairCopy(first, false);
  expect(await inspectCopy(first)).toEqual(WITHOUT_WORKSHOP);
});

it('refuses an update without its workshop, and resumes it later', async () => {
  await repairCopy(first, true);
  onFetch = (path) => {
    if (path.includes('judge')) throw new TypeError('offline');
  };
  await expect(installCopy(second)).rejects.toThrow();
  expect(await inspectCopy(first)).toEqual(WHOLE);
  onFetch = () => undefined;
  fetched = [];
  await installCopy(second);
  expect([await inspectCopy(second), fetched]).toEqual([WHOLE, ['./assets/workshop.judge-2.js', './']]);
});

it('refuses an update whose cache is deleted on the way', async () => {
  onFetch = () => stored.clear();
  await expect(installCopy(first)).rejects.toThrow();
});

it('on a full disk, takes back an update or a workshop, and keeps the page', async () => {
  await installCopy(first);
  const count = countFiles();
  capacity = count + 1;
  await expect(installCopy(second)).rejects.toThrow();
  await expect(repairCopy(first, true)).rejects.toThrow();
  expect([await inspectCopy(first), countFiles()]).toEqual([WITHOUT_WORKSHOP, count]);
});

it('finds no copy where storage is forbidden', async () => {
  const refuse = () => Promise.reject(new DOMException('forbidden', 'SecurityError'));
  vi.stubGlobal('caches', { open: refuse, keys: refuse, match: refuse });
  await expect(repairCopy(first, false)).rejects.toThrow();
  expect((await inspectCopy(first)).hasPage).toBe(false);
});

it('gives way to the page before each part of an archive', async () => {
  const parts = ['a', 'b', 'c'].map((name) => [`./assets/${name}.css`, 0]);
  const archives = [{ file: ['./offline/a.bin', ''], type: 'text/css', parts }];
  const savedAtWaits: number[] = [];
  vi.stubGlobal('navigator', { locks: { request: async () => savedAtWaits.push(countFiles()) } });
  await installCopy({ home, manifest: { ...first.manifest, files: [], archives } });
  expect(savedAtWaits).toEqual([0, 0, 1, 2]);
});
