/**
 * SHA-256 over bytes, text and plain data. The digest of a message is remembered per object: a broadcast is
 * one object, so it is hashed once for all its receivers. This relies on messages never being mutated.
 */

import type { Digest, Hex } from '../ids.ts';
import { canonicalLength, canonicalText } from './canonical.ts';
import { writeHex } from './hex.ts';
import { nodeSha256 } from './node-sha256.ts';
import { portableSha256 } from './sha256.ts';

export { bytesToHex } from './hex.ts';
export { type Hasher, hexToBytes } from './sha256.ts';

const sha256 = nodeSha256 ?? portableSha256;
export const { ofBytes: sha256Hex, stream: createHasher } = sha256;
/** `digestsAfter(prefix)` is a fast `digestText` for texts that begin alike. It gets their rest. */
export const digestsAfter = sha256.after;

/**
 * `digestText` for a text that is unlikely to come again. Looking for it would cost a third of its digest.
 */
export const digestOnce = digestsAfter('');

/** SHA-256 of bytes that are given in lower-case hex. The caller has checked the digits. */
export function digestHex(digits: Hex): Digest {
  const length = digits.length >> 1;
  // Allocating a short buffer costs as much as hashing it.
  const bytes = length <= kept.length ? kept.subarray(0, length) : new Uint8Array(length);
  writeHex(bytes, 0, digits, length);
  return sha256Hex(bytes);
}

const kept = new Uint8Array(1_024);

/** SHA-256 of ASCII text. Recent short texts are remembered, because all replicas hash the same ones. */
export function digestText(text: string): Digest {
  if (text.length > recentLength) return digestOnce(text);
  let digest = recent.get(text);
  if (digest === undefined) {
    digest = digestOnce(text);
    if (recent.size >= maxRecent) recent = new Map();
    recent.set(text, digest);
  }
  return digest;
}

let recent = new Map<string, Digest>();
const recentLength = 512;
const maxRecent = 512;

/** SHA-256 of the canonical encoding of plain data. The result is not remembered. */
export function digestValue(value: unknown): Digest {
  return digestText(canonicalText(value));
}

/** The digest of an object, and the size of its canonical encoding in bytes. */
export interface Fingerprint {
  readonly digest: Digest;
  readonly bytes: number;
}

const known = new WeakMap<object, Fingerprint>();

/** The digest and size of an immutable object (a message, a certificate), computed once per object. */
export function fingerprint(value: object): Fingerprint {
  let found = known.get(value);
  if (found === undefined) {
    const text = canonicalText(value);
    // Only its signer makes a signed message, so no other replica will hash the same text.
    found = { digest: 'signature' in value ? digestOnce(text) : digestText(text), bytes: text.length };
    known.set(value, found);
  }
  return found;
}

/** The size alone. Many messages are never hashed. */
export function sizeOf(value: object): number {
  return known.get(value)?.bytes ?? canonicalLength(value);
}
