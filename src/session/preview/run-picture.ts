/** A run from its start to its end, as the enlarged diagram shows it. Plain data. */
import type { Endpoint, TimeUs } from '../../core/kernel/ids.ts';
import type { Frame } from '../frames/frame.ts';
import type { FaultEdge } from '../frames/gesture.ts';
import type { Outcome } from '../frames/outcome.ts';
import type { Arrows } from '../history/arrows.ts';
import type { LaneMark } from '../history/lane-marks.ts';
import type { TimelineMark } from '../history/timeline-mark.ts';
import type { RunInfo } from '../open/run-info.ts';

export interface RunPicture {
  readonly outcome: Outcome;
  /** The last moment. */
  readonly frame: Frame;
  readonly arrows: Arrows;
  readonly laneMarks: readonly LaneMark[];
  readonly story: readonly TimelineMark[];
  readonly rounds?: RunInfo['rounds'];
  /** The messages that commands have dropped. They have no arrow. */
  readonly dropped: readonly DroppedMessage[];
  /** What the replicas and clients lack during the long waits. */
  readonly waits: readonly LaneLabel[];
  /** The values that the replicas decide. */
  readonly decisions: readonly LaneLabel[];
  /** Where a replica takes over the state of another, in place of the decisions that it has missed. */
  readonly transfers: readonly LaneLabel[];
  /** What a gesture would do to the other faults, in sentences. Empty if it leaves them alone. */
  readonly sideEffects: string;
}

export interface DroppedMessage {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly sentAt: TimeUs;
  /** The cursor just after the command. */
  readonly cursor: number;
}

export interface LaneLabel {
  readonly lane: Endpoint;
  readonly at: TimeUs;
  readonly text: string;
}

export interface WholeRun {
  readonly picture: RunPicture;
  /** The outcome of the same run without faults. */
  readonly usual: Outcome;
  readonly edges: readonly FaultEdge[];
}
