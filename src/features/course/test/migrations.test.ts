/** Old progress is upgraded without being changed, and data from a newer version is left alone. */
import { afterEach, expect, it, vi } from 'vitest';
import { EDITION } from '../../../core/scenario/edition.ts';
import { encodeLink } from '../../../core/scenario/links/encoding.ts';
import { textInLink } from '../path/model/file-link.ts';
import { readProgressFile } from '../path/model/progress-file.ts';
import { hasNewerProgress, lessonProgress, noteOutcome } from '../path/ui/lesson-progress.ts';

/** Like a browser's storage, it has its entries as its own keys. */
function useStorage(entries: Record<string, string>, { isFull = false } = {}) {
  const methods = {
    getItem: (key) => storage[key] ?? null,
    setItem(key, text) {
      if (isFull) throw new DOMException('full', 'QuotaExceededError');
      storage[key] = text;
    },
  };
  const storage = Object.assign(Object.create(methods), entries);
  vi.stubGlobal('localStorage', storage);
  return storage;
}

afterEach(() => vi.unstubAllGlobals());

const begun = JSON.stringify({ 'only-once': { 1: 'right' } });

it('progress under a newer key is reported, and is neither read nor changed', () => {
  useStorage({ 'quorumscope.lessons.5': begun, 'quorumscope.lessons.6': begun });
  expect(hasNewerProgress()).toBe(false);
  const storage = useStorage({ 'quorumscope.lessons.12': begun });
  noteOutcome({ lesson: 'election' }, 1, true);
  expect(hasNewerProgress()).toBe(true);
  expect(Object.keys(lessonProgress())).toEqual(['election']);
  expect(storage['quorumscope.lessons.12']).toBe(begun);
});

it.each([false, true])('old keys stay as they are, even a damaged one (storage full: %s)', (isFull) => {
  const old = { 'quorumscope.lessons.4': '{"election":', 'quorumscope.lessons.5': begun };
  const storage = useStorage(old, { isFull });
  noteOutcome({ lesson: 'only-once' }, 2, false);
  expect(lessonProgress()).toEqual({ 'only-once': { 1: 'right', 2: 'wrong' } });
  expect({ ...storage }).toMatchObject(old);
  // The next successful write ends the copy in memory.
  useStorage({});
  noteOutcome({ lesson: 'only-once' }, 2, false);
});

it.each([
  [{ edition: EDITION + 1 }, `found ${EDITION + 1}`],
  [{ progress: 2 }, 'found 2'],
])('a progress file with %j is refused', (newer, found) => {
  const file = { progress: 1, edition: EDITION, lessons: {}, challenges: { solved: [], games: [] } };
  expect(readProgressFile(JSON.stringify(file)).ok).toBe(true);
  expect(readProgressFile(JSON.stringify({ ...file, ...newer })).problem).toContain(found);
});

it('a newer kind of link to a lesson is not taken for a damaged one', () => {
  const link = encodeLink('# A lesson').replace(/^3/, '4');
  expect(textInLink(link).problem).toContain('newer version');
});
