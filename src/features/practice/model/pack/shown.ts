/**
 * The parts in which practice shows a replica's state and a message, as plain data. A `value` is the letter
 * that a value has in the whole run, or a short word such as "nil" or "no-op".
 */

/** A variable of the replica. Its value stands before its text: "lock: A since round 0". */
export interface SeatFact {
  readonly name: string;
  readonly value?: string;
  readonly text: string;
}

/** Votes by replica, a log by slot, or a list of reports. It has at most seven columns. */
export interface SeatTable {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly { readonly label: string; readonly cells: readonly SeatCell[] }[];
}

/** A cell without values and text is empty. A liar's cell can have two values. */
export interface SeatCell {
  readonly values: readonly string[];
  readonly text: string;
}

/** What a message says. Its value stands before its text: "B view 0, slot 1". */
export interface SeatContent {
  readonly value?: string;
  readonly text: string;
  /** The entries or reports that it carries. */
  readonly table?: SeatTable;
}
