/**
 * Chooses the deliveries after which Deliver stops. The choice depends only on the trace, so Back and a
 * reload find the same stops.
 */
import type { PageRun } from '../run/page-run.ts';
import { type Delivery, deliveriesBefore } from './deliveries.ts';
import { findRepetitions } from './repeated-slots.ts';

export interface Approach {
  /** The deliveries between the last stop and the one that leads to the cursor. */
  readonly passed: readonly Delivery[];
  /** The cursor of the last stop. */
  readonly lastStop: number;
  /** True if Deliver stops after the delivery that leads to the cursor. */
  readonly isStop: boolean;
}

/** How Deliver comes to a cursor. It always stops at the end of a section, which limits one move. */
export function approachTo(run: PageRun, cursor: number): Approach {
  const deliveries = deliveriesBefore(run, cursor);
  const repetitions = findRepetitions(run, deliveries);
  const stops = deliveries.map((delivery) => delivery.isBeforeBreak || !repetitions.has(delivery));
  const first = stops.slice(0, -1).lastIndexOf(true) + 1;
  return {
    passed: deliveries.slice(first, -1),
    lastStop: deliveries[first]?.start ?? 0,
    isStop: stops.at(-1) ?? true,
  };
}
