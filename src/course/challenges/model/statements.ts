/** What replicas were told, as evidence against a liar. */
import type { Digest, ReplicaId, Slot } from '../../../core/kernel/ids.ts';

/** A proposal or a first vote that a replica has received in the first view. */
export interface Statement {
  readonly from: ReplicaId;
  readonly to: ReplicaId;
  readonly slot: Slot;
  readonly digest: Digest;
  /** "100 USD to account 2"; null if the value is no payment that a client has asked for. */
  readonly payment: string | null;
}

export function hasContradiction(statements: readonly Statement[]): boolean {
  return statements.some((one) =>
    statements.some(
      ({ from, slot, digest }) => from === one.from && slot === one.slot && digest !== one.digest,
    ),
  );
}
