/** Checks of the form of unknown values. The page loads them at first, so this file computes no digests. */
import type { ClientId, Digest } from './ids.ts';
import { limits } from './limits.ts';

/** True for an object that is no list. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A safe integer ≥ 0. */
export function isCount(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}

/** An even number of lower-case hex digits, at most `digits` of them. */
export function isHex(value: unknown, digits: number): value is string {
  return (
    typeof value === 'string' && value.length <= digits && value.length % 2 === 0 && hexDigits.test(value)
  );
}

export function isDigest(value: unknown): value is Digest {
  return typeof value === 'string' && value.length === 64 && hexDigits.test(value);
}

export function isClientId(value: unknown): value is ClientId {
  return typeof value === 'string' && value.length <= limits.clientIdLength && clientName.test(value);
}

/** True when the object has exactly `count` members, so that a message has only one encoding. */
export function hasOnly(value: object, count: number): boolean {
  return Object.keys(value).length === count;
}

/** A name that a scenario can give to a value. */
export const VALUE_NAME = /^\S{1,12}$/;

const hexDigits = /^[0-9a-f]*$/;
const clientName = /^c(0|[1-9][0-9]*)$/;
