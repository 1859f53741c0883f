/** The keys that this browser has made or was given. If storage is refused, they last for this visit. */
import * as v from 'valibot';
import { readJson, tryWrite } from '../../../../app/store/state/web-storage.ts';
import { createKey, hashKey, KEY, KEY_BYTES } from '../../../course/challenges/model/key.ts';
import { isRound } from '../../../practice/model/assigned.ts';
import type { Personal } from '../model/links.ts';

const STORAGE_KEY = 'quorumscope.keys.1';
const MAX_KEYS = 1_000;

const keptSchema = v.object({ use: v.string(), key: v.pipe(v.string(), v.regex(KEY)) });
type KeptKey = v.InferOutput<typeof keptSchema>;

let unsaved: readonly KeptKey[] | null = null;

/** The latest comes last. Storage is read each time, because another tab may have added a key. */
function listKeys(): readonly KeptKey[] {
  const stored = unsaved ?? readJson(STORAGE_KEY);
  return Array.isArray(stored) ? stored.filter((entry) => v.is(keptSchema, entry)) : [];
}

/** Homework keeps its key while its title is typed. Another title gives other banks anyway. */
export function keyUseOf(personal: Personal): string {
  return isRound(personal) ? personal.id : 'homework';
}

export function keepKey(personal: Personal, key: string): void {
  const others = listKeys().filter((kept) => kept.key !== key);
  const keys = [...others, { use: keyUseOf(personal), key }].slice(-MAX_KEYS);
  const failure = tryWrite(() => localStorage.setItem(STORAGE_KEY, JSON.stringify(keys)));
  unsaved = failure === null ? null : keys;
}

export function areKeysStored(): boolean {
  return unsaved === null;
}

export function makeKey(personal: Personal): string {
  const key = createKey(crypto.getRandomValues(new Uint8Array(KEY_BYTES)));
  keepKey(personal, key);
  return key;
}

/** The key with which this was last assigned. */
export function findLastKey(personal: Personal): string | undefined {
  return listKeys().findLast(({ use }) => use === keyUseOf(personal))?.key;
}

export function listKeptHashes(): readonly string[] {
  return listKeys().map(({ key }) => hashKey(key));
}

export function findKey(keyHash: string | undefined): string | undefined {
  return listKeys().findLast(({ key }) => hashKey(key) === keyHash)?.key;
}
