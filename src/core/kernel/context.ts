/** The context of a replica's step: everything that a protocol learns from outside, besides its input. */
import type { Digest, Endpoint, ReplicaId, Signature, TimeUs } from './ids.ts';
import type { ProtocolOptions } from './options.ts';

/** The replica's id, the cluster's size, and the functions for signing and checking. */
export interface StepContext {
  /** The number of this replica, from 0. */
  readonly self: ReplicaId;
  /** n, the number of replicas. */
  readonly replicas: number;
  /** f, the most faults that the cluster tolerates. */
  readonly faults: number;
  /** The simulated time. */
  readonly now: TimeUs;
  /** The timeouts and other settings of the scenario. */
  readonly options: ProtocolOptions;
  /** Planted bugs: the names of removed rules. */
  readonly bugs: ReadonlySet<string>;
  /** True only when the page repeats a step to read its reasons. The step must not act differently. */
  readonly explains?: boolean;
  /** The next number in [0, 1) from one of this replica's own random streams. */
  draw(stream: string): number;
  /** A number in [0, 1) that is the same for all replicas. `coin` of the kit calls it. */
  common?(round: number): number;
  /** Signs with this replica's key. `sign` of the kit calls it. */
  sign(digest: Digest): Signature;
  /** True if the signer signed this digest. The kit checks every message so before its handler. */
  verify(signer: Endpoint, digest: Digest, signature: unknown): boolean;
  /** Recomputes the root of a snapshot from another replica; null when the snapshot is malformed. */
  verifySnapshot(snapshot: unknown): Digest | null;
}
