/**
 * Compresses sessions into links, and decompresses them. Kind 3 is base64url of a 3-byte checksum and raw
 * deflate data, with dictionary.ts as the preset dictionary. The page loads this file only when a link needs
 * it. Links may be hostile, so sizes are limited and nothing throws.
 */
import { deflateSync, strFromU8, strToU8 } from 'fflate';
import { inflateUpTo } from '../formats/inflate.ts';
import { OLD_LINK_FORMATS } from '../migrations/old-links.ts';
import { fromBase64Url, toBase64Url } from './base64url.ts';
import { linkWords, moreLinkWords } from './dictionary.ts';
import { LINK_LIMITS } from './limits.ts';

/** The kind that is written. Older kinds can be read too. */
export const LINK_KIND = 3;

/** The session is inside an object, because a link can contain null. */
export type DecodedLink =
  { readonly session: unknown } | { readonly problem: string; readonly isTooLarge?: true };

const CHECK_BYTES = 3;
/** Characters reserved for the kind and for the page's part of the link. */
const ROOM = 400;
const FORMAT = { hasChecksum: true, dictionary: strToU8(linkWords + moreLinkWords) };

/** Returns `3.` and the compressed session. Null if the link would be too long to be read. */
export function encodeLink(session: unknown): string | null {
  const text = JSON.stringify(session);
  // The page writes its address after every move, and compressing a large session takes time.
  const known = last.find((entry) => entry.text === text);
  if (known !== undefined) return known.encoded;
  const made = { text, encoded: text.length > LINK_LIMITS.bytes ? null : encodeText(text) };
  last = [made, ...last.slice(0, 1)];
  return made.encoded;
}

/** The last two results: those of a session and of the branch beside it. */
let last: readonly { readonly text: string; readonly encoded: string | null }[] = [];

function encodeText(text: string): string | null {
  const body = deflateSync(strToU8(text), { level: 9, dictionary: FORMAT.dictionary });
  const whole = new Uint8Array(CHECK_BYTES + body.length);
  whole.set(checksum(body));
  whole.set(body, CHECK_BYTES);
  const data = toBase64Url(whole);
  return data.length > LINK_LIMITS.characters - ROOM ? null : `${LINK_KIND}.${data}`;
}

/** @param kind the number before the dot */
export function decodeLink(kind: number, data: string, maxBytes: number = LINK_LIMITS.bytes): DecodedLink {
  if (kind > LINK_KIND) {
    const kinds = `expected kind ${LINK_KIND} or less, found ${kind}`;
    return { problem: `The link was made by a newer version of this page: ${kinds}.` };
  }
  const { hasChecksum, dictionary } = OLD_LINK_FORMATS.get(kind) ?? FORMAT;
  try {
    const bytes = fromBase64Url(data);
    if (!hasChecksum) return { session: inflateJson(bytes, maxBytes, dictionary) };
    const body = bytes.subarray(CHECK_BYTES);
    const isWhole = checksum(body).every((byte, index) => byte === bytes[index]);
    return isWhole ? { session: inflateJson(body, maxBytes, dictionary) } : DAMAGED;
  } catch (error) {
    if (error !== TOO_LARGE) return DAMAGED;
    const problem = `The link is too large: expected at most ${maxBytes} bytes decompressed, found more.`;
    return { problem, isTooLarge: true };
  }
}

const TOO_LARGE = Symbol('too large');

const DAMAGED = {
  problem: 'The link is damaged: expected a compressed session, found something else. Was it cut off?',
} as const;

/** Throws if the data is too large, or not compressed JSON. */
function inflateJson(body: Uint8Array, maxBytes: number, dictionary?: Uint8Array): unknown {
  const bytes = inflateUpTo(body, maxBytes, dictionary);
  if (bytes === null) throw TOO_LARGE;
  return JSON.parse(strFromU8(bytes));
}

/**
 * Three bytes of a 32-bit FNV-1a hash. They reveal a lost or changed letter before anything is decompressed.
 */
function checksum(bytes: Uint8Array): number[] {
  let hash = 0x811c9dc5;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return [hash & 255, (hash >>> 8) & 255, (hash >>> 16) & 255];
}
