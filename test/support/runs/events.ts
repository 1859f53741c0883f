/** Counts the events that this process simulates. Unlike time, their number is the same on every machine. */
import { Engine } from '../../../src/core/sim/engine.ts';

/** Yields items until the work on them has simulated this many events. A run that has begun is finished. */
export function* untilEvents<T>(maxEvents: number, items: Iterable<T>): Generator<T> {
  const { record } = Engine.prototype;
  let events = 0;
  // A spy of Vitest would keep every event in memory.
  Engine.prototype.record = function (...args) {
    events += 1;
    record.apply(this, args);
  };
  try {
    for (const item of items) {
      if (events >= maxEvents) return;
      yield item;
    }
  } finally {
    Engine.prototype.record = record;
  }
}
