/**
 * Keeps the address and the session in step. Opens what the address names, and updates the address whenever
 * the playhead rests. Another session or a restart gets an entry of its own in the browser's history, so that
 * Back returns to the run before. An address with a mistake keeps its text, and its entry.
 */

import { writeAddress } from '../../routes/history.ts';
import { markUnread } from '../../routes/mistake.ts';
import { isBareSandbox, SANDBOX, screenForHash } from '../../routes/screens.ts';
import type { PageServices } from '../../store/hooks/use-store.ts';
import { selectOutcomeKey } from '../../store/playback/run-end.ts';
import { notifyOnce, SENTENCES } from '../../store/state/browser-notices.ts';
import { OPENING } from '../../store/state/opening.ts';
import type { UiState, UiStore } from '../../store/state/state.ts';
import { selectCursor } from '../../store/state/state.ts';
import { onRetry, reportLoadFailure } from '../../widgets/load-failure.ts';

/** Delay after the last move, ms. Browsers refuse more than a few hundred changes in half a minute. */
const WRITE_AFTER_MS = 300;

/** The address of each store's open session. Coming back to it opens nothing. */
const written = new WeakMap<UiStore, string>();

/** The entry of the browser's history that was last followed or written. */
interface Entry {
  hash: string;
  /** If the address has a mistake: the address of what is shown in its place. Otherwise null. */
  instead: Promise<string | undefined> | null;
  /** True once the visitor has left it. A late write must not reach another entry with the same address. */
  isLeft: boolean;
}

/** Returns a function that stops it. */
export function syncWithUrl(page: PageServices): () => void {
  const { store } = page;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The number of addresses that are being opened. Meanwhile the store still holds the session before. */
  let opening = 0;
  /** Addresses are opened and written one after the other, so that the last one stays. */
  let queue = Promise.resolve();
  let entry = createEntry();
  const writeNow = (state = store.getState(), isNew = false): void => {
    clearTimeout(timer);
    const wanted = entry;
    queue = queue.then(() => write(store, state, wanted, isNew)).then(() => onRetry(writeNow));
  };
  const follow = async (): Promise<void> => {
    const followed = createEntry();
    entry.isLeft = true;
    entry = followed;
    if (!isHere()) return;
    clearTimeout(timer);
    opening += 1;
    queue = queue.then(() => open(page, followed)).catch(reportLoadFailure);
    await queue;
    onRetry(follow);
    opening -= 1;
    if (opening === 0) writeNow();
  };
  const stop = store.subscribe((state, before) => {
    if (state.info === null || opening > 0) return;
    const rests = state.mode !== 'playing' && state.mode !== 'moving' && !state.busy;
    if (before.info !== null && state.info.generation !== before.info.generation) {
      writeNow(before);
      writeNow(state, true);
    } else if (isEdited(state, before)) writeNow();
    else if (rests && isElsewhere(state, before)) {
      clearTimeout(timer);
      timer = setTimeout(() => writeNow(), WRITE_AFTER_MS);
    }
  });
  // The change that led to the sandbox is reported after the screen has begun to open it.
  const followChange = (): void => {
    if (opening === 0 || location.hash !== entry.hash) void follow();
  };
  void follow();
  window.addEventListener('hashchange', followChange);
  return () => {
    entry.isLeft = true;
    clearTimeout(timer);
    stop();
    // The next screen must not wait for a long run that nobody will see.
    store.getState().actions.stopSearch();
    window.removeEventListener('hashchange', followChange);
  };
}

function createEntry(): Entry {
  return { hash: location.hash, instead: null, isLeft: false };
}

async function open(page: PageServices, entry: Entry): Promise<void> {
  const { store } = page;
  const { info, actions } = store.getState();
  if (isBareSandbox(entry.hash)) return void (info === null && (await actions.open(OPENING)));
  if (entry.hash === written.get(store)) return;
  // Until the address has opened whole, it must not be replaced.
  entry.instead = sessionAddress(store.getState());
  await (await import('./open-address.ts')).openAddress(page, entry.hash);
  if (store.getState().info?.generation !== info?.generation) written.delete(store);
  const isUnread = store.getState().notices.address !== undefined;
  entry.instead = isUnread ? sessionAddress(store.getState()) : null;
  // The visitor may have gone on to another address, with a mistake of its own.
  if (isUnread && location.hash === entry.hash) markUnread(entry.hash);
}

function isHere(): boolean {
  return screenForHash(location.hash) === 'sandbox';
}

/**
 * `SANDBOX` for a session that is too large for a link: the old address would open another one after a
 * reload. Undefined without a session, or if the code that writes links could not be loaded.
 */
async function sessionAddress(state: UiState): Promise<string | undefined> {
  if (state.info === null) return undefined;
  return import('../../routes/view-state.ts')
    .then(async ({ hashNow }) => (await hashNow(state)) ?? SANDBOX)
    .catch(() => undefined);
}

/** @param isNew true for a new entry of the history after this one */
async function write(store: UiStore, state: UiState, entry: Entry, isNew: boolean): Promise<void> {
  const hash = await sessionAddress(state);
  if (hash === undefined || hash === (await entry.instead)) return;
  // The visitor has gone on to another address. The browser tells of that only a moment later.
  if (entry.isLeft || location.hash !== entry.hash || !isHere()) return;
  if (hash === SANDBOX) notifyOnce(store, SENTENCES.tooLarge);
  const pushes = entry.instead !== null || (isNew && hash !== entry.hash);
  // If the browser refuses, the next change tries again.
  if (!writeAddress(hash, pushes ? 'pushState' : 'replaceState')) return;
  written.set(store, hash);
  Object.assign(entry, { hash: location.hash, instead: null });
}

/** Edits are written at once, so that a reload has them. An answer or a changed fault may replace an act. */
function isEdited(state: UiState, before: UiState): boolean {
  return editsKey(state) !== editsKey(before) || selectOutcomeKey(state) !== selectOutcomeKey(before);
}

/** Changes with a further act, another branch or new names. */
function editsKey({ info, frame }: UiState): string {
  const { id, acts } = info?.branches.find(({ current }) => current) ?? {};
  const names = JSON.stringify({ ...frame?.names, clients: undefined });
  return [id, acts?.length, info?.undoes, info?.branches.length, names].join();
}

const KEPT = [
  'info',
  'mode',
  'selection',
  'panels',
  'side',
  'pinnedSlot',
  'swapped',
  'showsEnd',
  'cover',
  'question',
  'enlarged',
  'reasonChoice',
  'choosing',
  'stopped',
] as const;

function isElsewhere(state: UiState, before: UiState): boolean {
  const { branch, viewer } = state.beside ?? {};
  if (state.beside?.without?.fault.id !== before.beside?.without?.fault.id) return true;
  if (branch !== before.beside?.branch || viewer !== before.beside?.viewer) return true;
  if (state.frame?.followed !== before.frame?.followed) return true;
  return selectCursor(state) !== selectCursor(before) || KEPT.some((key) => state[key] !== before[key]);
}
