/**
 * Codecs for options, lists, maps, records and unions, built from the simple types of encoding.ts. Map keys
 * are strictly ascending, so the encoding does not depend on the order of insertion.
 */
import { invariant } from '../../kernel/assert.ts';
import { bytes, type Codec, decode, refine, refuse, u8, u32 } from './encoding.ts';

/** 00 for null, or 01 and the value. */
export function option<T>(codec: Codec<T>): Codec<T | null> {
  return {
    write: (value) => (value === null ? '00' : `01${codec.write(value)}`),
    read(from) {
      const tag = u8.read(from);
      if (tag === 0) return null;
      return tag === 1 ? codec.read(from) : refuse(from, `expected option tag 0 or 1, found ${tag}`);
    },
  };
}

/** A count (u32 by default), then the items. */
export function list<T>(item: Codec<T>, count: Codec<number> = u32): Codec<readonly T[]> {
  return {
    write(values) {
      let digits = count.write(values.length);
      for (const value of values) digits += item.write(value);
      return digits;
    },
    read(from) {
      const length = count.read(from);
      // Each item has at least one byte.
      if (length * 2 > from.digits.length - from.at)
        return refuse(from, `expected ${length} items, found fewer bytes`);
      const values: T[] = [];
      for (let i = 0; i < length; i++) values.push(item.read(from));
      return values;
    },
  };
}

/** A length in bytes, then items that fill it exactly. */
export function filling<T>(item: Codec<T>): Codec<readonly T[]> {
  const items: Codec<readonly T[]> = {
    write: (values) => values.map((value) => item.write(value)).join(''),
    read(from) {
      const values: T[] = [];
      while (from.at < from.digits.length) values.push(item.read(from));
      return values;
    },
  };
  return {
    write: (values) => bytes.write(items.write(values)),
    read(from) {
      const decoded = decode(items, bytes.read(from));
      return 'ok' in decoded ? decoded.ok : refuse(from, decoded.refused);
    },
  };
}

/** A count, then (key, value) pairs with strictly ascending encoded keys. */
export function map<K, V>(key: Codec<K>, value: Codec<V>): Codec<readonly (readonly [K, V])[]> {
  const pair: Codec<readonly [K, V]> = {
    write: (entry) => key.write(entry[0]) + value.write(entry[1]),
    read: (from) => [key.read(from), value.read(from)],
  };
  return sortedList(pair, 'map keys to ascend', ([a], [b]) => key.write(a) < key.write(b));
}

/** A list in which each item precedes the next. `expected` names that order in the refusal. */
export function sortedList<T>(
  item: Codec<T>,
  expected: string,
  precedes: (a: T, b: T) => boolean,
): Codec<readonly T[]> {
  return refine(list(item), expected, (items) =>
    items.every((entry, index) => index === 0 || precedes(items[index - 1] as T, entry)),
  );
}

/** Named fields, written in the order of the list. */
export function struct<const F extends Fields>(fields: F): Codec<Struct<F>> {
  return {
    write(value) {
      // The keys of `value` are the names in `fields`; the compiler cannot see that in a loop.
      const members = value as Readonly<Record<string, unknown>>;
      let digits = '';
      for (const [name, codec] of fields) digits += codec.write(members[name]);
      return digits;
    },
    read(from) {
      const members: Record<string, unknown> = {};
      for (const [name, codec] of fields) members[name] = codec.read(from);
      return members as Struct<F>;
    },
  };
}

/** One of several records: a tag byte, then the fields of that case. The value's `kind` names the case. */
export function union<const C extends Cases>(cases: C): Codec<Union<C>> {
  return {
    write(value) {
      const found = cases.find(([, kind]) => kind === value.kind);
      invariant(found, 'one of the cases of the union expected');
      return u8.write(found[0]) + found[2].write(value);
    },
    read(from) {
      const tag = u8.read(from);
      const found = cases.find((entry) => entry[0] === tag);
      if (!found) return refuse(from, `unknown tag ${tag}`);
      const members = found[2].read(from);
      // The codec of a case is a struct, so `members` is an object.
      return { kind: found[1], ...(members as object) } as Union<C>;
    },
  };
}

/** One case of a union: its tag byte, its kind and its fields. */
export function variant<const K extends string, const F extends Fields>(
  tag: number,
  kind: K,
  fields: F,
): readonly [number, K, Codec<Struct<F>>] {
  return [tag, kind, struct(fields)];
}

type Fields = readonly (readonly [string, Codec<unknown>])[];
type Struct<F extends Fields> = {
  readonly [P in F[number] as P[0]]: P[1] extends Codec<infer T> ? T : never;
};
type Cases = readonly (readonly [number, string, Codec<unknown>])[];
type Union<C extends Cases> = {
  [I in keyof C]: C[I] extends readonly [number, infer K, Codec<infer T>] ? { readonly kind: K } & T : never;
}[number];
