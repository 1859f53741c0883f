/**
 * The simulated time on display. It is not in the page's store, because it changes in every animation frame
 * and React draws nothing that depends on it.
 */

import { createStore } from 'zustand/vanilla';
import type { TimeUs } from '../../../core/kernel/ids.ts';

export interface Clock {
  time(): TimeUs;
  set(time: TimeUs): void;
  subscribe(listener: () => void): () => void;
}

export function createClock(): Clock {
  const { getState, setState, subscribe } = createStore<TimeUs>(() => 0);
  return { time: getState, set: setState, subscribe };
}
