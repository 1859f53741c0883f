/** Scrolls the story to its new lines, and keeps the newest fault and the line of the playhead in view. */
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

/** Once the next line scrolls beneath the pinned fault, that shows only its first line. */
export function shrinkPinnedFault({ currentTarget: list }: { readonly currentTarget: HTMLElement }): void {
  const fault = list.querySelector<HTMLElement>('[data-pinned]');
  if (fault === null) return;
  const nextTop = fault.nextElementSibling?.getBoundingClientRect().top ?? Infinity;
  const coversNext = fault.getBoundingClientRect().bottom > nextTop + 1;
  fault.toggleAttribute('data-shrunk', coversNext && !staysWhole(fault, list));
}

/** The line "Without it" ends the fault's row, so the row shrinks only if it leaves no room for another. */
function staysWhole(fault: Element, list: HTMLElement): boolean {
  const leavesRoom = fault.clientHeight + measureFirstLine(fault) <= list.clientHeight;
  return leavesRoom && fault.querySelector('.fault-effect') !== null;
}

/** The fault's icon is as high as its first line. */
function measureFirstLine(fault: Element | null): number {
  return fault?.querySelector('svg')?.clientHeight ?? 0;
}

/** The newest fault is pinned to an edge of the list, where it must cover neither that line nor the focus. */
function showCurrentLine(list: HTMLElement): void {
  const fault = list.querySelector('[data-pinned]');
  const height = fault?.clientHeight ?? 0;
  const heightAtTop = fault && staysWhole(fault, list) ? height : measureFirstLine(fault);
  list.style.scrollPaddingBlock = `${heightAtTop}px ${height}px`;
  shrinkPinnedFault({ currentTarget: list });
  const line = list.querySelector('[aria-current="step"]')?.getBoundingClientRect();
  if (line === undefined) return;
  const isAfterFault = list.querySelector('[data-pinned] ~ li > [aria-current="step"]') !== null;
  const { top, bottom } = list.getBoundingClientRect();
  const roomAbove = line.top - top - (isAfterFault ? heightAtTop : 0);
  const hiddenBelow = line.bottom - bottom + (isAfterFault ? 0 : height);
  list.scrollTop += Math.min(roomAbove, Math.max(0, hiddenBelow));
}
