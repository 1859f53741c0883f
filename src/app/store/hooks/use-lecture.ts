/**
 * The enlargement during a lecture: text is at least 20 px high in a window of 1280 px, and 30 px at 1920 px.
 */
import { useSyncExternalStore } from 'react';
import { useUi } from './use-store.ts';

/** Enlarges text of 12 px to 20 px at the design width. */
const ENLARGED = 1.67;
const DESIGN_WIDTH = 1280;

export function useLectureZoom(): number {
  const isOn = useUi((state) => state.isPresenting);
  const width = useSyncExternalStore(
    onResize,
    () => window.innerWidth,
    () => DESIGN_WIDTH,
  );
  return isOn ? ENLARGED * Math.max(1, width / DESIGN_WIDTH) : 1;
}

function onResize(changed: () => void): () => void {
  window.addEventListener('resize', changed);
  return () => window.removeEventListener('resize', changed);
}
