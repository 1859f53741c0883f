/**
 * The learner's code for each stage. Every edit is saved at once, and other tabs follow it. Typed code is
 * kept as an earlier draft when it is attacked, replaced, or loses a large part in one edit.
 */
import * as v from 'valibot';
import { create } from 'zustand';
import { saveLocal } from '../../../app/storage/local.ts';
import { readJson, tryRead } from '../../../app/store/state/web-storage.ts';
import { customId, isCustomId } from '../../course/path/model/custom-file.ts';
import {
  isLargeDeletion,
  MAX_EARLIER_DRAFTS,
  type StageDraft,
  stageDraftSchema,
} from '../../course/path/model/progress.ts';

const PREFIX = 'quorumscope.workshop.';
const EMPTY: StageDraft = { code: '', isTyped: false, passed: null, earlier: [] };

type StageName = NonNullable<StageDraft['stage']>;
type Drafts = Readonly<Record<string, StageDraft>>;

/** By the key of the stage. What the browser refuses to keep stays here for this visit. */
export const useDrafts = create<Drafts>(() => readStored(tryRead(() => Object.keys(localStorage)) ?? []));

globalThis.addEventListener?.('storage', ({ key }) => useDrafts.setState(readStored([key ?? ''])));

export function typeCode(key: string, code: string): void {
  if (isLargeDeletion(useDrafts.getState()[key]?.code ?? '', code)) keepVersion(key);
  save(key, { code, isTyped: true });
}

/** Puts other code into the editor: a file, a solution, or an earlier draft. */
export function replaceCode(key: string, text: string): void {
  const code = text.replace(/\r\n?/g, '\n');
  const isTyped = (draft: StageDraft): boolean =>
    draft.earlier.includes(code) || (draft.isTyped && draft.code === code);
  const change = { code, isTyped: Object.values(useDrafts.getState()).some(isTyped) };
  keepVersion(key);
  save(key, change);
}

/** Keeps typed code as the newest earlier draft. A list that an import has made longer keeps its length. */
export function keepVersion(key: string): void {
  const { code, isTyped, earlier } = useDrafts.getState()[key] ?? EMPTY;
  const max = Math.max(MAX_EARLIER_DRAFTS, earlier.length);
  if (isTyped) save(key, { earlier: [...new Set([code, ...earlier])].slice(0, max) });
}

export function deleteVersion(key: string, code: string): void {
  const { earlier } = useDrafts.getState()[key] ?? EMPTY;
  save(key, { earlier: earlier.filter((text) => text !== code) });
}

/** Notes a teacher's stage in its draft. A pass of another version of the stage ends. */
export function recordStage(key: string, { id, title, text }: StageName & { readonly text: string }): void {
  const [draft, version] = [useDrafts.getState()[key], customId(text)];
  if (draft?.version === version) return;
  if (draft?.version && draft.passed) endPass(key, draft.passed);
  save(key, { stage: { id, title }, version });
}

/**
 * Finds the drafts that may belong to this stage from before its teacher corrected the id or the title. They
 * are only offered, because two different stages can share an id. Drafts that name no stage come last.
 */
export function findRelatedDrafts(drafts: Drafts, key: string, { id, title }: StageName): StageDraft[] {
  const others = Object.entries(drafts).flatMap(([other, draft]) =>
    isCustomId(key) && isCustomId(other) && other !== key ? draft : [],
  );
  return [
    ...others.filter(({ stage }) => stage?.id === id || stage?.title === title),
    ...others.filter(({ stage }) => stage === undefined),
  ];
}

/** Continues another draft here, with its earlier versions. Its pass stays with the other stage. */
export function continueDraft(key: string, other: StageDraft): void {
  replaceCode(key, other.code);
  mergeDrafts({ [key]: { ...EMPTY, code: other.passed ?? other.code, earlier: other.earlier } });
}

/** The editor may hold newer code by the time that the search ends. */
export function recordPass(key: string, passed: string): void {
  save(key, { code: useDrafts.getState()[key]?.code ?? passed, passed });
}

/** Ends the pass of this code, if it has one. Code that has left the editor becomes an earlier draft. */
export function endPass(key: string, failed: string): void {
  const { passed, code, earlier } = useDrafts.getState()[key] ?? EMPTY;
  if (passed === failed)
    save(key, { passed: null, earlier: code === passed ? earlier : [...new Set([passed, ...earlier])] });
}

/** Adds the drafts of a progress file. Where this browser has code too, they become earlier drafts. */
export function mergeDrafts(imported: Drafts): void {
  for (const [key, other] of Object.entries(imported)) {
    const own = { ...other, ...useDrafts.getState()[key] };
    const replaced = [other.code, other.passed ?? own.code].filter((code) => code !== own.code);
    const earlier = [...new Set([...replaced, ...own.earlier, ...other.earlier])];
    const isSameStage = other.version === undefined || other.version === own.version;
    save(key, { ...own, passed: own.passed ?? (isSameStage ? other.passed : null), earlier });
  }
}

function save(key: string, change: Partial<StageDraft>): void {
  const draft = { ...EMPTY, ...useDrafts.getState()[key], ...change };
  useDrafts.setState({ [key]: draft });
  saveLocal(PREFIX + key, JSON.stringify(draft));
}

function readStored(keys: readonly string[]): Drafts {
  const entries = keys.flatMap((key) => {
    const draft = key.startsWith(PREFIX) ? readJson(key) : null;
    return v.is(stageDraftSchema, draft) ? [[key.slice(PREFIX.length), draft] as const] : [];
  });
  return Object.fromEntries(entries);
}
