/** Freezes, measures and compares the plain data of a protocol file. */
import { isRecord } from '../../core/kernel/form.ts';
import { show } from '../../core/scenario/problem.ts';
import { groupDigits } from '../../core/text/names.ts';
import { limits } from './limits.ts';

/** The frozen values that hold something else than plain data. */
const others = new WeakMap<object, object>();

type Members = (object: object) => readonly unknown[];

/** Freezes plain data. Returns an object in it that is not plain, if there is one. */
export function freeze(value: unknown, membersOf: Members = Object.values): object | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Array.isArray(value) && (Object.getPrototypeOf(value) ?? Object.prototype) !== Object.prototype)
    return value;
  if (Object.isFrozen(value)) return others.get(value);
  // `Math` and `JSON` look like plain data, but they belong to the host.
  if (Symbol.toStringTag in value && isGlobal(value)) return value;
  let other: object | undefined;
  const members = membersOf(value);
  Object.freeze(value);
  for (let at = 0; at < members.length; at++) {
    const member = members[at];
    if (typeof member !== 'object') continue;
    const found = freeze(member, membersOf);
    other ??= found;
  }
  if (other !== undefined) others.set(value, other);
  return other;
}

export function isGlobal(object: object): boolean {
  const name = readOwn(object, typeof object === 'function' ? 'name' : Symbol.toStringTag);
  return typeof name === 'string' && Reflect.get(globalThis, name) === object;
}

/** Runs no getter. */
export function readOwn(object: object, key: PropertyKey): unknown {
  return Object.getOwnPropertyDescriptor(object, key)?.value;
}

export function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => isEqual(item, b[i]));
  if (!isRecord(a) || !isRecord(b)) return false;
  const names = Object.keys(a);
  return names.length === Object.keys(b).length && names.every((name) => isEqual(a[name], b[name]));
}

/** Freezes what a step has made, and says what is wrong with it. Only its new parts count as its size. */
export function freezeState(state: unknown, maxValues: number): string | null {
  let left = maxValues;
  let largest: string | undefined;
  function membersOf(object: object): readonly unknown[] {
    if (left < 0) return [];
    const members: readonly unknown[] = Array.isArray(object) ? object : Object.values(object);
    left -= members.length;
    for (let at = 0; at < members.length && left >= 0; at++) {
      const member = members[at];
      if (typeof member === 'string') left -= Math.floor(member.length / limits.valueCharacters);
    }
    if (left >= 0) return members;
    largest = Object.entries(Object(state)).find(([, member]) => member === object)?.[0];
    // What is left stays as it is, because the step is refused.
    return [];
  }
  const other = freeze(state, membersOf)?.constructor.name;
  if (left < 0) {
    const where = largest === undefined ? '' : ` in ${show(largest)}`;
    return `expected a state of at most ${groupDigits(maxValues)} values, found more${where}`;
  }
  return other === undefined ? null : `expected only plain objects and arrays in the state, found a ${other}`;
}
