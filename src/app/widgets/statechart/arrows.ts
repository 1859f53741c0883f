/** Decides how each arrow of a statechart runs and what its label says, before anything has a position. */
import type { ChartGraph, ChartMove } from '../../../core/kernel/present.ts';
import { timerName } from '../../../core/text/names.ts';
import { groupArrows, isWithin, listLeaves } from '../../../session/frames/charts.ts';

export interface Arrow {
  /**
   * `straight` joins neighbours, and `detour` passes below the states. `loop` returns to its state, and
   * `entry` comes from a state around it; both stand above their target.
   */
  readonly kind: 'straight' | 'detour' | 'loop' | 'entry';
  readonly moves: readonly ChartMove[];
  readonly from: string;
  readonly to: string;
  /** The positions in the row of the innermost states at which it starts and ends. */
  readonly start: number;
  readonly end: number;
  readonly lines: readonly string[];
}

/** The shortest come first. Loops and entries mean nothing without a label, so they need one. */
export function listArrows(graph: ChartGraph, hasLabels: boolean): readonly Arrow[] {
  const leaves = listLeaves(graph);
  const first = (outer: string): number => leaves.findIndex(({ path }) => isWithin(path, outer));
  const last = (outer: string): number => leaves.findLastIndex(({ path }) => isWithin(path, outer));
  const arrows: Arrow[] = [];
  for (const moves of groupArrows(graph.moves)) {
    const [{ from, to }] = moves;
    const lines = hasLabels ? [...new Set(moves.map(triggerName))] : [];
    if (from === null || isWithin(to, from) || isWithin(from, to)) {
      const kind = from === to ? 'loop' : 'entry';
      if (from === null) lines.push('in any state');
      const label = first(to) === last(to) ? lines : [lines.join(', ')];
      if (hasLabels) arrows.push({ kind, moves, from: to, to, start: 0, end: 0, lines: label });
      continue;
    }
    const [start, end] = first(from) < first(to) ? [last(from), first(to)] : [first(from), last(to)];
    const isFree =
      Math.abs(end - start) === 1 && !arrows.some((other) => other.start === start && other.end === end);
    arrows.push({ kind: isFree ? 'straight' : 'detour', moves, from, to, start, end, lines });
  }
  return arrows.sort((a, b) => Math.abs(a.end - a.start) - Math.abs(b.end - b.start));
}

export function triggerName({ on, timer }: ChartMove): string {
  return timer ? timerName(on) : on;
}

/**
 * An arrow's label stands in the gap after this position, where no line crosses it.
 */
export function labelGap({ start, end }: Arrow): number {
  return start < end ? start : start - 1;
}

/** An estimate for the widest of these lines in bold type of 12 px. */
export function textWidth(lines: readonly string[]): number {
  const widthOf = (letter: string): number => {
    if (/[ijl\s,.]/.test(letter)) return 3.5;
    if (/[frt-]/.test(letter)) return 5;
    return /[^mw]/.test(letter) && /[a-z\d]/.test(letter) ? 7.3 : 10.5;
  };
  return Math.ceil(
    Math.max(0, ...lines.map((line) => [...line].reduce((sum, letter) => sum + widthOf(letter), 0))),
  );
}
