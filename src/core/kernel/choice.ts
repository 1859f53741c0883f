/** What the user has chosen for a liar to say. The command `choose` carries it. */
import type { ReplicaId, Slot, View } from './ids.ts';
import type { LieEdits } from './lie.ts';

/** The messages of one liar that have this type, view and slot. They differ only in their value. */
export interface Statement {
  readonly type: string;
  readonly view?: View;
  readonly slot?: Slot;
}

/** One version of a statement, with those who hear it. */
export interface ChosenVersion {
  readonly to: readonly ReplicaId[];
  /** The side of the liar's lie that these replicas are on from now on. Absent: they keep their sides. */
  readonly side?: 'a' | 'b';
  /** Absent: they hear what the lie tells their side. */
  readonly edits?: LieEdits;
}

export interface Choice extends Statement {
  readonly versions: readonly ChosenVersion[];
  /** The replicas that do not hear the statement. */
  readonly nothing?: readonly ReplicaId[];
  /** The choice also holds for what the liar says later. */
  readonly stands?: boolean;
}
