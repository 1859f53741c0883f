/** The sandbox and the other screens have a store each, and one set of preferences. */
import { expect, it } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { DEFAULT_PREFERENCES, sharePreferences } from '../../../src/app/store/state/preferences.ts';

it('a preference reaches the other store, and nothing else does', () => {
  const [one, other] = [0, 1].map(() => createStore(() => ({ ...DEFAULT_PREFERENCES, cursor: 0 })));
  sharePreferences([one, other]);
  one.setState({ theme: 'dark', cursor: 7 });
  other.setState({ letterKeys: false });
  expect(one.getState()).toMatchObject({ theme: 'dark', letterKeys: false, cursor: 7 });
  expect(other.getState()).toMatchObject({ theme: 'dark', letterKeys: false, cursor: 0 });
});
