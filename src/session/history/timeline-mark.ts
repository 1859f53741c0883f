/** The marks on the scrubber, as data. */

import type { ReplicaId, Slot, TimeUs } from '../../core/kernel/ids.ts';
import type { Broken } from '../frames/frame.ts';

/** A run keeps its marks in ascending order of cursor. */
export interface TimelineMark {
  readonly kind: 'commit' | 'view' | 'fault' | 'violation' | 'accepted';
  /** The playhead position just after the event. */
  readonly cursor: number;
  readonly at: TimeUs;
  /** The slot of a commit, or the view of a view change. */
  readonly number?: number;
  /** The slot of a new view, if views begin at 0 in every slot. */
  readonly slot?: Slot;
  /** The leaders of the new view. */
  readonly leaders?: readonly ReplicaId[];
  readonly text: string;
  /** What a change of members will do to the cluster, if the run warned of it. */
  readonly warning?: string;
  /** The promise that a violation broke. */
  readonly broken?: Broken;
  /** The property of a violation that raises no alarm. */
  readonly violated?: string;
}

/** The view at the start of a run, which no mark reports. */
export type FirstView = Required<Pick<TimelineMark, 'number' | 'leaders'>> & Pick<TimelineMark, 'slot'>;
