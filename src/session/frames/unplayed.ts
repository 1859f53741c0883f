/** What another protocol takes over from a run, and what it cannot play as it is written. */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { WrittenOption } from '../../core/kernel/options.ts';

export interface Unplayed {
  readonly lies: readonly ReplacedLie[];
  /** The number of acts on single messages and timers. Another protocol has others. */
  readonly messages: number;
  /** The titles of removed rules, which belong to one protocol. */
  readonly rules: readonly string[];
  /** The liars whose written or chosen messages are left out. */
  readonly forgers: readonly ReplicaId[];
  /** The number of further commands that mean nothing there. */
  readonly others: number;
  /** The settings that replace the other protocol's defaults. */
  readonly carried: readonly Setting[];
  /** Its own defaults that make its times differ from those of the first run. */
  readonly kept: readonly Setting[];
  /** The changed options that it does not have. */
  readonly ignored: readonly string[];
  /** The other protocol cannot begin with these weights, so each replica has one vote there. */
  readonly losesWeights?: true;
  /** The number of changes of members that it cannot make. Absent: none. */
  readonly changes?: number;
}

export interface Setting {
  /** As in a scenario file. */
  readonly name: string;
  readonly value: WrittenOption;
}

/** A lie that the other protocol does not have, or that means something else there. */
export interface ReplacedLie {
  readonly liars: readonly ReplicaId[];
  /** The command's name and parameters of the lie. */
  readonly lie: { readonly as: string } & Readonly<Record<string, unknown>>;
  /** What the lie does in the script's own protocol. */
  readonly title: string;
  /**
   * What the lie of the same name does in the other protocol; null: there is none, and the liar is silent.
   */
  readonly instead: string | null;
}
