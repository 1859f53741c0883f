/** The number of a turning point, as the story and the marks under the playhead both draw it. */
import type { ReactNode } from 'react';
import type { ShownPoint } from '../store/hooks/use-turning-points.ts';
import './point-number.css';

export function PointNumber({ point }: { readonly point: ShownPoint }): ReactNode {
  const { number, isFuture, isHarm } = point;
  return (
    <span className="point-number" data-future={isFuture || undefined} data-harm={isHarm || undefined}>
      {number}
    </span>
  );
}
