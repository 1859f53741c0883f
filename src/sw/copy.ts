/**
 * Saves, inspects and repairs the copy of one version. It keeps no record beside the caches, because the
 * visitor, the browser or another page of the origin may delete from them at any time.
 */
import { downloadFiles, downloadVersion } from './download.ts';
import type { CacheManifest } from './versions.ts';

export interface Copy {
  readonly manifest: CacheManifest;
  /** The address of the page's folder. */
  readonly home: URL;
}

/** The page reads this in src/app/shell/offline/ask-worker.ts. */
export interface CopyReport {
  /** The cache has every file that is not extra. */
  readonly hasPage: boolean;
  /** The name of the feature that has extra files. */
  readonly extra: string;
  readonly hasExtra: boolean;
  /** The cache of this or another version has one of the extra files. */
  readonly needsExtra: boolean;
}

/** The prefix contains the folder, because one origin can host several copies of the page. */
function prefixOf({ home }: Copy): string {
  return `quorumscope ${home.pathname} `;
}

export function cacheNameOf(copy: Copy): string {
  return prefixOf(copy) + copy.manifest.version;
}

/** The names of this page's caches, the oldest first. */
export async function listVersions(copy: Copy): Promise<readonly string[]> {
  const names = await caches.keys().catch(() => []);
  return names.filter((name) => name.startsWith(prefixOf(copy)));
}

export async function inspectCopy(copy: Copy): Promise<CopyReport> {
  const { page, files, archives, extra } = copy.manifest;
  const kept = await listKept(copy, cacheNameOf(copy));
  const isKept = ([path]: readonly [string, unknown]): boolean => kept.has(new URL(path, copy.home).href);
  return {
    hasPage: [page, ...files, ...archives.flatMap(({ parts }) => parts)].every(isKept),
    extra: extra.name,
    hasExtra: extra.files.every(isKept),
    needsExtra: extra.files.some(isKept) || (await wasExtraKept(copy)),
  };
}

/**
 * Saves all that an earlier version has, or throws, so that the earlier version stays in use. The next
 * installation resumes the download.
 */
export async function installCopy(copy: Copy): Promise<void> {
  const { manifest } = copy;
  const name = cacheNameOf(copy);
  try {
    const { needsExtra } = await inspectCopy(copy);
    const files = needsExtra ? [...manifest.extra.files, ...manifest.files] : manifest.files;
    await removeIncompleteVersions(copy);
    await downloadVersion(await caches.open(name), { ...manifest, files });
  } catch (error) {
    // A full disk needs the space for the visitor's own work.
    if (isDiskFull(error)) await caches.delete(name);
    throw error;
  }
  if (!(await inspectCopy(copy)).hasPage) throw new Error('The copy was deleted during its download.');
}

/** Fetches what is missing. The extra files come last, so that the page does not depend on them. */
export async function repairCopy(copy: Copy, wantsExtra: boolean): Promise<void> {
  const { hasPage, needsExtra } = await inspectCopy(copy);
  if (!hasPage) await addIfRoom(copy, (cache) => downloadVersion(cache, copy.manifest));
  if (wantsExtra || needsExtra)
    await addIfRoom(copy, (cache) => downloadFiles(cache, copy.manifest.extra.files));
}

/** On a full disk, it gives back the space that this download took. */
async function addIfRoom(copy: Copy, download: (cache: Cache) => Promise<void>): Promise<void> {
  const before = await listKept(copy, cacheNameOf(copy));
  const cache = await caches.open(cacheNameOf(copy));
  try {
    await download(cache);
  } catch (error) {
    if (isDiskFull(error))
      for (const request of await cache.keys()) if (!before.has(request.url)) await cache.delete(request);
    throw error;
  }
}

function isDiskFull(error: unknown): boolean {
  return error instanceof DOMException && error.name === 'QuotaExceededError';
}

/** The addresses in a cache. One that is gone or forbidden has none. */
async function listKept(copy: Copy, name: string): Promise<ReadonlySet<string>> {
  // Opening a cache would create it.
  if (!(await listVersions(copy)).includes(name)) return new Set();
  const requests = await caches
    .open(name)
    .then((cache) => cache.keys())
    .catch(() => []);
  return new Set(requests.map(({ url }) => url));
}

async function listOtherVersions(copy: Copy): Promise<readonly string[]> {
  return (await listVersions(copy)).filter((name) => name !== cacheNameOf(copy));
}

/** The names of the extra files have begun alike in every release. */
async function wasExtraKept(copy: Copy): Promise<boolean> {
  const start = new URL(`assets/${copy.manifest.extra.name}.`, copy.home).href;
  for (const name of await listOtherVersions(copy)) {
    const kept = await listKept(copy, name);
    if ([...kept].some((address) => address.startsWith(start))) return true;
  }
  return false;
}

async function removeIncompleteVersions(copy: Copy): Promise<void> {
  for (const cacheName of await listOtherVersions(copy))
    if (!(await caches.match(copy.home, { cacheName }))) await caches.delete(cacheName);
}
