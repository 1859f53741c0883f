/** The gestures by which the user adds and moves faults on the diagram of a whole run. */
import type { ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import type { FaultTool } from './fault-tools.ts';

/** The start or the end of a crash or a partition. */
export interface FaultEdge {
  /** The fault, and the number of the edge within it. */
  readonly id: string;
  readonly index: number;
  readonly tool: FaultTool;
  readonly edge: 'start' | 'end';
  readonly replicas: readonly ReplicaId[];
  /** Null for the end of a partition that never heals. */
  readonly at: TimeUs | null;
  /** The times between which it can move. Null is no limit. */
  readonly min: TimeUs;
  readonly max: TimeUs | null;
}

export type Gesture =
  /** With null, it leaves the edge out. That run has the past of every place to which the edge can move. */
  | { readonly kind: 'move'; readonly id: string; readonly index: number; readonly at: TimeUs | null }
  | { readonly kind: 'lane'; readonly tool: FaultTool; readonly replica: ReplicaId; readonly at: TimeUs }
  /** `at` is when the message is sent. */
  | { readonly kind: 'arrow'; readonly tool: FaultTool; readonly message: string; readonly at: TimeUs }
  | {
      readonly kind: 'partition';
      readonly side: readonly ReplicaId[];
      readonly at: TimeUs;
      readonly until: TimeUs | null;
    };
