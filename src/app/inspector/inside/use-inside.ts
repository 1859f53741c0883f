/** Asks the engine about the selected replica. During Play it asks only a few times a second. */
import { useEffect, useState } from 'react';
import type { Inside } from '../../../session/inspection/inside/inside.ts';
import { useEngine, usePage } from '../../store/hooks/use-store.ts';
import { runKey } from '../../store/state/run-key.ts';
import { selectPlaying } from '../../store/state/state.ts';

const PLAY_INTERVAL_MS = 250;

/** The last answer stays until the next one arrives, and at most one question is open at a time. */
export function useInside(isVisible: boolean): Inside | null {
  const { store } = usePage();
  const engine = useEngine();
  const [inside, setInside] = useState<Inside | null>(null);
  useEffect(() => {
    if (!isVisible) return;
    let [asked, isWaiting, isMounted] = ['', false, true];
    const update = async (): Promise<void> => {
      const { frame, info, selection, pinnedSlot } = store.getState();
      if (isWaiting || !isMounted || frame === null || info === null) return;
      const replica = frame.viewer ?? (selection?.kind === 'replica' ? selection.replica : 0);
      const key = `${replica} ${frame.cursor} ${pinnedSlot} ${info.generation} ${runKey(info)}`;
      if (key === asked) return;
      [asked, isWaiting] = [key, true];
      const answer = await engine.inside(frame.cursor, replica, pinnedSlot);
      setInside('problem' in answer ? null : answer);
      if (selectPlaying(store.getState()))
        await new Promise((resume) => setTimeout(resume, PLAY_INTERVAL_MS));
      isWaiting = false;
      void update();
    };
    void update();
    const unsubscribe = store.subscribe(update);
    return () => {
      isMounted = false;
      unsubscribe();
    };
  }, [store, engine, isVisible]);
  return inside;
}
