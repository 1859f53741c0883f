/** The numbers of the story's turning points, under the playhead. A press on one goes to its moment. */
import type { ReactNode, Ref } from 'react';
import { withoutMarks } from '../../../session/narration/text/values.ts';
import { PointNumber } from '../../parts/point-number.tsx';
import { usePage } from '../../store/hooks/use-store.ts';
import type { ShownPoint } from '../../store/hooks/use-turning-points.ts';
import { goToPoint } from '../../store/playback/go-to-time.ts';
import { useNamed } from '../../widgets/names.ts';

interface PointMarksProps {
  readonly points: readonly ShownPoint[];
  /** The scrubber places the children of this element whenever it paints. */
  readonly ref: Ref<HTMLDivElement>;
}

/** The keyboard and screen readers have the story's list and Skip ahead instead. */
export function PointMarks({ points, ref }: PointMarksProps): ReactNode {
  const named = useNamed();
  const { store } = usePage();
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
