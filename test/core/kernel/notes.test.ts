import { expect, it } from 'vitest';
import { createNotes } from '../../../src/core/kernel/maps/notes.ts';

const keys = {
  'an object': () => ({ type: 'VOTE' }),
  'a list': () => [1, 2],
  'a frozen object': () => Object.freeze({ type: 'VOTE' }),
};

it.each(Object.entries(keys))('keeps a value for %s, apart from other keys and maps', (_name, createKey) => {
  const notes = createNotes<object, number | undefined>();
  const key = createKey();
  expect(notes.has(key)).toBe(false);
  notes.set(key, undefined);
  expect(notes.has(key)).toBe(true);
  notes.set(key, 1);
  Object.freeze(key);
  notes.set(key, 2);
  expect(notes.get(key)).toBe(2);
  expect(notes.get(createKey())).toBeUndefined();
  expect(createNotes().has(key)).toBe(false);
});

it('cannot be seen in its key, and reaches no copy or heir that a liar might alter', () => {
  const notes = createNotes<object, string>();
  const message = { type: 'VOTE' };
  notes.set(message, 'verified');
  expect(Reflect.ownKeys(message)).toEqual(['type']);
  expect(Object.getPrototypeOf(message)).toBe(Object.prototype);
  const others = [{ ...message }, structuredClone(message), Object.create(message), new Proxy(message, {})];
  expect(others.filter(notes.has)).toEqual([]);
});

it('has nothing for a value that is no object', () => {
  const notes = createNotes<object, string>();
  expect([undefined, null, 'VOTE'].map(notes.get)).toEqual([undefined, undefined, undefined]);
});
