/**
 * Speech, keys and preferences: small functions that decide what is said and what a press
 * means.
 */
import { describe, expect, it, vi } from 'vitest';
import { actionForKey } from '../../../src/app/screens/sandbox/keys.ts';
import { rootMarks } from '../../../src/app/stage/glyphs/root-mark.ts';
import { DEFAULT_PREFERENCES, readPreferences } from '../../../src/app/store/state/preferences.ts';
import { focusSlot } from '../../../src/session/frames/focus.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

describe('keys', () => {
  const element = (selectors: readonly string[]) => ({
    closest: (query: string) =>
      selectors.some((selector) => query.split(',').includes(selector)) ? {} : null,
  });
  const press = (key: string, shiftKey = false, target: unknown = null, letterKeys = true) =>
    actionForKey({ key, shiftKey, target: target as EventTarget | null }, { letterKeys }) !== null;

  it('act on the page', () => {
    for (const key of [' ', 'ArrowRight', 'c', 'v', 'x', 'z', 's', '?', '0', '9', 'Escape', 'Delete']) {
      expect(press(key), key).toBe(true);
    }
    expect(press('ArrowRight', true)).toBe(true);
    // The bar's search has the slash.
    expect([press('q'), press('/'), press('e')]).toEqual([false, false, true]);
  });

  it('ask for a replica where none is selected', async () => {
    vi.stubGlobal('document', { activeElement: null });
    const { store, actions } = pageOnFake();
    await actions.open({ kind: 'catalogue', id: 'first-light' }, 5);
    actionForKey({ key: 'x', shiftKey: false, target: null }, { letterKeys: true })?.(store);
    says(store.getState().notices.faults?.text);
    vi.unstubAllGlobals();
  });

  it('say which replicas there are, where a digit names none', async () => {
    vi.stubGlobal('document', { activeElement: null });
    const { store, actions } = pageOnFake();
    await actions.open({ kind: 'catalogue', id: 'first-light' }, 5);
    actionForKey({ key: '9', shiftKey: false, target: null }, { letterKeys: true })?.(store);
    expect(store.getState().selection).toBeNull();
    says(store.getState().notices.faults?.text);
    vi.unstubAllGlobals();
  });

  it('leave fields alone', () => {
    for (const key of [' ', 'ArrowRight', 'c', '0'])
      expect(press(key, false, element(['textarea'])), key).toBe(false);
  });

  it('leave the keyboard to whatever is open over the page', () => {
    for (const over of ['[role=menu]', '[role=listbox]', '[role=dialog]', '[role=alertdialog]', 'dialog'])
      for (const key of ['x', 'l', 'c', '0', '?', ' ', 'ArrowRight', 'Delete', 'Escape'])
        expect(press(key, false, element(['button', over])), `${key} in ${over}`).toBe(false);
  });

  it('leave a button its space bar and a list its arrows', () => {
    expect(press(' ', false, element(['button']))).toBe(false);
    expect(press('ArrowRight', false, element(['button']))).toBe(true);
    expect(press('ArrowRight', false, element(['[role=tablist]']))).toBe(false);
    expect(press('c', false, element(['[role=tablist]']))).toBe(true);
  });

  it('can have their letters switched off', () => {
    expect(press('c', false, null, false)).toBe(false);
    expect(press('3', false, null, false)).toBe(false);
    expect(press(' ', false, null, false)).toBe(true);
    expect(press('Escape', false, null, false)).toBe(true);
  });
});

describe('the stage’s reading of a frame', () => {
  it('focuses the slot that somebody works on, and keeps the finished one', () => {
    expect(focusSlot(scriptedFrame(0), null)).toBe(1);
    expect(focusSlot(scriptedFrame(30), null)).toBe(1);
    expect(focusSlot(scriptedFrame(30), 7)).toBe(7);
  });

  it('tells behind from different', () => {
    const frame = scriptedFrame(16);
    expect(rootMarks(frame).map((mark) => mark.kind)).toEqual(
      ['behind', 'behind', 'behind', 'behind'].map((kind, id) =>
        frame.replicas[id]?.glyph?.executedSlot === 1
          ? 'equal'
          : frame.replicas.some((r) => r.glyph?.executedSlot === 1)
            ? kind
            : 'equal',
      ),
    );
    const replicas = scriptedFrame(30).replicas.map((replica) =>
      replica.id === 2 ? { ...replica, root: 'ab'.repeat(32) } : replica,
    );
    expect(rootMarks({ ...scriptedFrame(30), replicas }).map((mark) => mark.kind)).toEqual([
      'equal',
      'equal',
      'differs',
      'equal',
    ]);
  });

  it('does not mark a healthy replica beside one damaged one at its slot', () => {
    const frame = scriptedFrame(30);
    const replicas = frame.replicas
      .slice(0, 2)
      .map((replica) =>
        replica.id === 1 ? { ...replica, root: 'ab'.repeat(32), corrupted: true } : replica,
      );
    expect(rootMarks({ ...frame, replicas }).map((mark) => mark.kind)).toEqual(['equal', 'differs']);
  });
});

describe('preferences', () => {
  it('fall back field by field', () => {
    expect(readPreferences(null)).toEqual(DEFAULT_PREFERENCES);
    const released = { theme: 'dark', guide: false, sizes: { feed: 300, inspector: 9999, timeline: 'high' } };
    expect(readPreferences(released)).toEqual({
      theme: 'dark',
      letterKeys: true,
    });
  });
});
