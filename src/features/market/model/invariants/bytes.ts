/** Bytes for hashes with a tag. */
import { asciiBytes } from '../../../../core/kernel/crypto/canonical.ts';
import { hexToBytes } from '../../../../core/kernel/crypto/hash.ts';
import type { Hex } from '../../../../core/kernel/ids.ts';

export function bytesAfter(tag: string, digits: Hex): Uint8Array {
  return Uint8Array.from([...asciiBytes(tag), ...hexToBytes(digits)]);
}
