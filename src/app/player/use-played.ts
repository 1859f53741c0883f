/** Opens a run while a component is shown, and stops it afterwards. */
import { useEffect, useState } from 'react';
import type { SessionSource } from '../../session/run/sources.ts';
import { usePreparedWorkers } from '../store/hooks/use-prepared.ts';
import { usePage } from '../store/hooks/use-store.ts';
import { useReducedMotion } from '../store/hooks/use-theme.ts';

export interface Played {
  /** Another object opens the run again, so keep it between renders. */
  readonly source: SessionSource;
  /** The playhead, in events. Absent: the run's start. */
  readonly at?: number | undefined;
  /** It plays by itself, unless the visitor prefers reduced motion. */
  readonly autoplay?: boolean;
  readonly speed?: number;
}

/** True once the store holds this run, and no longer the one before it. */
export function usePlayed({ source, at, autoplay = false, speed = 1 }: Played): boolean {
  const { store } = usePage();
  const plays = !useReducedMotion() && autoplay;
  const [opened, setOpened] = useState<SessionSource | null>(null);
  usePreparedWorkers();
  useEffect(() => {
    const { actions } = store.getState();
    let isCurrent = true;
    void actions.open(source, at).then((isOpen) => {
      if (!isCurrent || !isOpen) return;
      setOpened(source);
      actions.setSpeed(speed);
      if (plays) actions.play();
    });
    return () => {
      isCurrent = false;
      actions.pause();
    };
  }, [store, source, at, plays, speed]);
  return opened === source;
}
