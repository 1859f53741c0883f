/**
 * Saves the open session in the browser's database. All acts, undos and branches belong to one entry. Opening
 * a saved session again continues its entry. If another tab has the session open, this tab starts an entry of
 * its own as soon as the session changes.
 */

import { counted, inMs } from '../format/names.ts';
import { placeNow } from '../routes/view-state.ts';
import { tellOnce } from '../store/state/circumstances.ts';
import type { UiState, UiStore } from '../store/state/state.ts';
import type { Claim } from './claims.ts';
import type { Sessions, StorageTrouble } from './database.ts';
import { limits } from './limits.ts';
import { recordOf } from './record.ts';

const INSTEAD = 'save a file or copy the link to keep this one.';

export const TROUBLES: Readonly<Record<StorageTrouble, string>> = {
  full: `This browser has no room left to keep sessions: ${INSTEAD}`,
  blocked: `This browser keeps nothing for this page (a private window, or storage is blocked): ${INSTEAD}`,
  newer: 'A newer version of this page keeps the sessions of this browser: reload to see them.',
};

/** Concerns only this session; the next one is saved again. */
export function tooLargeText(title: string): string {
  return `“${title}” is now too large for this browser to keep: save it as a file.`;
}

export interface Autosave {
  readonly store: UiStore;
  readonly sessions: Sessions;
  /** Wall-clock time in ms. */
  readonly now: () => number;
  readonly newId: () => string;
  readonly claim: Claim;
}

interface Entry {
  readonly id: string;
  readonly run: string;
  /** The session file in this entry if another tab may have it open. Null if the entry is this tab's own. */
  readonly shared: string | null;
}

const savers = new WeakMap<UiStore, () => Promise<void>>();

/** Saves pending changes at once. One that waited would bring back a session that is deleted meanwhile. */
export async function savePending(store: UiStore): Promise<void> {
  await savers.get(store)?.();
}

/** Saves after changes in the store. */
export function startAutosave(options: Autosave): void {
  const { store, sessions } = options;
  let entry: Entry | null = null;
  let waiting: UiState | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let saving: Promise<void> = Promise.resolve();
  let gaveUp = false;

  const entryOf = async (state: UiState, file: string): Promise<Entry> => {
    const run = runOf(state.info);
    const last = entry === null || isAnother(state, entry.run) ? null : entry;
    if (last !== null && last.shared === null) return { ...last, run };
    // A changed session has no entry yet. Searching would take time that a closing page does not have.
    const found = last === null || last.shared === file ? await idOf(sessions, file) : null;
    const id = found ?? options.newId();
    const isOwn = (await options.claim(id)) || found === null;
    return { id, run, shared: isOwn ? null : file };
  };
  const save = async (state: UiState): Promise<void> => {
    if (gaveUp || state.info === null || !isWorthKeeping(state)) return;
    const file = JSON.stringify(state.info.session);
    entry = await entryOf(state, file);
    const about = { id: entry.id, words: wordsOf(state), savedAt: options.now() };
    const record = recordOf(state.info, placeNow(state), about);
    if (record === null) return tellOnce(store, tooLargeText(state.info.scenario.title));
    const kept = await sessions.put(record);
    if (!('trouble' in kept)) return;
    gaveUp = true;
    tellOnce(store, TROUBLES[kept.trouble]);
  };
  const saveWaiting = (): void => {
    clearTimeout(timer);
    const state = waiting;
    waiting = null;
    if (state !== null) saving = saving.then(() => save(state));
  };
  const changed = (state: UiState): void => {
    // Saves the last changes of the old session before another one opens.
    const last = waiting?.info ?? state.info;
    if (state.info !== last && isAnother(state, runOf(last))) saveWaiting();
    waiting = state;
    clearTimeout(timer);
    timer = setTimeout(saveWaiting, limits.restMs);
  };
  store.subscribe((state, before) => {
    if (state.info !== before.info || state.cursor !== before.cursor) changed(state);
  });
  // This module loads after the first session has opened.
  if (store.getState().info !== null) changed(store.getState());
  savers.set(store, () => {
    saveWaiting();
    return saving;
  });
}

/** True if a session has just been opened and is not that run. */
function isAnother(state: UiState, run: string): boolean {
  return isFresh(state) && runOf(state.info) !== run;
}

/** True once the visitor has acted, added a note, changed a parameter or moved from the start. */
function isWorthKeeping({ info, frame }: UiState): boolean {
  const { scenario, commands, notes } = contentOf(info);
  return commands.length + notes.length > 0 || typeof scenario !== 'string' || (frame?.at ?? 0) > 0;
}

/** Reads the session file from the engine. */
function contentOf(info: UiState['info']): {
  readonly scenario: unknown;
  readonly seed: unknown;
  readonly commands: readonly unknown[];
  readonly notes: readonly unknown[];
} {
  const { session } = (info?.session ?? {}) as { readonly session?: Readonly<Record<string, unknown>> };
  return {
    scenario: session?.scenario,
    seed: session?.seed,
    commands: Array.isArray(session?.commands) ? session.commands : [],
    notes: Array.isArray(session?.notes) ? session.notes : [],
  };
}

/** Identifies a run. Notes do not change it. */
function runOf(info: UiState['info']): string {
  const { scenario, seed, commands } = contentOf(info);
  return JSON.stringify([scenario, seed, commands]);
}

/** True for a session that was just opened: nothing to undo or redo, and no other branch. */
function isFresh({ info }: UiState): boolean {
  return info !== null && !info.canUndo && !info.canRedo && info.branches.length <= 1;
}

/** The id of the entry with exactly this session. */
async function idOf(sessions: Sessions, file: string): Promise<string | null> {
  const kept = await sessions.list();
  return 'value' in kept ? (kept.value.find((record) => record.file === file)?.id ?? null) : null;
}

function wordsOf({ info, frame }: UiState): string {
  const { commands, notes } = contentOf(info);
  return [
    `n = ${info?.replicas}`,
    commands.length === 0 ? 'nothing done' : counted(commands.length, 'intervention'),
    ...(notes.length === 0 ? [] : [counted(notes.length, 'note')]),
    `t = ${inMs(frame?.at ?? 0)}`,
  ].join(', ');
}
