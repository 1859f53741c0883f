/**
 * The ledger's canonical binary encoding: each value has exactly one byte string, written as hex digits.
 * `decode` never throws; it refuses, with a reason, all bytes that encoding cannot produce. This file holds
 * the simple types; composites.ts builds lists, maps and records from them.
 */
import { broken } from '../../kernel/assert.ts';
import { numberOfHex } from '../../kernel/crypto/hex.ts';
import { isHex } from '../../kernel/crypto/signed.ts';
import type { Hex } from '../../kernel/ids.ts';
import { limits } from '../limits.ts';

/** Encodes and decodes one type. */
export interface Codec<T> {
  /** Encodes a value. A value outside the type's range is a programming error and throws. */
  write(value: T): Hex;
  /** Throws at bytes that it refuses, so only `decode` and other codecs call it. */
  read(from: HexReader): T;
}

/** A cursor over hex digits. */
export interface HexReader {
  readonly digits: Hex;
  at: number;
}

/** The decoded value, or the reason for the refusal. */
export type Decoded<T> = { readonly ok: T } | { readonly refused: string };

/** Decodes exactly one value from untrusted `bytes`. Trailing bytes are refused. */
export function decode<T>(codec: Codec<T>, bytes: unknown): Decoded<T> {
  if (!isHex(bytes, limits.encodedDigits))
    return { refused: 'expected lower-case hex digits of whole bytes' };
  const from: HexReader = { digits: bytes, at: 0 };
  try {
    const value = codec.read(from);
    if (from.at === bytes.length) return { ok: value };
    return { refused: `expected the end at byte ${from.at / 2}, found more` };
  } catch (error) {
    if (error instanceof DecodeError) return { refused: error.message };
    throw error;
  }
}

/** Ends the decoding with this reason. */
export function refuse(from: HexReader, why: string): never {
  throw new DecodeError(`${why}, at byte ${from.at / 2}`);
}

class DecodeError extends Error {}

/** The next `count` digits. */
function take(from: HexReader, count: number): Hex {
  const end = from.at + count;
  if (end > from.digits.length) return refuse(from, `expected ${count / 2} bytes, found fewer`);
  const digits = from.digits.slice(from.at, end);
  from.at = end;
  return digits;
}

export const u8: Codec<number> = small(1, 0x100);
export const u16: Codec<number> = small(2, 0x1_0000);
export const u32: Codec<number> = small(4, 0x1_0000_0000);
export const u64: Codec<bigint> = large(8);
export const u128: Codec<bigint> = large(16);

/** 16 bytes, two's complement. */
export const i128: Codec<bigint> = {
  write(value) {
    if (BigInt.asIntN(128, value) !== value) outOfRange('i128', value);
    return u128.write(BigInt.asUintN(128, value));
  },
  read: (from) => BigInt.asIntN(128, u128.read(from)),
};

export const bool: Codec<boolean> = {
  write: (value) => (value ? '01' : '00'),
  read(from) {
    const digits = take(from, 2);
    if (digits !== '00' && digits !== '01') return refuse(from, `expected a boolean, found ${digits}`);
    return digits === '01';
  },
};

/** A length (u32), then the data. */
export const bytes: Codec<Hex> = {
  write(value) {
    if (!isHex(value, limits.encodedDigits)) outOfRange('bytes as hex digits within the limit', value);
    return u32.write(value.length / 2) + value;
  },
  read: (from) => take(from, u32.read(from) * 2),
};

/** An identifier of `[a-z0-9._-]`, characters with a single Unicode form. */
export const str: Codec<string> = {
  write(value) {
    if (!identifier.test(value)) outOfRange('an identifier of [a-z0-9._-]', value);
    let digits = '';
    for (let i = 0; i < value.length; i++) digits += u8.write(value.charCodeAt(i));
    return bytes.write(digits);
  },
  read(from) {
    const digits = bytes.read(from);
    let text = '';
    for (let i = 0; i < digits.length; i += 2)
      text += String.fromCharCode(parseInt(digits.slice(i, i + 2), 16));
    return identifier.test(text) ? text : refuse(from, 'expected an identifier of [a-z0-9._-]');
  },
};

/** Exactly `size` bytes without a length: digests, keys, signatures. */
export function fixedBytes(size: number): Codec<Hex> {
  return {
    write(value) {
      if (value.length !== size * 2 || !isHex(value, size * 2)) outOfRange(`${size} bytes`, value);
      return value;
    },
    read: (from) => take(from, size * 2),
  };
}

export const h32: Codec<Hex> = fixedBytes(32);

/** Restricts a codec to the values for which `holds` is true. `expected` names them in the refusal. */
export function refine<T>(codec: Codec<T>, expected: string, holds: (value: T) => boolean): Codec<T> {
  return {
    write(value) {
      if (!holds(value)) outOfRange(expected, value);
      return codec.write(value);
    },
    read(from) {
      const value = codec.read(from);
      return holds(value) ? value : refuse(from, `expected ${expected}`);
    },
  };
}

/** A big-endian unsigned integer of at most four bytes: counts, tags and identifiers. */
function small(size: number, end: number): Codec<number> {
  const digits = size * 2;
  return {
    write(value) {
      if (!Number.isInteger(value) || value < 0 || value >= end) outOfRange(`u${size * 8}`, value);
      return value.toString(16).padStart(digits, '0');
    },
    read: (from) => numberOfHex(take(from, digits)),
  };
}

/** A big-endian unsigned integer of more bytes: nonces, heights and amounts. */
function large(size: number): Codec<bigint> {
  const digits = size * 2;
  const end = 1n << BigInt(size * 8);
  return {
    write(value) {
      if (value < 0n || value >= end) outOfRange(`u${size * 8}`, value);
      return value.toString(16).padStart(digits, '0');
    },
    read: (from) => BigInt(`0x${take(from, digits)}`),
  };
}

/** Throws: only our own code encodes values. A function, so that the text is built only on failure. */
function outOfRange(expected: string, found: unknown): never {
  const shown = typeof found === 'object' ? 'another record' : String(found);
  return broken(`expected ${expected}, found ${shown}`);
}

const identifier = /^[a-z0-9._-]*$/;
