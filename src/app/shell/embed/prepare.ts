/** What must happen before the page's first part reads the address or the storage. */

import { repairHash } from '../../../core/scenario/links/repair.ts';
import { isEmbedded, withWordMoved } from '../../routes/embed.ts';
import { isMailed } from '../../routes/features.ts';

/** Returns true if the address asks for an embed. */
export function prepareEmbed(): boolean {
  tidyAddress();
  const wasEmbedded = isEmbedded();
  // Somebody may add the word in the address bar, or go back from there.
  addEventListener('popstate', () => {
    tidyAddress();
    if (isEmbedded() !== wasEmbedded) location.reload();
  });
  if (wasEmbedded) refuseStorage();
  return wasEmbedded;
}

/** Undoes what a mail did to the address, and moves the word `embed`. */
function tidyAddress(): void {
  const repaired = new URL(location.href.replace(/#.*/, (hash) => repairHash(hash, isMailed))).href;
  const moved = withWordMoved(repaired) ?? repaired;
  if (moved === location.href) return;
  try {
    history.replaceState(null, '', moved);
  } catch {
    // Some browsers let a sandboxed frame change only its hash.
    location.replace(moved);
  }
}

/**
 * An embed neither reads nor changes what the visitor has stored. Its storage fails as in a sandboxed frame,
 * so every part keeps its data for this visit only.
 */
function refuseStorage(): void {
  const get = (): never => {
    throw new DOMException('An embed has no storage.', 'SecurityError');
  };
  for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get });
}
