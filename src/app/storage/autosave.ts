/**
 * Saves the open session in the browser's database. All acts, undos and branches belong to one entry, and a
 * restart begins another one. Opening a saved session again continues its entry. If another tab has the
 * session open, this tab starts an entry of its own as soon as the session changes. A branch for which the
 * session has no more room gets an entry too.
 */

import type { SessionFile } from '../../core/scenario/types.ts';
import type { RemovedBranch, RunInfo } from '../../session/open/run-info.ts';
import { formatCount, inMs } from '../format/names.ts';
import { saveSession } from '../parts/save-session.ts';
import { NOWHERE } from '../routes/place.ts';
import { toSessionFile } from '../routes/session-link.ts';
import { placeNow } from '../routes/view-state.ts';
import { notifyOnce } from '../store/state/browser-notices.ts';
import { selectCursor, type UiState, type UiStore } from '../store/state/state.ts';
import type { Sessions, StorageFailure } from './database.ts';
import { limits } from './limits.ts';
import { BLOCKED, fullText } from './local.ts';
import { createRecord, type SessionRecord } from './record.ts';

const INSTEAD = 'save a file or copy the link to keep this one.';

export const TROUBLES: Readonly<Record<StorageFailure, string>> = {
  full: `${fullText('sessions')}: delete some of the recent ones, or ${INSTEAD}`,
  limit: `Recent sessions is full, with ${limits.changed} runs that you changed: delete some, or ${INSTEAD}`,
  blocked: `${BLOCKED}: ${INSTEAD}`,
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
  readonly claim: LockSession;
}

interface Entry {
  readonly id: string;
  /** The session file in this entry if another tab may have it open. Null if the entry is this tab's own. */
  readonly shared: string | null;
  /** The kind that the entry had when this tab found it. Absent if an earlier release wrote it. */
  readonly kind: SessionRecord['kind'];
}

/** A session from its opening until another one takes its place. */
interface TrackedSession {
  readonly generation: number;
  /** The session file as it was opened. An entry with this file is continued. */
  readonly opened: string;
  entry: Entry | null;
}

const savers = new WeakMap<UiStore, () => Promise<void>>();

/** Saves pending changes at once. One that waited would bring back a session that is deleted meanwhile. */
export async function savePending(store: UiStore): Promise<void> {
  await savers.get(store)?.();
}

/** Saves an act at once, and a move of the playhead after a moment. */
export function startAutosave(options: Autosave): void {
  const { store } = options;
  let tracked: TrackedSession | null = null;
  let waiting: (() => Promise<void>) | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let saving: Promise<void> = Promise.resolve();
  let lastRemoved: number | undefined;
  const saveWaiting = (): Promise<void> => {
    clearTimeout(timer);
    if (waiting !== null) saving = saving.then(waiting);
    waiting = null;
    return saving;
  };
  const onChange = (state: UiState): void => {
    const { info } = state;
    if (info === null) return;
    if (info.generation !== tracked?.generation) {
      // The last changes of the old session go to its own entry.
      void saveWaiting();
      tracked = { generation: info.generation, opened: JSON.stringify(toSessionFile(info)), entry: null };
    }
    const { removedBranch } = info;
    if (removedBranch !== undefined && removedBranch.number !== lastRemoved) {
      lastRemoved = removedBranch.number;
      saving = saving.then(() => saveBranch(options, removedBranch));
    }
    const session = tracked;
    if (waiting === null) timer = setTimeout(saveWaiting, limits.restMs);
    waiting = () => save(options, session, state);
  };
  store.subscribe((state, before) => {
    const isSame = isSameSession(state.info, before.info);
    if (!isSame || selectCursor(state) !== selectCursor(before)) onChange(state);
    if (!isSame) void saveWaiting();
  });
  // This module loads after the first session has opened.
  onChange(store.getState());
  savers.set(store, saveWaiting);
}

function isSameSession(a: RunInfo | null, b: RunInfo | null): boolean {
  if (a === b) return true;
  if (a?.generation !== b?.generation || a?.removedBranch?.number !== b?.removedBranch?.number) return false;
  return JSON.stringify(sessionContent(a)) === JSON.stringify(sessionContent(b));
}

async function save(options: Autosave, session: TrackedSession, state: UiState): Promise<void> {
  const { store, sessions } = options;
  const { info, frame } = state;
  if (info === null || !(isMade(info) || (frame?.at ?? 0) > 0)) return;
  const file = toSessionFile(info);
  const entry = await resolveEntry(options, session, JSON.stringify(file));
  session.entry = entry;
  // The entry of an earlier release stays as it is.
  if (entry.kind === undefined) return;
  const record = createRecord(file, placeNow(state), {
    id: entry.id,
    kind: info.isAsOpened ? entry.kind : 'changed',
    title: info.scenario.title,
    words: `n = ${info.replicas}, ${summariseSession(file)}, t = ${inMs(frame?.at ?? 0)}`,
    savedAt: options.now(),
  });
  if (record === null) return notifyOnce(store, tooLargeText(info.scenario.title));
  const kept = await sessions.put(record);
  if ('trouble' in kept) notifyOnce(store, TROUBLES[kept.trouble]);
}

/** If the browser does not keep the branch, it is downloaded, because nothing else holds it any more. */
async function saveBranch(options: Autosave, branch: RemovedBranch): Promise<void> {
  const { id, file, seen, scenario } = branch;
  const place = { ...NOWHERE, at: seen };
  const record = createRecord(file, place, {
    id: options.newId(),
    kind: 'changed',
    title: scenario.title,
    words: `branch ${id}, ${summariseSession(file)}`,
    savedAt: options.now(),
  });
  const isKept = record !== null && 'value' in (await options.sessions.put(record));
  if (!isKept) saveSession(branch, seen, file);
  const text = isKept
    ? `Branch ${id} has moved to Recent sessions to make room.`
    : `Branch ${id} was downloaded, because Recent sessions could not keep it.`;
  const { notify } = options.store.getState().actions;
  // The bar has room for one notice, and this one matters more than the hint about the act.
  notify('act', null);
  notify('files', { tone: 'info', text });
}

async function resolveEntry(
  options: Autosave,
  { opened, entry }: TrackedSession,
  file: string,
): Promise<Entry> {
  if (entry?.shared === null) return entry;
  const found =
    entry === null || entry.shared === file ? await findRecord(options.sessions, opened) : undefined;
  if (found !== undefined) {
    const { id, kind } = found;
    if (kind !== undefined && (await options.claim(id))) return { id, kind, shared: null };
    if (file === opened) return { id, kind, shared: file };
  }
  const id = options.newId();
  await options.claim(id);
  return { id, kind: 'watched', shared: null };
}

/** True if the session holds more than a scenario of the catalogue. */
function isMade(info: RunInfo): boolean {
  const { scenario, commands = [], notes = [], branches = [] } = sessionContent(info);
  return commands.length + notes.length + branches.length > 0 || typeof scenario !== 'string';
}

function sessionContent(info: RunInfo | null): Partial<SessionFile['session']> {
  return info === null ? {} : toSessionFile(info).session;
}

/** The entry with exactly this session. */
async function findRecord(sessions: Sessions, file: string): Promise<SessionRecord | undefined> {
  const kept = await sessions.list();
  return 'value' in kept ? kept.value.find((record) => record.file === file) : undefined;
}

/** "2 interventions, 3 branches" */
function summariseSession({ session }: SessionFile): string {
  const { commands = [], notes = [], branches = [] } = session;
  return [
    commands.length + branches.length === 0 ? 'nothing done' : formatCount(commands.length, 'intervention'),
    ...(branches.length === 0 ? [] : [formatCount(branches.length, 'branch', 'branches')]),
    ...(notes.length === 0 ? [] : [formatCount(notes.length, 'note')]),
  ].join(', ');
}

/** Takes a saved session for this tab until the page closes. Returns false if another tab has it. */
type LockSession = (id: string) => Promise<boolean>;

/**
 * Marks saved sessions as open in this tab, so that no other tab overwrites them. Browsers offer locks on
 * secure pages only. Without them, a session may always be open elsewhere.
 */
export function createClaims(locks: Pick<LockManager, 'request'> | undefined): LockSession {
  const own = new Set<string>();
  return (id) =>
    new Promise((resolve) => {
      if (locks === undefined || own.has(id)) return resolve(own.has(id));
      const held = locks.request(`quorumscope.session.${id}`, { ifAvailable: true }, (lock) => {
        if (lock !== null) own.add(id);
        resolve(lock !== null);
        // The browser releases the lock when the page closes.
        return lock === null ? undefined : new Promise(() => {});
      });
      held.catch(() => resolve(false));
    });
}
