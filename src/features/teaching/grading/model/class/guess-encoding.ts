/**
 * Names the encoding of a class list. Outside Unicode it is a guess, which is often wrong for a few names.
 */

import { chardet } from 'jschardet';
import { isUnicode, LEGACY_ENCODINGS } from '../../../../../core/scenario/formats/encodings.ts';
import { detectEncoding } from '../../../../../core/scenario/formats/text-of.ts';

export function guessEncoding(bytes: Uint8Array): string {
  const common = detectEncoding(bytes);
  if (isUnicode(common)) return common;
  const { encoding } = chardet.detect(bytes, {
    includeEncodings: Object.keys(LEGACY_ENCODINGS),
    maxBytes: bytes.length + 1,
    compatNames: false,
  });
  return LEGACY_ENCODINGS[encoding ?? ''] ?? common;
}
