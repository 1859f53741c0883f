/**
 * How much the live region announces: nothing, important events, or every event. Stored in the browser if
 * possible.
 */
import { useSyncExternalStore } from 'react';
import { saveSetting } from '../store/state/save-setting.ts';

export const SPEECH_LEVELS = ['off', 'summary', 'every event'] as const;
export type SpeechLevel = (typeof SPEECH_LEVELS)[number];

const KEY = 'quorumscope.speech.1';
const listeners = new Set<() => void>();
let level: SpeechLevel | null = null;

export function useSpeechLevel(): SpeechLevel {
  return useSyncExternalStore(subscribe, current, () => 'summary');
}

export function setSpeechLevel(next: SpeechLevel): void {
  level = next;
  saveSetting(KEY, next);
  for (const listener of listeners) listener();
}

function current(): SpeechLevel {
  level ??= stored();
  return level;
}

function stored(): SpeechLevel {
  try {
    const found = localStorage.getItem(KEY);
    return SPEECH_LEVELS.find((name) => name === found) ?? 'summary';
  } catch {
    return 'summary';
  }
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
