/** Why a run cannot go on, and why a move of the playhead missed its goal, as data. */
import type { ReplicaId, TimeUs } from '../../core/kernel/ids.ts';

export type Ended =
  /** With `holdsMessages`, the run can go on once the user releases them. */
  | { readonly kind: 'nothing-left'; readonly holdsMessages?: true }
  | { readonly kind: 'limit'; readonly events: number }
  /** A host failed. The error is for whoever repairs it. */
  | { readonly kind: 'failed'; readonly error: string };

/** The last event broke this promise. */
export interface Alarm {
  readonly kind: 'broken';
  readonly property: string;
  readonly because: string;
}

export type StopReason =
  | Ended
  | Alarm
  /** A liar that the user controls is about to say something. */
  | { readonly kind: 'choice' }
  /** The move has arrived, but a fault has kept the replicas busy for so long that Play pauses. */
  | { readonly kind: 'endless'; readonly lasted: TimeUs }
  /** The user's faults keep a client waiting, and the replicas only repeat themselves. */
  | { readonly kind: 'stuck' }
  /** A replica cannot know what stopped the run. */
  | { readonly kind: 'unknown' }
  /** Everything asked for is done, before or after the playhead, and nothing of this kind came until then. */
  | { readonly kind: 'done'; readonly sought: Sought; readonly isAhead: boolean }
  | { readonly kind: 'missed'; readonly sought: Sought; readonly within: TimeUs };

/** What a move looks for. */
export interface Sought {
  readonly kind: string;
  /** The message type for `message`. */
  readonly type?: string;
  /** The replica for `replica`. */
  readonly target?: ReplicaId;
  /** The protocol's word for a view, if it has its own. */
  readonly viewWord?: string;
}
