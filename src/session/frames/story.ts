/** The story of a run: its turning points, as plain data. */
import type { TimeUs } from '../../core/kernel/ids.ts';

export interface TurningPoint {
  /** The same in every run that shares the events up to this point. */
  readonly id: string;
  /** The event at which the run's condition changed. It orders the point among the faults. */
  readonly event: number;
  /** The moment that shows it, from which on it belongs to the past. */
  readonly cursor: number;
  readonly at: TimeUs;
  /** One line, in which the names of values are marked. */
  readonly text: string;
  /** How often the same trouble has come again since. Only this grows. */
  readonly repeats: number;
  readonly isHarm: boolean;
  /** True for the written moment at which a prepared run answers its question. */
  readonly isDeciding: boolean;
}

export interface Story {
  /** In the order of their cursors. */
  readonly points: readonly TurningPoint[];
  /** A sentence about the story as a whole, such as that the faults have changed nothing so far. */
  readonly remark: string | null;
}
