/**
 * The learner's code for each stage. Every edit is saved at once, and other tabs follow it. Typed code is
 * kept as an earlier draft when it is attacked, replaced, or loses a large part in one edit.
 */
import * as v from 'valibot';
import { customId, isCustomId } from '../../course/path/model/custom-file.ts';
import {
  isLargeDeletion,
  MAX_EARLIER_DRAFTS,
  type StageDraft,
  stageDraftSchema,
} from '../../course/path/model/progress.ts';
import { createSharedEntries } from '../../course/path/ui/shared-entries.ts';

const EMPTY: StageDraft = { code: '', isTyped: false, passed: null, earlier: [] };

type StageName = NonNullable<StageDraft['stage']>;
type Drafts = Readonly<Record<string, StageDraft>>;

const stored = createSharedEntries<StageDraft>({
  prefix: 'quorumscope.workshop.',
  parse(text) {
    const draft: unknown = JSON.parse(text);
    return v.is(stageDraftSchema, draft) ? draft : null;
  },
  print: JSON.stringify,
});

/** By the key of the stage. */
export const useDrafts = stored.useEntries;

export function typeCode(key: string, code: string): void {
  if (isLargeDeletion(useDrafts.getState()[key]?.code ?? '', code)) keepVersion(key);
  save(key, { code, isTyped: true, editedAt: Date.now() });
}

/** Puts other code into the editor: a file, a solution, or an earlier draft. */
export function replaceCode(key: string, text: string, editedAt = Date.now()): void {
  const code = text.replace(/\r\n?/g, '\n');
  const isTyped = (draft: StageDraft): boolean =>
    draft.earlier.includes(code) || (draft.isTyped && draft.code === code);
  const change = { code, editedAt, isTyped: Object.values(useDrafts.getState()).some(isTyped) };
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
  mergeDrafts({ [key]: { ...EMPTY, code: other.passed ?? other.code, earlier: other.earlier, editedAt: 0 } });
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

/**
 * Adds the drafts of a progress file. Where this browser has code too, the newer code goes into the editor,
 * and the other becomes an earlier draft.
 * @returns the number of stages in which the two differ
 */
export function mergeDrafts(imported: Drafts): number {
  let conflicts = 0;
  for (const [key, other] of Object.entries(imported)) {
    const here = useDrafts.getState()[key] ?? other;
    const own = { ...other, ...here };
    const { code, isTyped, editedAt } = isNewer(other, here) ? other : here;
    const replaced = [own.code, other.code, other.passed ?? code].filter((text) => text !== code);
    const earlier = [...new Set([...replaced, ...own.earlier, ...other.earlier])];
    const isSameStage = other.version === undefined || other.version === own.version;
    const passed = own.passed ?? (isSameStage ? other.passed : null);
    save(key, { ...own, code, isTyped, editedAt, passed, earlier });
    if (own.code !== other.code) conflicts += 1;
  }
  return conflicts;
}

/** Without the times of both edits, the history and the pass show which draft has come further. */
function isNewer(draft: StageDraft, other: StageDraft): boolean {
  if (draft.editedAt !== undefined && other.editedAt !== undefined) return draft.editedAt > other.editedAt;
  if (other.earlier.includes(draft.code)) return false;
  const hasOnlyPass = draft.passed !== null && other.passed === null;
  return draft.editedAt !== undefined || draft.earlier.includes(other.code) || hasOnlyPass;
}

function save(key: string, change: Partial<StageDraft>): void {
  stored.save(key, { ...EMPTY, ...useDrafts.getState()[key], ...change });
}
