/**
 * Says when a replica that lost its disk counts as correct again. Such a replica follows the protocol. But it
 * has forgotten what it signed, and may now sign the opposite. So it counts as faulty until that is
 * impossible. Each protocol defines this moment. The assumptions of safety go on counting it even then.
 */
import type { ReplicaId, Slot, View } from '../ids.ts';
import type { Message } from '../message.ts';

/** When a replica that lost its disk counts as correct again for liveness. */
export interface LostDiskRule {
  /** The view that the sender commits itself to with this message; 0 if none. */
  viewOf(message: Message, sender: ReplicaId): View;
  /** True when no statement from before the loss can contradict the replica's later statements. */
  isOver(forgotten: LostProgress, regained: Regained): boolean;
}

/** For protocols that need every disk: a replica that lost its own never counts as correct again. */
export const neverOver: LostDiskRule = { viewOf: () => 0, isOver: () => false };

/** How far the replica had got before it lost its disks. */
export interface LostProgress {
  /**
   * The highest slot that it may have voted in. A new vote in a view below `view` can raise this number to
   * the vote's slot: the replica had already left that view, so the vote may contradict what it said then.
   */
  readonly slot: Slot;
  /** The highest view that it had committed itself to. */
  readonly view: View;
}

/** How far the replica has got with its new disk. */
export interface Regained {
  /** The highest stable checkpoint that a quorum of votes proves; 0 if none. */
  readonly stable: Slot;
  /** The highest view that it has committed itself to. */
  readonly view: View;
  /** The highest view in which one of the slots that the replica has executed was decided. */
  readonly decidedView: View;
  /** The highest slot that the replica has executed. */
  readonly decided: Slot;
}
