/** The data behind the picture of a rollup, in the lab and in lessons. */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import { limits } from '../model/bridge/limits.ts';
import type { Gains } from '../model/play/scripts.ts';
import type { BatchState, DialKind } from '../text/picture.ts';
import type { RollupSide, RollupStep } from '../text/rollup.ts';
import type { Bisection } from './bisection.ts';

export interface Scene {
  /** It is `none` until a batch with payments is posted. */
  readonly batch: BatchState;
  readonly content: BatchContent | null;
  /** The rest of the challenge window. It stops counting when the batch ends. */
  readonly window: number;
  /** The disputed ranges so far, beginning with the whole batch. */
  readonly searches: readonly Bisection[];
  /** Null until the replicas have executed the disputed step. */
  readonly judged: JudgedStep | null;
  /** What decides the story if no root is disputed. */
  readonly dial: Dial | null;
  readonly bonds: Readonly<Partial<Record<RollupSide, bigint>>>;
  /** Null until the batch has ended. */
  readonly end: Gains | null;
}

export interface BatchContent {
  readonly payments: number;
  readonly root: Digest;
  /** The first two transfers, and the largest if it is another one. Null while the payments are hidden. */
  readonly samples: readonly RollupStep[] | null;
}

export interface JudgedStep {
  /** The root that the replicas' program gives for the step. */
  readonly root: Digest;
  readonly isOutdated: boolean;
}

export interface Dial {
  readonly kind: DialKind;
  readonly count: number;
  readonly total: number;
}

/** Both hashes are null while the replica is down. */
export interface ReplicaRoots {
  readonly id: ReplicaId;
  /** The newest root of the rollup in this replica's ledger. */
  readonly root: Digest | null;
  /** The hash of its whole ledger. */
  readonly hash: Digest | null;
}

export const emptyScene: Scene = {
  batch: 'none',
  content: null,
  window: Number(limits.challengeTicks),
  searches: [],
  judged: null,
  dial: null,
  bonds: {},
  end: null,
};

export const hasEnded = ({ batch }: Scene): boolean => batch === 'final' || batch === 'taken back';
