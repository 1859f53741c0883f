/**
 * The contract of the replicated application: a deterministic state machine with a state root. The ledger
 * implements it. Protocols and the simulator know only this contract.
 */
import type { Digest, Hex, Slot } from './ids.ts';
import type { OperationRow } from './operation.ts';

/** An immutable application state: plain data that only the application looks into. */
export type Snapshot = { readonly snapshot: 'opaque' };

export interface Application {
  /** State before the first slot. */
  readonly genesis: Snapshot;
  /** Executes one decided slot. Never throws: an operation that cannot be decoded gets a receipt. */
  execute(state: Snapshot, slot: Slot, operations: readonly Hex[]): Executed;
  /** The state after each operation of the same slot, for verdicts. */
  statesIn(state: Snapshot, slot: Slot, operations: readonly Hex[]): readonly Snapshot[];
  /** The state root. Two states have equal roots exactly when they are equal. O(1). */
  root(state: Snapshot): Digest;
  /** What the trace hash covers of a state that a replica writes to disk. Absent: all its bytes. */
  traced?(state: Snapshot): Digest;
  /** Recomputes the root of another replica's snapshot, hash by hash; null when it is malformed. */
  verify(snapshot: unknown): Digest | null;
  /** Changes one value without authorisation. This is a fault, not a transaction. */
  corrupt(state: Snapshot, damage: Damage): Corrupted | null;
  /** Decodes a receipt; null when the bytes are not a receipt. */
  readReceipt(receipt: Hex): ReceiptReading | null;
  /** A well-formed receipt with another outcome, for a liar's reply. Null if there is none. */
  falsifyReceipt?(receipt: Hex): Hex | null;
  /** Decodes an operation; null when the bytes are not one. */
  readOperation(operation: Hex): OperationReading | null;
  /** One line for the page that says what the operation asks for. */
  describeOperation(operation: Hex): string;
  /** The records of a state, for the page. */
  describe(state: Snapshot): ApplicationView;
  /** One balance, for the page: "75 USD". */
  balance(state: Snapshot, holding: Holding): string;
  /** The first balance that differs between two states; null for none. */
  differing(first: Snapshot, second: Snapshot): Holding | null;
}

/** What one account has of one asset. */
export interface Holding {
  readonly account: number;
  /** Absent: the first asset. */
  readonly asset?: string;
}

export interface OperationReading {
  /** "account 1 pays 25.00 USD to account 2" */
  readonly text: string;
  /** The same for readers who know the account that sends it: "25 USD to account 2". */
  readonly short: string;
  /** The account that sends it, and the number of its operations before this one. */
  readonly account: number;
  readonly nonce: string;
  /** Asks for the same again. */
  readonly row: OperationRow;
}

export interface ReceiptReading {
  /** 0 for success. */
  readonly code: number;
  readonly name: string;
  /** The code in a few words: "not enough balance". */
  readonly reason: string;
  /** The amount that was missing, in a refusal that names it: "8,119.46 USD". */
  readonly missing?: string;
  /** The new balance, in the receipt of a deposit: "1,000.00 USD". */
  readonly balance?: string;
}

export interface Executed {
  readonly state: Snapshot;
  /** One per operation, in order. */
  readonly receipts: readonly Hex[];
}

/** Values of the fields that the application declares as `damage`, and `delta` in smallest units. */
export type Damage = Readonly<Record<string, unknown>>;

export interface Corrupted {
  readonly state: Snapshot;
  /** "account 1: 100.00 becomes 101.00" */
  readonly note: string;
}

export interface ApplicationView {
  readonly root: Digest;
  /** One for each kind of record. */
  readonly tables: readonly StateTable[];
}

/** A Merkle proof: the path from an account's record up to the state root. */
export interface AccountProof {
  readonly account: number;
  /** The hash at the end of the account's path: its own record, another account's record, or nothing. */
  readonly leaf: Digest;
  readonly ends: 'record' | 'other' | 'nothing';
  /** From the leaf up: the sibling's hash, its side, and the hash of both together. */
  readonly steps: readonly {
    readonly side: 'left' | 'right';
    readonly sibling: Digest;
    readonly hash: Digest;
  }[];
  /** The state root, which the steps were checked against. */
  readonly root: Digest;
}

/** All records of one kind. */
export interface StateTable {
  /** What a record is: "account". */
  readonly name: string;
  /** The names of its values: "USD", "nonce". */
  readonly columns: readonly string[];
  readonly records: readonly StateRecord[];
}

export interface StateRecord {
  /** Tells it apart from others of its kind: "1". */
  readonly id: string;
  /** By column, as people read them: "1,000.00". */
  readonly values: readonly string[];
}
