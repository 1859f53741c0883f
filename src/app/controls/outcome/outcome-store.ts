/** The outcome that the page shows. It is forgotten as soon as the run or one of its faults changes. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { OutcomeReport } from '../../../session/frames/outcome-report.ts';
import { selectOutcomeKey } from '../../store/playback/run-end.ts';
import type { UiStore } from '../../store/state/state.ts';

export interface OutcomeState {
  /** Identifies the run that the other fields are about. */
  readonly key: string;
  /** True once the user has asked. */
  readonly isAsked: boolean;
  /** The user has stopped the simulation, so the end of the run does not start it again. */
  readonly isStopped: boolean;
  readonly report: OutcomeReport | null;
}

const stores = new WeakMap<UiStore, StoreApi<OutcomeState>>();

/** It lasts as long as the page's store, because a phone shows the faults only while a popover is open. */
export function getOutcomeStore(page: UiStore): StoreApi<OutcomeState> {
  const known = stores.get(page);
  if (known !== undefined) return known;
  const store = createStore(() => createState(selectOutcomeKey(page.getState())));
  page.subscribe((state) => {
    const key = selectOutcomeKey(state);
    if (key !== store.getState().key) store.setState(createState(key));
  });
  stores.set(page, store);
  return store;
}

function createState(key: string): OutcomeState {
  return { key, isAsked: false, isStopped: false, report: null };
}
