/** Lets playing wait until a new caption can have been read. */
import type { Loop } from '../../widgets/canvas/loop.ts';
import { selectPlaying, type UiState, type UiStore } from '../state/state.ts';
import { pause } from './move-shown.ts';

/** How long a full row of seats is seen before the replica acts, in ms. Play waits just as long. */
export const HOLD_MS = 400;

const WORDS_PER_MINUTE = 200;

/** In ms; 0 unless playing has arrived at a new caption. */
export function readingTime(state: UiState): number {
  const { frame, landed, reading, speed } = state;
  return selectPlaying(state) && landed === frame ? reading.ms / speed : 0;
}

/** In ms, at speed 1. */
export function timeToRead(text: string): number {
  return (text.split(' ').length * 60_000) / WORDS_PER_MINUTE;
}

/** How long playing rests at the playhead, in ms. A row of seats that has just filled is held too. */
export function restingTime(state: UiState): number {
  const { frame, speed, captioned } = state;
  const isHeld = captioned && frame?.replicas.some(({ trigger }) => trigger?.at === frame.at);
  return readingTime(state) || (isHeld ? HOLD_MS / speed : 0);
}

/** Ends early when the visitor pauses, speeds up or leaves. */
export function waitForReading(loop: Loop, store: UiStore): Promise<void> {
  return pause(loop, () => (selectPlaying(store.getState()) ? restingTime(store.getState()) : 0));
}
