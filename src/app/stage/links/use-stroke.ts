/**
 * A stroke while it is drawn. It starts after a few pixels and shows its effect; releasing the pointer
 * applies it, Escape cancels it.
 */

import { type PointerEvent as ReactPointerEvent, useRef, useState } from 'react';
import { useActions, usePage } from '../../store/hooks/use-store.ts';
import { selectPlaying } from '../../store/state/state.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import type { Layout } from '../../widgets/geometry/geometry.ts';
import { useWindowEvent } from '../../widgets/use-window-event.ts';
import { beginStroke, extendStroke, interpretStroke, type Stroke, type StrokeMeaning } from './stroke.ts';

/** Shorter strokes are clicks, px. */
const MIN_LENGTH = 8;
/** Minimum distance between two points, px. */
const PITCH = 4;

export interface ShownStroke extends StrokeMeaning {
  readonly points: readonly Point[];
}

export function useStroke(layout: Layout) {
  const { store } = usePage();
  const actions = useActions();
  const current = useRef<Stroke | null>(null);
  const drawn = useRef(false);
  const [shown, setShown] = useState<ShownStroke | null>(null);
  const drop = () => {
    current.current = null;
    setShown(null);
  };
  /** Escape during a stroke only cancels the stroke. */
  const onKey = (event: KeyboardEvent) => {
    if (shown === null || event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    drop();
  };
  useWindowEvent('keydown', onKey, true);
  // A second finger zooms.
  useWindowEvent('pointerdown', ({ isPrimary }) => isPrimary || drop(), true);

  return {
    shown,
    begin(at: Point, event: ReactPointerEvent) {
      drawn.current = false;
      current.current = beginStroke(at);
      event.currentTarget.setPointerCapture(event.pointerId);
    },
    /** True while a stroke is being drawn. */
    extend(to: Point): boolean {
      const { frame } = store.getState();
      const playing = selectPlaying(store.getState());
      const stroke = current.current;
      const last = stroke?.points.at(-1);
      if (stroke === null || last === undefined || frame === null) return false;
      const far = Math.hypot(to.x - last.x, to.y - last.y);
      if (far < (stroke.points.length === 1 ? MIN_LENGTH : PITCH)) return stroke.points.length > 1;
      if (playing) actions.pause();
      drawn.current = true;
      current.current = extendStroke(stroke, to, frame, layout);
      setShown({ points: current.current.points, ...interpretStroke(current.current, layout) });
      return true;
    },
    end() {
      // The last part of a quick stroke may not have been rendered yet.
      const acts = current.current ? interpretStroke(current.current, layout).acts : [];
      drop();
      const apply = store.getState().activeTool?.task?.onFault ?? actions.applyFault;
      if (acts.length > 0) void apply({ commands: acts });
    },
    cancel: drop,
    /** True once after a stroke, so that the click at its end selects nothing. */
    wasDrawn(): boolean {
      const was = drawn.current;
      drawn.current = false;
      return was;
    },
  };
}
