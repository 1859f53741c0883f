/**
 * The service worker: it lets the page open offline after one visit. It uses a version only when it is
 * complete, and checks every file against its digest from the build. An open page keeps using the files of
 * its own version, whose names contain their digests. The next visit gets the newest version.
 */
import { downloadVersion, keepFile } from './download.ts';
import { type CacheManifest, cachesToKeep } from './versions.ts';

/** The build fills this in (scripts/offline.mjs). */
declare const OFFLINE_MANIFEST: CacheManifest;
declare const self: ServiceWorkerGlobalScope;

const manifest = OFFLINE_MANIFEST;
const home = new URL('./', self.location.href);
/** The prefix contains the folder, because one origin can host several copies of the page. */
const prefix = `quorumscope ${home.pathname} `;
const name = `${prefix}${manifest.version}`;

self.addEventListener('install', (event) => {
  event.waitUntil(
    Promise.all([keepAll(), noteLinks().catch(() => undefined)]).then(() => self.skipWaiting()),
  );
});

self.addEventListener('activate', (event) => {
  event.waitUntil(removeOldVersions().then(() => self.clients.claim()));
});

self.addEventListener('message', (event) => {
  if (event.data === 'keep the workshop') event.waitUntil(keepWorkshop());
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const url = new URL(request.url);
  const isOurs = url.origin === home.origin && url.pathname.startsWith(home.pathname);
  if (request.method !== 'GET' || !isOurs) return;
  // A link may open a file of the page, such as the manual of lesson files.
  if (request.mode === 'navigate' && !url.pathname.startsWith(`${home.pathname}assets/`)) {
    if (!isPage(url)) return;
    event.waitUntil(unregisterIfGone());
    event.respondWith(kept(home.href, [name]).then((page) => (page ? direct(page) : fetch(request))));
  } else event.respondWith(cachedOrFetched(request));
});

/** If it fails, the next installation resumes it. */
async function keepAll(): Promise<void> {
  try {
    await removeIncompleteVersions();
    await downloadVersion(await caches.open(name), manifest);
  } catch (error) {
    // A full disk needs the space for the visitor's own work.
    if (error instanceof DOMException && error.name === 'QuotaExceededError') await caches.delete(name);
    throw error;
  }
}

async function removeIncompleteVersions(): Promise<void> {
  for (const other of await listVersions())
    if (other !== name && !(await caches.match(home, { cacheName: other }))) await caches.delete(other);
}

async function keepWorkshop(): Promise<void> {
  const cache = await caches.open(name);
  for (const file of manifest.workshop) await keepFile(cache, file);
}

/** The names of this page's caches, the oldest first. */
async function listVersions(): Promise<readonly string[]> {
  const names = await caches.keys().catch(() => []);
  return names.filter((key) => key.startsWith(prefix));
}

/**
 * Notes the links with which older versions of the page were opened, for src/app/shell/offline. A client's
 * `url` is its creation URL (Service Workers, section 4.2), so it has a link that the page has since
 * replaced.
 */
async function noteLinks(): Promise<void> {
  if (self.registration.active === null) return;
  const links = (await self.clients.matchAll({ includeUncontrolled: true }))
    .map(({ url }) => new URL(url))
    .filter((url) => isPage(url) && url.hash.length > '#/'.length)
    .map(({ hash }) => hash);
  const cache = await caches.open(`quorumscope links ${home.pathname}`);
  await cache.put(home, new Response(JSON.stringify(links)));
}

function isPage({ pathname }: URL): boolean {
  return pathname === home.pathname || pathname === `${home.pathname}index.html`;
}

/** Keeps a few earlier versions for pages that are still open. */
async function removeOldVersions(): Promise<void> {
  const ours = await listVersions();
  const keptVersions = cachesToKeep(ours, name);
  await Promise.all(ours.filter((key) => !keptVersions.includes(key)).map((key) => caches.delete(key)));
}

/** A file from any cached version, or else from the network. */
async function cachedOrFetched(request: Request): Promise<Response> {
  const ours = await listVersions();
  return (await kept(request.url, [name, ...ours])) ?? fetch(request);
}

async function kept(address: string, names: readonly string[]): Promise<Response | null> {
  for (const cacheName of names) {
    const found = await caches.match(address, { cacheName }).catch(() => undefined);
    if (found !== undefined) return found;
  }
  return null;
}

/** Without the mark of a redirect: browsers refuse a redirected response for a navigation. */
function direct(page: Response): Response {
  return page.redirected ? new Response(page.body, page) : page;
}

/** Unregisters the worker when the page is gone: another site may now use its address. */
async function unregisterIfGone(): Promise<void> {
  const answer = await fetch(self.location.href, { method: 'HEAD', cache: 'no-store' }).catch(() => null);
  if (answer === null || (answer.status !== 404 && answer.status !== 410)) return;
  await self.registration.unregister();
  const ours = await listVersions();
  await Promise.all(ours.map((key) => caches.delete(key)));
}
