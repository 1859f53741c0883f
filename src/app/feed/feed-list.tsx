/**
 * The feed's lines, virtualised so that only visible lines are in the document. The list follows the playhead
 * until the reader scrolls away; a button then leads back.
 */
import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDown } from 'lucide-react';
import { type UIEvent, useEffect, useRef, useState } from 'react';
import type { FeedLine } from '../../session/frames/frame.ts';
import { onArrows } from '../widgets/arrows.ts';
import { Button } from '../widgets/button.tsx';
import { FeedRow } from './feed-row.tsx';

interface FeedListProps {
  readonly lines: readonly FeedLine[];
  /** The event just before the playhead; −1 at the start. */
  readonly current: number;
  /** Fetches earlier lines; null if the first line is already loaded. */
  readonly earlier: (() => void) | null;
}

/** The list counts as at its end within this distance, px. */
const near = 56;

export function FeedList({ lines, current, earlier }: FeedListProps) {
  const scroller = useRef<HTMLDivElement>(null);
  const rows = useVirtualizer({
    count: lines.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => 44,
    getItemKey: (index) => lines[index]?.event ?? index,
    overscan: 8,
  });
  const [active, setActive] = useState<number | null>(null);
  const last = lines.length - 1;
  const height = rows.getTotalSize();
  const [following, setFollowing] = useState(true);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new height or a new frame moves the end.
  useEffect(() => {
    if (following && last >= 0) rows.scrollToIndex(last, { align: 'end' });
  }, [following, last, current, height, rows.scrollRect?.height]);
  // Rendering and measuring also scroll the list, so only wheel, touch and pointer end the following.
  const onReaderScroll = () => {
    requestAnimationFrame(() => setFollowing(scroller.current === null || isAtEnd(scroller.current)));
  };
  const onScroll = ({ currentTarget }: UIEvent<HTMLElement>) => {
    if (isAtEnd(currentTarget)) setFollowing(true);
    if (currentTarget.scrollTop < 80) earlier?.();
  };
  const focusRow = (wanted: number) => {
    const index = Math.min(last, Math.max(0, wanted));
    setActive(index);
    setFollowing(index === last);
    rows.scrollToIndex(index);
    requestAnimationFrame(() =>
      scroller.current?.querySelector<HTMLElement>(`[data-row="${index}"]`)?.focus(),
    );
  };
  const stop = Math.min(active ?? last, last);
  return (
    <div className="feed-frame flex-fill">
      <div
        className="feed-scroll"
        ref={scroller}
        onScroll={onScroll}
        onWheel={onReaderScroll}
        onTouchMove={onReaderScroll}
        onPointerUp={onReaderScroll}
      >
        <ol
          className="feed-lines"
          aria-label="Events up to the playhead"
          style={{ height }}
          onKeyDown={onArrows({
            y: (by) => focusRow(stop + by),
            ends: (by) => focusRow(by > 0 ? last : 0),
          })}
        >
          {rows.getVirtualItems().map((row) => (
            <FeedRow
              key={row.key}
              line={lines[row.index]}
              index={row.index}
              count={lines.length}
              top={row.start}
              measure={rows.measureElement}
              current={lines[row.index]?.event === current}
              sameTime={lines[row.index - 1]?.at === lines[row.index]?.at}
              stop={row.index === stop}
            />
          ))}
        </ol>
      </div>
      {!following && (
        <Button look="feed-follow" onClick={() => setFollowing(true)}>
          <ArrowDown size={14} /> To the playhead
        </Button>
      )}
    </div>
  );
}

function isAtEnd(element: HTMLElement): boolean {
  return element.scrollHeight - element.scrollTop - element.clientHeight < near;
}
