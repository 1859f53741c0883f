/** Caches, and maps that create a missing value. */

export function getOrInsert<K, V>(
  map: { has(key: K): boolean; get(key: K): V | undefined; set(key: K, value: V): unknown },
  key: K,
  create: (key: K) => NoInfer<V>,
): V {
  let value = map.get(key);
  if (value === undefined && !map.has(key)) {
    value = create(key);
    map.set(key, value);
  }
  return value as V; // It is undefined only if `create` returned that.
}

/** Caches a function of an immutable object, one result per object. */
export function remembered<K extends object, V>(workOut: (key: K) => V): (key: K) => V {
  const memory = new WeakMap<K, V>();
  return (key) => getOrInsert(memory, key, workOut);
}

/** Caches a function of a text or a number. It forgets nothing, so the caller must limit the keys. */
export function memoize<K, V>(compute: (key: K) => V): (key: K) => V {
  const results = new Map<K, V>();
  return (key) => getOrInsert(results, key, compute);
}

/** The result of `createCache`. */
export interface Cache<K, V> {
  get(key: K): V | undefined;
  set(key: K, value: V): void;
}

const maxCachedTexts = 4_096;

/**
 * A map that may forget its entries at any time, so it can only save work or memory. In a protocol file, it
 * forgets them before each step, because replicas must share nothing.
 */
export function createCache<K, V>(): Cache<K, V> {
  const byObject = new WeakMap<object, V>();
  const byText = new Map<K, V>();
  return {
    get: (key) => (typeof key === 'object' && key !== null ? byObject.get(key) : byText.get(key)),
    set(key, value) {
      if (byText.size >= maxCachedTexts) byText.clear();
      if (typeof key === 'object' && key !== null) byObject.set(key, value);
      else byText.set(key, value);
    },
  };
}
