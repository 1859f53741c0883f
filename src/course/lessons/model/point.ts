/** The point of a beat, and where its parts are drawn. A part that the picture already shows has no place. */
import type { Explanation, QuorumGroup, ShownPart } from '../../../session/frames/reason.ts';

export interface PlacedExplanation extends Explanation {
  /** They are outlined on the ring, or on the rows of a board that is shown alone. */
  readonly groups: readonly PointGroup[];
  /** The parts that stand in a strip below the picture. */
  readonly boxed: readonly ShownPart[];
}

/** Its `value` is the name of a value, and not a digest. */
export interface PointGroup extends QuorumGroup {
  /** The threshold, if the group is counted against one. */
  readonly needed?: number;
}
