/**
 * A weak map for keys that come and go by the thousand, such as messages. It keeps each value in a private
 * field of its key, which no other code can read, change, list or copy. An entry of a `WeakMap` takes several
 * times as long to add, and burdens every garbage collection.
 */

export interface Notes<K extends object, V> {
  has(key: K): boolean;
  get(key: K): V | undefined;
  set(key: K, value: V): void;
}

/** Its constructor returns the given object, so a subclass adds its fields to that object. */
class Existing {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: this is the only way to add a private field
    return object;
  }
}

/** A note stays on its key even when this map is gone. So a map for one run must be a `WeakMap`. */
export function createNotes<K extends object, V>(): Notes<K, V> {
  // Engines may refuse to add a field to a frozen object.
  const ofFrozen = new WeakMap<K, V>();

  class Noted extends Existing {
    #value: V;

    constructor(key: K, value: V) {
      super(key);
      this.#value = value;
    }

    /** Like a `WeakMap`, it takes any value, so that a protocol's mistake fails with its own error. */
    static isOn(key: unknown): key is Noted {
      return typeof key === 'object' && key !== null && #value in key;
    }

    static readonly notes: Notes<K, V> = {
      has: (key) => Noted.isOn(key) || ofFrozen.has(key),
      get: (key) => (Noted.isOn(key) ? key.#value : ofFrozen.get(key)),
      set(key, value) {
        if (Noted.isOn(key)) key.#value = value;
        else if (Object.isExtensible(key)) new Noted(key, value);
        else ofFrozen.set(key, value);
      },
    };
  }
  return Noted.notes;
}
