/**
 * Computes the length of the scrubber in events. It has room beyond the known events; otherwise the playhead
 * would always be at the right end and jump back whenever the run grows. A finished run has a known
 * length.
 */

/** Shortest scrubber, and most free room. Dragging there waits until that many events are simulated. */
const MIN_LENGTH = 32;
const MAX_FREE = 1_024;

interface Known {
  /** First event of the scrubber. */
  readonly start: number;
  /** Event after the last one that is known. */
  readonly known: number;
  readonly ended: boolean;
}

export function stripEnd({ start, known, ended }: Known): number {
  if (ended) return Math.max(start + 1, known);
  const events = Math.max(MIN_LENGTH, known - start);
  const doubled = 2 ** Math.ceil(Math.log2(events));
  return start + Math.min(doubled, events + MAX_FREE);
}
