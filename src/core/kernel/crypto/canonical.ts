/**
 * The canonical encoding of plain values, for digests of messages, effects and scenarios. The ledger has its
 * own binary encoding. The encoder never throws, whatever an adversary puts into a message: values that are
 * not plain data, and values nested too deeply, become markers.
 */
import { limits } from '../limits.ts';

/** The canonical text: object keys sorted by code unit, `undefined` members left out, numbers as in JSON. */
export function canonicalText(value: unknown): string {
  return write(value, 0);
}

/** Compares two values as data. The order of their keys does not count. */
export function isSameData(a: unknown, b: unknown): boolean {
  return Object.is(a, b) || canonicalText(a) === canonicalText(b);
}

/** The number of items with which both lists begin. */
export function countCommonStart(a: readonly unknown[], b: readonly unknown[]): number {
  const most = Math.min(a.length, b.length);
  let count = 0;
  while (count < most && isSameData(a[count], b[count])) count++;
  return count;
}

/** The length of {@link canonicalText}. It needs neither the text nor the order of the keys. */
export function canonicalLength(value: unknown, depth = 0): number {
  if (typeof value === 'string' && plain.test(value)) return value.length + 2;
  if (typeof value !== 'object' || value === null || depth >= limits.canonicalDepth)
    return write(value, depth).length;
  // Each member is followed by a comma or by the last bracket.
  let length = 1;
  if (Array.isArray(value)) for (const item of value) length += canonicalLength(item, depth + 1) + 1;
  else
    for (const key of Object.keys(value)) {
      const member = (value as Record<string, unknown>)[key];
      if (member !== undefined) length += label(key).length + canonicalLength(member, depth + 1) + 1;
    }
  return Math.max(2, length);
}

/** One byte per character. The caller guarantees that the text is ASCII. */
export function asciiBytes(text: string): Uint8Array {
  return encoder.encode(text);
}

const encoder = new TextEncoder();

function write(value: unknown, depth: number): string {
  switch (typeof value) {
    case 'string':
      return quote(value);
    case 'number':
      return Object.is(value, -0) ? '-0' : String(value);
    case 'boolean':
      return value ? 'true' : 'false';
    case 'bigint':
      return `${value}n`;
    case 'object':
      return value === null ? 'null' : writeObject(value, depth);
    default:
      return `!${typeof value}`;
  }
}

function writeObject(value: object, depth: number): string {
  if (depth >= limits.canonicalDepth) return '!deep';
  if (Array.isArray(value)) {
    let text = '[';
    for (let i = 0; i < value.length; i++) text += (i ? ',' : '') + write(value[i], depth + 1);
    return `${text}]`;
  }
  const record = value as Record<string, unknown>;
  let text = '{';
  for (const key of sortedKeys(record)) {
    const member = record[key];
    if (member === undefined) continue;
    text += (text.length > 1 ? ',' : '') + label(key) + write(member, depth + 1);
  }
  return `${text}}`;
}

/** The quoted key and its colon. The first short keys are remembered, because all messages have the same. */
export function label(key: string): string {
  let text = labels.get(key);
  if (text === undefined) {
    text = `${quote(key)}:`;
    if (labels.size < 1_024 && key.length < 32) labels.set(key, text);
  }
  return text;
}

const labels = new Map<string, string>();

/** Strings that need no escape: hex digits, type names and ids, which are nearly all strings in a run. */
const plain = /^[\w>#+.\- /]*$/;

function quote(text: string): string {
  return plain.test(text) ? `"${text}"` : JSON.stringify(text).replace(/[\u007f-\uffff]/g, escapeUnit);
}

function escapeUnit(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** Own keys, sorted by code unit. Insertion sort is fastest: messages have few keys, nearly in order. */
export function sortedKeys(record: object): readonly string[] {
  const keys = Object.keys(record);
  if (keys.length > 16) return keys.sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  for (let i = 1; i < keys.length; i++) {
    const key = keys[i] as string;
    let at = i;
    for (; at > 0 && (keys[at - 1] as string) > key; at--) keys[at] = keys[at - 1] as string;
    keys[at] = key;
  }
  return keys;
}
