/** The point of a beat, and where its parts are drawn. A part that the picture already shows has no place. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import type { Reports } from '../../../../core/kernel/shown/reason.ts';
import type { Explanation, QuorumGroup, ShownPart } from '../../../../session/frames/reason.ts';

export interface PlacedExplanation extends Explanation {
  /** The replica that recorded it. Absent for written relations. */
  readonly replica?: ReplicaId;
  /** True if the groups are outlined on the rows of the board, and not on the ring. */
  readonly isOnRows: boolean;
  readonly groups: readonly PointGroup[];
  /** On a ring with accounts, each report stands at its sender. */
  readonly reports?: Reports | undefined;
  /** The parts that stand in a strip below the picture. */
  readonly boxed: readonly ShownPart[];
  /** The words after `point: so`, which also stand in the strip. Empty if there are none. */
  readonly conclusion: string;
}

/** Its `value` is the name of a value, and not a digest. */
export interface PointGroup extends QuorumGroup {
  /** The threshold, if the group is counted against one. */
  readonly needed?: number;
}
