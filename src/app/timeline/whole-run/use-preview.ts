/** Keeps the picture of the whole run, and that of the run under a gesture while the gesture lasts. */
import { useMemo, useRef, useState } from 'react';
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { FaultEdge, Gesture } from '../../../session/frames/gesture.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { WholeRun } from '../../../session/preview/run-picture.ts';
import { type AskState, useAsk } from '../../store/hooks/use-ask.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import { inParts } from '../../store/playback/in-parts.ts';
import { selectOutcomeKey } from '../../store/playback/run-end.ts';
import { selectCursor } from '../../store/state/state.ts';
import { createDragScale, type DragScale, layOutRun, type RunLayout } from './layout.ts';

/** An edge that the user holds. */
export interface Drag {
  readonly edge: FaultEdge;
  /** Where it is now. */
  readonly at: TimeUs | null;
  /** The pointer's position on the axis. Absent while keys move the edge. */
  readonly position?: number | undefined;
  /** The run that it belongs to. It ends when another one has arrived. */
  readonly of: WholeRun;
}

export interface Preview {
  readonly whole: WholeRun;
  /** The run as it is. */
  readonly rest: RunLayout;
  /** What to draw: the same, or the latest result of the drag. */
  readonly shown: RunLayout;
  /** True while a newer picture is on its way. */
  readonly isStale: boolean;
  /** False from the start of a drag until the picture of its result has come. A gesture must wait so long. */
  readonly isReady: boolean;
  readonly drag: Drag | null;
  /** The events so far of a drag's replay, once that has taken a while. Otherwise null. */
  readonly simulated: number | null;
  grab(edge: FaultEdge): Promise<DragScale>;
  moveTo(at: TimeUs, position?: number): void;
  /** Applies the drag as one action. */
  release(): void;
  cancel(): void;
}

export function useWholeRun(): AskState<WholeRun> {
  return useAsk(useUi(selectOutcomeKey), (_, inParts) => inParts.wholeRun());
}

/** Null until the first picture has come. */
export function usePreview(info: RunInfo, { value: whole, loading }: AskState<WholeRun>): Preview | null {
  const { engine, store } = usePage();
  // biome-ignore lint/correctness/useExhaustiveDependencies: each change that matters brings a new picture.
  const rest = useMemo(() => whole && layOutRun(whole.picture, info), [whole]);
  const [held, setHeld] = useState<Drag | null>(null);
  const [result, setResult] = useState<{ readonly drag: Drag; readonly layout: RunLayout } | null>(null);
  const [simulated, setSimulated] = useState<number | null>(null);
  const latest = useRef<Drag | null>(null);
  const isAsking = useRef(false);
  const drag = held?.of === whole ? held : null;
  const hold = (next: Drag | null): void => {
    latest.current = next;
    setHeld(next);
  };
  const play = async ({ edge, at }: Pick<Drag, 'edge' | 'at'>): Promise<RunLayout | null> => {
    const calls = inParts(engine, { progress: setSimulated, isStopped: () => latest.current === null });
    const picture = await calls.previewGesture(selectCursor(store.getState()), toGesture(edge, at));
    setSimulated(null);
    return 'problem' in picture ? null : layOutRun(picture, info);
  };

  // Only one request is outstanding, so a slow replay skips places and never holds the hand back.
  const asked = useRef<Drag | null>(null);
  const ask = (wanted: Drag | null): void => {
    if (wanted === null || wanted.at === wanted.edge.at) return;
    if (isAsking.current || isSamePlace(asked.current, wanted)) return;
    isAsking.current = true;
    asked.current = wanted;
    void play(wanted)
      .then((layout) => layout && setResult({ drag: wanted, layout }))
      .finally(() => {
        isAsking.current = false;
        ask(latest.current);
      });
  };

  if (whole === null || rest === null) return null;
  const isMoved = drag !== null && drag.at !== drag.edge.at;
  const dragged = isMoved && result?.drag.edge === drag.edge ? result : null;
  return {
    whole,
    rest,
    shown: dragged?.layout ?? rest,
    isStale: isMoved ? dragged?.drag.at !== drag.at : loading,
    isReady: drag === null && !loading,
    drag,
    simulated,
    async grab(edge) {
      setResult(null);
      asked.current = null;
      hold({ edge, at: edge.at, of: whole });
      const without = edge.at === null ? null : await play({ edge, at: null });
      return createDragScale(rest, without ?? rest, edge.at);
    },
    moveTo(at, position) {
      const now = latest.current;
      const isAllowed = now !== null && at >= now.edge.min && at <= (now.edge.max ?? at);
      if (!isAllowed) return;
      hold({ ...now, at, position });
      // The engine replays while the page draws the handle at its new place.
      ask(latest.current);
    },
    release() {
      const last = latest.current;
      if (last === null || last.at === last.edge.at) return hold(null);
      latest.current = null;
      // The picture of the drag stays until that of the new run has come.
      void store
        .getState()
        .actions.applyGesture(toGesture(last.edge, last.at))
        .then((isDone) => isDone || hold(null));
    },
    cancel: () => hold(null),
  };
}

function isSamePlace(one: Drag | null, other: Drag): boolean {
  return one?.edge === other.edge && one.at === other.at;
}

function toGesture({ id, index }: FaultEdge, at: TimeUs | null): Gesture {
  return { kind: 'move', id, index, at };
}
