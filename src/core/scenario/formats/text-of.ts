/**
 * Decodes text files, for the page and the command line. Editors save UTF-8. Spreadsheets also save UTF-16
 * ("Unicode text") and Windows-1252 ("CSV" in Western Europe and America). These can be told apart without
 * statistics, which fail on a short file. The page imports this file only when somebody opens a file.
 */

import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { utf8toString } from '@exodus/bytes/utf8.js';
import { accept, type Checked, refuse } from '../problem.ts';
import { isUnicode } from './encodings.ts';
import { isJson, placeOf } from './json.ts';

/**
 * Never throws, and removes a byte order mark. JSON must be Unicode by its standard. In another encoding it
 * is refused, because a wrong guess would silently change names and titles.
 */
export function decodeText(bytes: Uint8Array, encoding: string = detectEncoding(bytes)): Checked<string> {
  const text = legacyHookDecode(bytes, encoding);
  if (isUnicode(encoding) || !isJson(text)) return accept(text);
  const damaged = legacyHookDecode(bytes, 'utf-8');
  const { line, column } = placeOf(damaged, damaged.indexOf('\ufffd'));
  return refuse(`expected JSON saved as UTF-8, found another encoding, at line ${line}, column ${column}`);
}

/** Windows-1252 is a guess: other encodings look the same. */
export function detectEncoding(bytes: Uint8Array): string {
  const marked = getBOMEncoding(bytes);
  // JSON and CSV begin with an ASCII character, so a zero byte beside it means UTF-16 without a mark.
  if (marked === 'utf-16le' || bytes[1] === 0) return 'utf-16le';
  if (marked === 'utf-16be' || bytes[0] === 0) return 'utf-16be';
  return isUtf8(bytes) ? 'utf-8' : 'windows-1252';
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    utf8toString(bytes);
    return true;
  } catch {
    return false;
  }
}
