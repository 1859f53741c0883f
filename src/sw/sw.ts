/**
 * The service worker: it lets the page open offline after one visit. It uses a version only when it is
 * complete, and checks every file against its digest from the build. An open page keeps using the files of
 * its own version, whose names contain their digests. The next visit gets the newest version.
 */
import { type Copy, cacheNameOf, inspectCopy, installCopy, listVersions, repairCopy } from './copy.ts';
import { type CacheManifest, cachesToKeep } from './versions.ts';

/** The build fills this in (scripts/offline.mjs). */
declare const OFFLINE_MANIFEST: CacheManifest;
declare const self: ServiceWorkerGlobalScope;

const home = new URL('./', self.location.href);
const copy: Copy = { manifest: OFFLINE_MANIFEST, home };
const name = cacheNameOf(copy);
/** The visitor has asked to see where the address leads. */
let skipsCopyOnce = false;

self.addEventListener('install', (event) => {
  event.waitUntil(installCopy(copy).then(() => self.skipWaiting()));
});

self.addEventListener('activate', (event) => {
  event.waitUntil(removeOldVersions().then(() => self.clients.claim()));
});

self.addEventListener('message', (event) => {
  event.waitUntil(reply(event.data, event.ports[0]));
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
    event.respondWith(openPage(request));
  } else event.respondWith(cachedOrFetched(request));
});

/** The page asks in src/app/shell/offline/ask-worker.ts. Pages of 0.6.0 and earlier send no port. */
async function reply(request: unknown, port: MessagePort | undefined): Promise<void> {
  const wantsExtra = request === 'keep the extra files';
  if (wantsExtra || request === 'repair the copy') {
    // Several tabs may ask at once. The report shows whether the repair has failed.
    await navigator.locks.request(name, () => repairCopy(copy, wantsExtra)).catch(() => undefined);
    // A tab that was reloaded with Shift has no worker, and so could not use the copy.
    await self.clients.claim().catch(() => undefined);
  }
  if (request === 'skip the copy once') skipsCopyOnce = true;
  const hasMoved = request === 'check the host' && (await checkHost()) === 'moved';
  port?.postMessage({ ...(await inspectCopy(copy)), hasMoved });
}

async function openPage(request: Request): Promise<Response> {
  const prefersHost = skipsCopyOnce;
  skipsCopyOnce = false;
  const ofHost = prefersHost ? await fetch(request).catch(() => null) : null;
  return ofHost ?? (await kept(home.href, [name])) ?? fetch(request);
}

function isPage({ pathname }: URL): boolean {
  return pathname === home.pathname || pathname === `${home.pathname}index.html`;
}

/** Keeps a few earlier versions for pages that are still open. */
async function removeOldVersions(): Promise<void> {
  const ours = await listVersions(copy);
  const keptVersions = cachesToKeep(ours, name);
  await Promise.all(ours.filter((key) => !keptVersions.includes(key)).map((key) => caches.delete(key)));
}

/** A file from any cached version, or else from the network. */
async function cachedOrFetched(request: Request): Promise<Response> {
  const ours = await listVersions(copy);
  return (await kept(request.url, [name, ...ours])) ?? fetch(request);
}

async function kept(address: string, names: readonly string[]): Promise<Response | null> {
  for (const cacheName of names) {
    const found = await caches.match(address, { cacheName }).catch(() => undefined);
    if (found !== undefined) return direct(found);
  }
  return null;
}

/** Browsers refuse a redirected response for a page or a frame, and some hosts redirect `NAME.html`. */
function direct(file: Response): Response {
  return file.redirected ? new Response(file.body, file) : file;
}

/**
 * Asks the host for this script. A redirect or a web page in its place ends all updates. A network's login
 * page looks the same, so only the host's own "not found" counts as gone.
 */
async function checkHost(): Promise<'gone' | 'moved' | 'no change'> {
  const request = { method: 'HEAD', cache: 'no-store', redirect: 'manual' } as const;
  const answer = await fetch(self.location.href, request).catch(() => null);
  if (answer === null) return 'no change';
  if (answer.status === 404 || answer.status === 410) return 'gone';
  const isWebPage = answer.ok && answer.headers.get('Content-Type')?.startsWith('text/html');
  return answer.type === 'opaqueredirect' || isWebPage ? 'moved' : 'no change';
}

/** Unregisters the worker when the page is gone: another site may now use its address. */
async function unregisterIfGone(): Promise<void> {
  if ((await checkHost()) !== 'gone') return;
  await self.registration.unregister();
  const ours = await listVersions(copy);
  await Promise.all(ours.map((key) => caches.delete(key)));
}
