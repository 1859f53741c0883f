/** Fast conversions between bytes and lower-case hex digits. */
import type { Hex } from '../ids.ts';

/**
 * Lower-case hex digits. Builds the text in large pieces, because engines keep a string that was joined pair
 * by pair as a tree of its parts, which takes several times the memory.
 */
export function bytesToHex(bytes: Uint8Array): Hex {
  let text = '';
  for (let start = 0; start < bytes.length; start += pieceBytes) {
    const count = Math.min(pieceBytes, bytes.length - start);
    const characters = new Array<number>(count * 2);
    for (let i = 0; i < count; i++) {
      const byte = bytes[start + i] ?? 0;
      characters[2 * i] = hexDigit(byte >> 4);
      characters[2 * i + 1] = hexDigit(byte & 15);
    }
    text += String.fromCharCode(...characters);
  }
  return text;
}

/** Bytes per piece. Engines limit the number of arguments of one call. */
const pieceBytes = 4_096;

function hexDigit(value: number): number {
  return '0123456789abcdef'.charCodeAt(value);
}

/** Writes at most `max` bytes to `bytes[start]` and after. The caller has checked the digits. */
export function writeHex(bytes: Uint8Array, start: number, digits: Hex, max: number): void {
  const count = Math.min(digits.length >> 1, max);
  for (let i = 0; i < count; i++) {
    bytes[start + i] = (nibble(digits.charCodeAt(2 * i)) << 4) | nibble(digits.charCodeAt(2 * i + 1));
  }
}

/** The number with these few digits, which the caller has checked. `parseInt` is much slower. */
export function numberOfHex(digits: Hex): number {
  let value = 0;
  for (let i = 0; i < digits.length; i++) value = 16 * value + nibble(digits.charCodeAt(i));
  return value;
}

/**
 * '0' is 0x30 and 'a' is 0x61, so bit 6 marks a letter, which is 9 more than its low bits. A branch would be
 * slower, because the digits of a digest are random.
 */
function nibble(code: number): number {
  return (code & 15) + 9 * (code >> 6);
}
