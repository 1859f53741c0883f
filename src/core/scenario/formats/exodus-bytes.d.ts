/**
 * The used part of @exodus/bytes. Its published types include those of Node, with which clocks and timers
 * would type-check in pure code. So tsconfig.pure.json points here instead.
 */
export function legacyHookDecode(bytes: Uint8Array, encoding: string): string;
export function getBOMEncoding(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | null;
export function isomorphicDecode(bytes: Uint8Array): string;
export function isomorphicEncode(text: string): Uint8Array<ArrayBuffer>;
/** Throws if the bytes are not UTF-8. */
export function utf8toString(bytes: Uint8Array): string;
export function utf16fromStringLoose(text: string, format: 'uint8-le' | 'uint8-be'): Uint8Array<ArrayBuffer>;
export function percentEncodeAfterEncoding(encoding: string, text: string, alsoEncoded: string): string;
