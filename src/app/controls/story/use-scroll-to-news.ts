/** Scrolls the story to its new lines, but no further than keeps the line of the playhead in view. */
import { type RefObject, useEffect, useRef } from 'react';

/** @param current the id of the turning point at the playhead */
export function useScrollToNews(lineCount: number, current?: string): RefObject<HTMLDivElement | null> {
  const body = useRef<HTMLDivElement>(null);
  const countBefore = useRef(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another point is another element to show.
  useEffect(() => {
    const list = body.current;
    if (list === null) return;
    if (lineCount > countBefore.current) list.scrollTop = list.scrollHeight;
    countBefore.current = lineCount;
    // The newest fault sticks to an edge of the list, where it must not cover the line or the focus.
    const covered = list.querySelector('.fault-row.is-newest')?.clientHeight ?? 0;
    list.style.scrollPaddingBlock = `${covered}px`;
    const row = list.querySelector('[aria-current="step"]')?.getBoundingClientRect();
    if (row === undefined) return;
    const { top, bottom } = list.getBoundingClientRect();
    list.scrollTop += Math.min(Math.max(0, row.bottom - bottom + covered), row.top - top - covered);
  }, [lineCount, current]);
  return body;
}
