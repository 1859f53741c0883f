/**
 * Keeps the address and the session in step. Opens what the address names, and updates the address whenever
 * the playhead rests. The code that reads and writes addresses loads after the first picture.
 */

import { useEffect } from 'react';
import { SANDBOX, screenOf } from '../../routes/screens.ts';
import { type Page, usePage } from '../../store/hooks/use-store.ts';
import { SENTENCES, tellOnce } from '../../store/state/circumstances.ts';
import { OPENING } from '../../store/state/first-screen.ts';
import type { UiState, UiStore } from '../../store/state/state.ts';

/** Delay after the last change, ms. Browsers refuse more than a few hundred changes in half a minute. */
const WRITE_AFTER_MS = 300;

/** The address that each store wrote last. Coming back to it opens nothing. */
const written = new WeakMap<UiStore, string>();

export function useAddress(): void {
  const page = usePage();
  useEffect(() => {
    const follow = () => {
      const { hash } = location;
      if (!isHere(hash) || hash === written.get(page.store)) return;
      open(page, hash).catch(() => tellOnce(page.store, SENTENCES.notLoaded));
    };
    follow();
    const stopWriting = writeAddress(page.store, (hash) => written.set(page.store, hash));
    window.addEventListener('hashchange', follow);
    return () => {
      stopWriting();
      window.removeEventListener('hashchange', follow);
    };
  }, [page]);
}

async function open(page: Page, hash: string): Promise<void> {
  if (hash !== SANDBOX) await (await import('./open-address.ts')).openAddress(page, hash);
  else if (page.store.getState().info === null) await page.store.getState().actions.open(OPENING);
}

function isHere(hash: string): boolean {
  return screenOf(hash) === 'sandbox';
}

/** Writes the address after changes in the store. Returns a function that stops it. */
function writeAddress(store: UiStore, onWrite: (hash: string) => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const write = async () => {
    const state = store.getState();
    const hash = await import('../../routes/view-state.ts')
      .then(({ hashNow }) => hashNow(state))
      .catch(() => undefined);
    // The code that writes links has not loaded yet. The next change tries again.
    if (hash === undefined) return;
    // Encoding takes a moment. A newer change writes its own address, and so does another screen, of which
    // the address tells before the store does.
    if (store.getState().info !== state.info || !isHere(location.hash)) return;
    // If the session is too large for a link, the address is emptied; the old one would open another session
    // after a reload.
    if (hash === null) tellOnce(store, SENTENCES.tooLarge);
    onWrite(hash ?? SANDBOX);
    try {
      history.replaceState(null, '', hash ?? SANDBOX);
    } catch {
      // The browser refuses frequent changes, or changes inside a frame. The next change tries again.
    }
  };
  const stop = store.subscribe((state, before) => {
    const rests = state.mode !== 'playing' && state.mode !== 'moving';
    if (state.info === null || !rests || state.busy || !isElsewhere(state, before)) return;
    clearTimeout(timer);
    timer = setTimeout(() => void write(), WRITE_AFTER_MS);
  });
  return () => {
    clearTimeout(timer);
    stop();
  };
}

const KEPT = [
  'info',
  'cursor',
  'mode',
  'selection',
  'panels',
  'tab',
  'pinnedSlot',
  'swapped',
  'drawer',
] as const;

function isElsewhere(state: UiState, before: UiState): boolean {
  const { branch, viewer } = state.beside ?? {};
  if (branch !== before.beside?.branch || viewer !== before.beside?.viewer) return true;
  return KEPT.some((key) => state[key] !== before[key]);
}
