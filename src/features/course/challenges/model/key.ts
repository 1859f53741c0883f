/**
 * The teacher's key to a practice round or to personal homework. Students get only its hash, which chooses
 * their questions or their bank. So a key that a student makes opens only somebody else's questions.
 */
import { sha256Hex } from '../../../../core/kernel/crypto/hash.ts';

export const KEY_BYTES = 16;
export const KEY = /^[0-9a-f]{32}$/;
export const KEY_HASH = /^[0-9a-f]{16}$/;

/** @param random `KEY_BYTES` bytes from a secure generator */
export function createKey(random: Uint8Array): string {
  return sha256Hex(random).slice(0, 2 * KEY_BYTES);
}

export function hashKey(key: string): string {
  return sha256Hex(new TextEncoder().encode(`key ${key}`)).slice(0, 16);
}
