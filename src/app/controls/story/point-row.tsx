/** One turning point of the story. It leads to its moment, whose caption gives the reason. */
import type { ReactNode } from 'react';
import { formatCount, inMs } from '../../format/names.ts';
import { PointNumber } from '../../parts/point-number.tsx';
import { withChips } from '../../parts/value-chip.tsx';
import { usePage } from '../../store/hooks/use-store.ts';
import type { ShownPoint } from '../../store/hooks/use-turning-points.ts';
import { goToPoint } from '../../store/playback/go-to-time.ts';
import { Button } from '../../widgets/button.tsx';

interface PointRowProps {
  readonly point: ShownPoint;
  /** True for the last point up to the playhead. */
  readonly isCurrent: boolean;
  readonly onLeave?: (() => void) | undefined;
}

export function PointRow({ point, isCurrent, onLeave }: PointRowProps): ReactNode {
  const { store } = usePage();
  const { at, text, repeats, isDeciding, isFuture } = point;
  const time = inMs(Math.round(at / 1000) * 1000);
  const go = (): void => {
    onLeave?.();
    void goToPoint(store, point);
  };
  return (
    <li>
      <Button
        look={`quiet story-point${isFuture ? ' is-future' : ''}`}
        aria-current={isCurrent && 'step'}
        onClick={go}
      >
        <PointNumber point={point} />
        {/* Spoken without a word between them, "5 820 ms" would be one number. */}
        <span className="visually-hidden">, at</span> <span className="story-time">{time}</span>{' '}
        <span>
          {isFuture && <span className="visually-hidden">Still to come: </span>}
          {withChips(text)}{' '}
          {repeats > 0 && <span className="story-tag">{formatCount(repeats, 'more time')}</span>}{' '}
          {isDeciding && <span className="story-tag">deciding moment</span>}
        </span>
      </Button>
    </li>
  );
}
