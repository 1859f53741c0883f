/** Lets playing wait at a turning point until its caption can have been read. */
import type { FactKind } from '../../../session/frames/narration.ts';
import type { Loop } from '../../widgets/canvas/loop.ts';
import { selectPlaying, type UiState, type UiStore } from '../state/state.ts';
import { pause } from './move-shown.ts';

/** How long a full row of seats is seen before the replica acts, in ms. Play waits just as long. */
export const HOLD_MS = 400;

/** At speed 1: the time to look up from the picture, and the time for one word, in ms. */
const GLANCE_MS = 1000;
const WORD_MS = 220;

/** In the sandbox, playing also waits for a headline that tells a key event, or one of these. */
const TURNING_POINTS: readonly (FactKind | undefined)[] = [
  'violation',
  'equivocation',
  'timeout',
  'takeover',
];

/** In ms; 0 unless the playhead rests at a turning point whose caption is on the screen. */
export function readingTime({ frame, landed, captioned, skipsRoutine, speed }: UiState): number {
  if (!captioned || frame === null || landed !== frame) return 0;
  const { caption, narration, cursor } = frame;
  if (caption !== undefined) return caption.from === cursor ? timeToRead(caption.text) / speed : 0;
  const headline = narration?.facts[0];
  const isTurningPoint = headline?.isKey || TURNING_POINTS.includes(headline?.kind);
  return skipsRoutine && isTurningPoint ? (2 * GLANCE_MS) / speed : 0;
}

/** In ms. */
export function timeToRead(text: string): number {
  return GLANCE_MS + text.split(' ').length * WORD_MS;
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
