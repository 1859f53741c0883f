/** Plays a replay from its first moment to its last. With reduced motion, it opens at the end. */
import { useEffect, useState } from 'react';
import type { PlayerActions } from '../../../../app/player/playback-bar.tsx';
import { useReducedMotion } from '../../../../app/store/hooks/use-theme.ts';

const MOMENT_MS = 1_500;
const MAX_PLAY_MS = 18_000;

export interface ReplayPlayback {
  /** A fraction while messages travel. */
  readonly now: number;
  readonly isPlaying: boolean;
  /** The event at which the learner has stopped. */
  readonly event: number | null;
  readonly actions: PlayerActions;
  stopAt(moment: number, event: number): void;
}

/** @param key another key starts again */
export function usePlayback(key: string, end: number): ReplayPlayback {
  const isStill = useReducedMotion();
  const opening = { key, now: isStill ? end : 0, isPlaying: !isStill, event: null };
  const [state, setState] = useState<Omit<ReplayPlayback, 'actions' | 'stopAt'> & { key: string }>(opening);
  if (state.key !== key) setState(opening);
  const { now } = state;
  const isPlaying = state.isPlaying && now < end;
  useEffect(() => {
    if (!isPlaying) return;
    let before: number | undefined;
    let frame = requestAnimationFrame(function advance(time) {
      const step = (time - (before ?? time)) / Math.min(MOMENT_MS, MAX_PLAY_MS / end);
      before = time;
      setState((last) => (last.isPlaying ? { ...last, now: Math.min(end, last.now + step) } : last));
      frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, end]);
  const go = (to: number, plays = false, event: number | null = null): void =>
    setState({ key, now: Math.max(0, Math.min(end, to)), isPlaying: plays, event });
  const actions: PlayerActions = {
    play: () => go(now < end ? now : 0, true),
    pause: () => go(now),
    replay: () => go(0, true),
    step: (back) => go(back ? Math.ceil(now) - 1 : Math.floor(now) + 1),
    seek: (to) => go(to),
  };
  return {
    now: isStill ? Math.floor(now) : now,
    isPlaying,
    actions,
    event: state.event,
    stopAt: (moment, event) => go(moment, false, event),
  };
}
