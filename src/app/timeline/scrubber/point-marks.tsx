/** The numbers of the story's turning points, under the playhead. A press on one goes to its moment. */
import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import { withoutMarks } from '../../../session/narration/text/values.ts';
import { PointNumber } from '../../parts/point-number.tsx';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import { type ShownPoint, useTurningPoints } from '../../store/hooks/use-turning-points.ts';
import { goToPoint } from '../../store/playback/go-to-time.ts';
import { useNamed } from '../../widgets/names.ts';
import type { Scene } from '../scene/scene.ts';
import { faultsInSight } from './draw.ts';
import type { ScrubberLayer } from './layer.ts';

/** The room for one mark, CSS px. */
const MARK_WIDTH = 21;
/** A mark that would stand further than this from its time is left out, CSS px. */
const MAX_SHIFT = 3 * MARK_WIDTH;

interface PointMarksProps {
  readonly layer: ScrubberLayer;
  readonly zoom: number;
}

/** The keyboard and screen readers have the story's list and Skip ahead instead. */
export function PointMarks({ layer, zoom }: PointMarksProps): ReactNode {
  const named = useNamed();
  const { store, loop } = usePage();
  const ref = useRef<HTMLDivElement>(null);
  const told = useTurningPoints().points;
  // The diagram ends with the last event that is simulated.
  const length = useUi(({ info }) => info?.length ?? 0);
  const points = useMemo(() => told.filter(({ cursor }) => cursor <= length), [told, length]);
  useEffect(() => {
    // The scrubber has registered earlier, so its scene is that of this frame.
    return loop.paint(() => {
      if (ref.current && layer.painting) placeMarks(ref.current, points, layer.painting.scene, zoom);
    });
  }, [loop, layer, points, zoom]);
  return (
    <div className="scrubber-points" ref={ref} aria-hidden="true">
      {points.map((point) => (
        <span
          key={point.id}
          title={named(withoutMarks(point.text))}
          hidden
          onPointerDown={(press) => {
            press.stopPropagation();
            void goToPoint(store, point);
          }}
        >
          <PointNumber point={point} />
        </span>
      ))}
    </div>
  );
}

/** Moves each child to the time of its point. It makes room for a fault and for later marks. */
function placeMarks(parent: HTMLElement, points: readonly ShownPoint[], scene: Scene, zoom: number): void {
  const { head, along, pitch } = scene.geometry;
  // A strip has one lane, which the marks share with the faults.
  const faults = pitch > 0 ? [] : faultsInSight(scene).map((fault) => fault.along);
  faults.sort((a, b) => b - a);
  let free = along - MARK_WIDTH / 2;
  for (const [index, { at }] of [...points.entries()].reverse()) {
    const element = parent.children[index];
    if (!(element instanceof HTMLElement) || !scene.axis.map) continue;
    const wanted = scene.view.applyX(scene.axis.map.position(at));
    let x = Math.min(wanted, free);
    for (const fault of faults) {
      const hasRoomBefore = fault - MARK_WIDTH >= head;
      if (Math.abs(fault - x) < MARK_WIDTH) x = fault + (hasRoomBefore ? -MARK_WIDTH : MARK_WIDTH);
    }
    element.hidden = x < head || x > free || wanted > along || wanted - x > MAX_SHIFT;
    element.style.transform = `translateX(${(x * zoom).toFixed(1)}px)`;
    if (!element.hidden) free = x - MARK_WIDTH;
  }
}
