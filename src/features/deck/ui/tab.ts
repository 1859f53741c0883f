/** This tab's place in a deck. A reload keeps it, and the sandbox's own address keeps the run. */
import * as v from 'valibot';
import { create } from 'zustand';
import { readJson, tabStorage, tryWrite } from '../../../app/store/state/web-storage.ts';

const KEY = 'quorumscope.deck-place';

const tabSchema = v.object({
  /** Null if no deck is open. */
  id: v.nullable(v.string()),
  index: v.number(),
  isPresenting: v.boolean(),
  /** Identifies the run and the playhead at which the slide was shown. Null if it still has to be shown. */
  shown: v.nullable(v.string()),
});

export const NO_DECK = { id: null, index: 0, isPresenting: false, shown: null };

export const useTab = create<v.InferOutput<typeof tabSchema>>(() => {
  const stored = readJson(KEY, tabStorage);
  return v.is(tabSchema, stored) ? stored : NO_DECK;
});

useTab.subscribe((tab) => tryWrite(() => tabStorage.setItem(KEY, JSON.stringify(tab))));
