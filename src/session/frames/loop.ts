/** A run that goes in circles, as the page shows it. */
import type { ReplicaId, TimeUs, View } from '../../core/kernel/ids.ts';
import type { LoopEntry } from '../../core/sim/report-types.ts';
import type { Explanation } from './reason.ts';

export interface LoopFrame extends LoopEntry {
  /** The repetitions between the first and the last one, which the diagram folds. */
  readonly middle: { readonly from: TimeUs; readonly to: TimeUs; readonly repeats: number };
}

/** One repetition of a loop. */
export interface LoopPeriod {
  /** The cursor at which it begins. */
  readonly cursor: number;
  /** Of a long period, only the first views. */
  readonly views: readonly FailedView[];
  readonly liars: readonly ReplicaId[];
  readonly remedy: LoopRemedy | null;
}

/** What may end a loop: the rules of the paper, or the crash of one of the proposers in a duel. */
export type LoopRemedy =
  | { readonly kind: 'rules'; readonly bugs: readonly string[] }
  | { readonly kind: 'crash'; readonly replica: ReplicaId };

export interface FailedView {
  readonly view: View;
  /** Who leads the view or tries to. Null if there is no such replica, or more than one. */
  readonly leader: ReplicaId | null;
  /** Why it fails, in the order in which things happen. */
  readonly steps: readonly FailureStep[];
}

export interface FailureStep extends Explanation {
  /** The message that has led to the step. */
  readonly arrival?: {
    readonly from: ReplicaId;
    readonly to: ReplicaId;
    readonly type: string;
    readonly isRefused: boolean;
  };
}

/** Where a remedy has led, and the caption for that moment. */
export interface LoopEnding {
  readonly cursor: number;
  readonly headline: string;
  readonly rest: string;
}
