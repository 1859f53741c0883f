/** The ways in which the condition of a run can change, as data. Each becomes one line of the story. */
import type { Because } from '../../core/kernel/effect.ts';
import type { Digest, ReplicaId, Slot, TimeUs } from '../../core/kernel/ids.ts';
import type { Request } from '../../core/kernel/message.ts';
import type { Leader } from '../../core/sim/leadership.ts';
import type { Violation } from '../frames/outcome.ts';
import type { Timeout } from '../history/condition-log.ts';

/** What is wrong with one replica. `muted`: all that it sends is dropped. */
export interface Trouble {
  readonly kind: 'down' | 'paused' | 'silent' | 'muted' | 'cut-off' | 'delayed' | 'lying' | 'behind';
  readonly replica: ReplicaId;
}

/** One value of a liar, and who got it. */
export interface Version {
  readonly value: Digest;
  readonly receivers: readonly ReplicaId[];
  /** True if all of them are down. */
  readonly isUnheard: boolean;
}

type Who = { readonly who: readonly ReplicaId[] };

export interface TimedOut extends Timeout, Who {
  readonly kind: 'timeout';
  /** `lone`: the others go on without them. `futile`: no quorum can form anyway. */
  readonly reach: 'view' | 'lone' | 'futile';
  /** True if other replicas are still waiting in this view. */
  readonly areFirst: boolean;
  readonly cause?: Trouble | undefined;
  /** True if the cause has ended during the wait. */
  readonly isOver?: boolean;
}

export type Change =
  | { readonly kind: 'harm' | 'invariant'; readonly violation: Violation }
  | { readonly kind: 'no-quorum'; readonly causes: readonly Trouble[]; readonly needed: number }
  | { readonly kind: 'quorum' }
  /** With a liar, the faults may exceed what the protocol tolerates although a quorum runs. */
  | { readonly kind: 'unsafe' | 'unsure'; readonly causes: readonly Trouble[] }
  | { readonly kind: 'lost-candidate' | 'isolated-leader'; readonly cause: Trouble }
  | TimedOut
  /** In a protocol whose views end by the clock. */
  | { readonly kind: 'empty-view'; readonly view: number; readonly cause: Trouble }
  | { readonly kind: 'leader'; readonly leader: Leader; readonly isFirst: boolean; readonly carried?: Digest }
  | { readonly kind: 'unstable' }
  | ({ readonly kind: 'rule'; readonly says: string; readonly because: Because } & Who)
  | {
      readonly kind: 'equivocation';
      readonly liar: ReplicaId;
      readonly type: string | null;
      readonly versions: readonly Version[];
    }
  | { readonly kind: 'lie'; readonly liar: ReplicaId; readonly rule: string; readonly because: Because }
  | { readonly kind: 'lie-fails'; readonly winner: Digest | null; readonly slot: Slot }
  | { readonly kind: 'proposal'; readonly replica: ReplicaId; readonly value: Digest }
  | ({
      readonly kind: 'decision';
      readonly value: Digest | null;
      readonly slot: Slot;
      /** The replicas that cannot take part. */
      readonly without: readonly ReplicaId[];
      /** How long nothing was decided, after a stall that no other line tells. */
      readonly stall: TimeUs | undefined;
    } & Who)
  | { readonly kind: 'all-decided' }
  | ({ readonly kind: 'behind'; readonly value: Digest } & Who)
  | ({ readonly kind: 'caught-up'; readonly isCopied: boolean } & Who)
  | ({ readonly kind: 'corrupted' | 'repaired' } & Who)
  | { readonly kind: 'ignored' | 'held-back'; readonly replica: ReplicaId; readonly request: Request }
  | {
      readonly kind: 'resent';
      readonly requests: readonly Request[];
      readonly isExecuted: boolean;
      readonly cause: Trouble | undefined;
    }
  | ({ readonly kind: 'discarded'; readonly values: readonly Digest[] } & Who)
  /** `holder` is another block with all its waiting payments. */
  | { readonly kind: 'abandoned'; readonly block: Digest; readonly holder: Digest | undefined }
  | { readonly kind: 'answer'; readonly request: Request; readonly wait: TimeUs }
  | {
      readonly kind: 'late';
      /** The one that has waited longest. */
      readonly request: Request;
      readonly wait: TimeUs;
      readonly count: number;
      /** False if they might have taken as long without any fault. */
      readonly isCertain: boolean;
    };
