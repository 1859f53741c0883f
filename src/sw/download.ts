/** Downloads a version into its cache. It skips what is already there, so it resumes after a failure. */
import type { Archive, BuiltFile, CacheManifest } from './versions.ts';

/** A page holds the lock of this name while it works (src/session/threads/postpone-copy.ts). */
const WORKING = 'quorumscope playing';
/** Browsers give an installation five minutes. */
const MAX_WAIT_MS = 120_000;
const REQUESTS_AT_ONCE = 6;
const RETRY_DELAYS_MS = [200, 1000, 3000];

/** The page itself comes last, so a cache without it holds an unfinished download. */
export async function downloadVersion(cache: Cache, { page, files, archives }: CacheManifest): Promise<void> {
  const signal = AbortSignal.timeout(MAX_WAIT_MS);
  const queue = [
    ...archives.map((archive) => () => keepArchive(cache, archive, signal)),
    ...files.map((file) => () => keepFile(cache, file)),
  ];
  const work = async (): Promise<void> => {
    for (let keep = queue.shift(); keep !== undefined; keep = queue.shift()) {
      await giveWay(signal);
      await keep();
    }
  };
  // After a failure the others finish their files, so that nothing is written once the caller has cleaned up.
  const workers = Array.from({ length: REQUESTS_AT_ONCE }, work);
  await Promise.all(workers).finally(() => {
    queue.length = 0;
    return Promise.allSettled(workers);
  });
  await keepFile(cache, page);
}

export async function downloadFiles(cache: Cache, files: readonly BuiltFile[]): Promise<void> {
  for (const file of files) await keepFile(cache, file);
}

/** Saving takes the processor from whatever the visitor waits for. After the signal, it no longer waits. */
async function giveWay(signal: AbortSignal): Promise<void> {
  await navigator.locks.request(WORKING, { signal }, () => {}).catch(() => undefined);
}

async function keepFile(cache: Cache, file: BuiltFile): Promise<void> {
  const [path] = file;
  if (await cache.match(path)) return;
  const ofEarlierVersion = isImmutable(path) ? await caches.match(path) : undefined;
  await cache.put(path, ofEarlierVersion ?? (await fetchWithRetries(file)));
}

async function keepArchive(cache: Cache, { file, type, parts }: Archive, signal: AbortSignal): Promise<void> {
  if (await hasAll(cache, parts)) return;
  const response = await fetchWithRetries(file);
  const unpacked = response.body?.pipeThrough(new DecompressionStream('gzip'));
  const content = await new Response(unpacked).arrayBuffer();
  // The parts inherit the host's other headers, because a worker takes its security policy from them.
  const headers = new Headers(response.headers);
  headers.set('Content-Type', type);
  headers.delete('Content-Length');
  headers.delete('Content-Encoding');
  let offset = 0;
  for (const [path, bytes] of parts) {
    await giveWay(signal);
    await cache.put(path, new Response(content.slice(offset, offset + bytes), { headers }));
    offset += bytes;
  }
}

async function hasAll(cache: Cache, parts: Archive['parts']): Promise<boolean> {
  for (const [path] of parts) if (!(await cache.match(path))) return false;
  return true;
}

/** A host's error page has another digest, so it fails like a lost connection. */
async function fetchWithRetries([path, integrity]: BuiltFile): Promise<Response> {
  let cache: RequestCache = isImmutable(path) ? 'default' : 'no-cache';
  for (const delay of RETRY_DELAYS_MS) {
    const response = await fetch(path, { integrity, cache }).catch(() => null);
    if (response !== null) return response;
    // The browser's own cache may hold the wrong answer.
    cache = 'reload';
    await new Promise((resolve) => setTimeout(resolve, delay));
  }
  return fetch(path, { integrity, cache });
}

/** Files under assets have their digest in their name. */
function isImmutable(path: string): boolean {
  return path.startsWith('./assets/');
}
