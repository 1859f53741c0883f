/** Scrolls the story to its new lines, but no further than keeps the line of the playhead in view. */
import { type RefObject, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { usePage } from '../../store/hooks/use-store.ts';
import { getOutcomeStore } from '../../store/playback/outcome-store.ts';

/** @param current the id of the turning point at the playhead */
export function useScrollToNews(lineCount: number, current?: string): RefObject<HTMLDivElement | null> {
  const body = useRef<HTMLDivElement>(null);
  // The answer takes room from the list, and makes the faults longer.
  const hasAnswer = useStore(getOutcomeStore(usePage().store), ({ report }) => report !== null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: they stand for what the list holds.
  useEffect(() => {
    body.current?.scrollTo({ top: body.current.scrollHeight });
  }, [lineCount, hasAnswer]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: they stand for what the list holds.
  useEffect(() => {
    if (body.current !== null) showCurrentLine(body.current);
  }, [lineCount, hasAnswer, current]);
  return body;
}

/** The newest fault sticks to an edge of the list, where it must cover neither that line nor the focus. */
function showCurrentLine(list: HTMLElement): void {
  const covered = list.querySelector('.is-newest')?.clientHeight ?? 0;
  list.style.scrollPaddingBlock = `${covered}px`;
  const line = list.querySelector('[aria-current="step"]')?.getBoundingClientRect();
  if (line === undefined) return;
  const isAfterFault = list.querySelector('.is-newest ~ li > [aria-current="step"]') !== null;
  const { top, bottom } = list.getBoundingClientRect();
  const roomAbove = line.top - top - (isAfterFault ? covered : 0);
  const hiddenBelow = line.bottom - bottom + (isAfterFault ? 0 : covered);
  list.scrollTop += Math.min(roomAbove, Math.max(0, hiddenBelow));
}
