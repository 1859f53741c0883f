/** What the user has chosen for a liar to say. The command `choose` carries it. */
import type { Digest, ReplicaId, Slot, View } from './ids.ts';
import type { LieEdits } from './lie.ts';
import type { MessageSummary } from './present.ts';

/** A lie tells its two sides different things. */
export type Side = 'a' | 'b';

/** The messages of one liar that have this type, view and slot. They differ only in their value. */
export interface Statement {
  readonly type: string;
  /** Absent for a message that names none. The same holds for `slot`. */
  readonly view?: View;
  readonly slot?: Slot;
}

/** One version of a statement, with those who hear it. */
export interface ChosenVersion {
  readonly to: readonly ReplicaId[];
  /** The side that these replicas are on from now on. Absent: they keep their sides. */
  readonly side?: Side;
  /** The side whose message they hear. Absent: their own side. */
  readonly copyOf?: Side;
  /** The liar changes that message before it sends it. */
  readonly edits?: LieEdits;
}

export interface Choice extends Statement {
  readonly versions: readonly ChosenVersion[];
  /** The replicas that do not hear the statement. */
  readonly nothing?: readonly ReplicaId[];
  /** The liar keeps these requests, such as `c0/1`, from its protocol until a later one has arrived. */
  readonly putsOff?: readonly string[];
  /** The choice also holds for what the liar says later. */
  readonly stands?: boolean;
  /** The page has made this choice, so that both values are sent. The user has not changed it. */
  readonly preselected?: boolean;
  /** These values get their letters first, in this order. They change nothing in the run. */
  readonly values?: readonly Digest[];
}

/** The rule that records a version of a chosen statement, whether or not anybody hears it. */
export const CHOSEN_RULE = 'lie/chosen';

export function statementOf({ type, view, slot }: MessageSummary): Statement {
  return { type, ...(view !== null && { view }), ...(slot !== null && { slot }) };
}

export function isSameStatement(one: Statement, other: Statement): boolean {
  return one.type === other.type && one.view === other.view && one.slot === other.slot;
}
