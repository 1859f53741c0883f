/** Opens a link that an offline copy of an early release has lost. */
import { OPENING } from '../../store/state/opening.ts';

/**
 * Up to edition 3, the page replaced a link that it could not read by the address of its first scenario. The
 * service worker has noted the link (src/sw/sw.ts). The reload that brings this version opens it.
 */
export async function recoverLink(hash: string): Promise<void> {
  const name = `quorumscope links ${new URL('./', location.href).pathname}`;
  const noted = await caches.match('./', { cacheName: name });
  if (noted === undefined) return;
  await caches.delete(name);
  const [link]: readonly string[] = await noted.json();
  // The types know only the general kind of entry.
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const wasReplaced = link !== undefined && isOldOpening(hash) && !isOldOpening(link);
  if (wasReplaced && visit?.type === 'reload') location.hash = link;
}

function isOldOpening(hash: string): boolean {
  const [path = '', query] = hash.split('?');
  return path.endsWith(`/${OPENING.id}`) && Number(new URLSearchParams(query).get('edition')) <= 3;
}
