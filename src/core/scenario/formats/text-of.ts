/**
 * Decodes text files, for the page and the command line. The libraries are large, so the page imports this
 * file only when somebody opens a file.
 */

import { legacyHookDecode } from '@exodus/bytes/encoding.js';
import { chardet } from 'jschardet';
import { accept, type Checked, refuse } from '../problem.ts';
import { COMMON_ENCODINGS, type EncodingNames, isUnicode } from './encodings.ts';
import { isJson, placeOf } from './json.ts';

/**
 * Never throws, and removes a byte order mark. JSON must be Unicode by its standard. In another encoding it
 * is refused, because a wrong guess would silently change names and titles.
 */
export function decodeText(bytes: Uint8Array, encoding: string = detectEncoding(bytes)): Checked<string> {
  const text = legacyHookDecode(bytes, encoding);
  if (isUnicode(encoding) || !isJson(text)) return accept(text);
  const { line, column } = placeOf(text, text.search(/\P{ASCII}/u));
  return refuse(`expected JSON saved as UTF-8, found another encoding, at line ${line}, column ${column}`);
}

/** Anything but Unicode is a guess. A file that is no text has no encoding, and counts as UTF-8. */
export function detectEncoding(bytes: Uint8Array, names: EncodingNames = COMMON_ENCODINGS): string {
  const { encoding } = chardet.detect(bytes, {
    includeEncodings: Object.keys(names),
    maxBytes: bytes.length + 1,
    compatNames: false,
  });
  return names[encoding ?? ''] ?? 'utf-8';
}
