/**
 * What the user knows of the run's course: how far the playhead has been, and the outcome. Both are forgotten
 * as soon as the run or one of its faults changes.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { OutcomeReport } from '../../../session/frames/outcome-report.ts';
import type { UiState, UiStore } from '../state/state.ts';
import { selectOutcomeKey } from './run-end.ts';

export interface OutcomeState {
  /** Identifies the run that the other fields are about. */
  readonly key: string;
  /** The furthest cursor at which a move has ended. */
  readonly reached: number;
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
  const store = createStore(() => createState(page.getState()));
  page.subscribe((state) => {
    const { key, reached } = store.getState();
    const cursor = state.landed?.cursor ?? 0;
    if (selectOutcomeKey(state) !== key) store.setState(createState(state));
    else if (cursor > reached) store.setState({ reached: cursor });
  });
  stores.set(page, store);
  return store;
}

function createState(state: UiState): OutcomeState {
  const key = selectOutcomeKey(state);
  return { key, reached: state.landed?.cursor ?? 0, isAsked: false, isStopped: false, report: null };
}
