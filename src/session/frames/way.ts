/** Frames along a stretch of a run, for a second stage beside the open one. */
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { Frame } from './frame.ts';

/** Takes the place of a branch's id for the run without a fault. The ids of branches begin at 1. */
export const WITHOUT_FAULT = 0;

export interface ListedFault {
  /** Its number among the faults of the commands, or a word for a setting. */
  readonly id: string;
  /** "R0’s crash" */
  readonly name: string;
  /** When it begins. Null for a setting, which holds for the whole run. */
  readonly at: TimeUs | null;
}

export interface FaultLeftOut {
  readonly fault: ListedFault;
  /** The other actions that are impossible without it, in words. */
  readonly leftOut: readonly string[];
}

/** Frames of another branch at the open branch's times. */
export interface WayBeside {
  /** In ascending order, at least one. */
  readonly frames: readonly Frame[];
}

/** Evenly spaced cursors from `first` to `last`, the last one included. */
export function evenCursors(first: number, last: number, max: number): number[] {
  const count = Math.max(1, Math.min(max, last - first + 1));
  if (count === 1) return [last];
  return Array.from({ length: count }, (_, index) =>
    Math.round(first + (index * (last - first)) / (count - 1)),
  );
}
