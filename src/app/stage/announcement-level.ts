/**
 * How much a screen reader is told: only violations, the captions, or the captions with details. Stored in
 * the browser if possible.
 */
import { create } from 'zustand';
import { saveSetting, tryRead } from '../store/state/web-storage.ts';

export const SPEECH_LEVELS = ['off', 'summary', 'every event'] as const;
export type AnnouncementLevel = (typeof SPEECH_LEVELS)[number];

const KEY = 'quorumscope.speech.1';

/** Null until the visitor chooses a level in this visit. */
const useChosenLevel = create<AnnouncementLevel | null>(() => null);
/** It is read at first use, because an embed blocks the storage only after its modules have loaded. */
let storedLevel: AnnouncementLevel | undefined;

export function useAnnouncementLevel(): AnnouncementLevel {
  storedLevel ??=
    SPEECH_LEVELS.find((name) => name === tryRead(() => localStorage.getItem(KEY))) ?? 'summary';
  return useChosenLevel() ?? storedLevel;
}

/** The value of `aria-live` for a part that is announced only at the detailed level. */
export function useDetailLive(): 'polite' | 'off' {
  return useAnnouncementLevel() === 'every event' ? 'polite' : 'off';
}

export function setAnnouncementLevel(level: AnnouncementLevel): void {
  useChosenLevel.setState(level);
  saveSetting(KEY, level);
}
