/**
 * Evidence: signed statements that prove a replica faulty to a third party. A protocol lists the statements
 * in its messages, and says which of them an honest replica never signs, alone or together. The simulator
 * collects and judges them.
 */
import type { Digest, ReplicaId, View } from '../ids.ts';
import type { Message } from '../message.ts';

/** One signed object: a vote, or a longer statement such as a VIEW-CHANGE. */
export interface SignedStatement {
  readonly signer: ReplicaId;
  /** Message type. */
  readonly phase: string;
  readonly view: View;
  /** 0 when the statement is not about a slot. */
  readonly slot: number;
  /**
   * The value of a vote; null for a statement that is not a vote. Two different digests from one signer for
   * one phase, view and slot convict the signer.
   */
  readonly digest: Digest | null;
  /** The object that the signature covers. */
  readonly message: Message;
}

/** What signed messages prove against their signers. */
export interface EvidenceRules {
  /** All signed statements in a message: its own first, then those it carries. Never throws. */
  statements(message: Message): readonly SignedStatement[];
  /** The digest that the signature covers, and the signature itself, which may be any value. */
  seal(statement: SignedStatement): { readonly digest: Digest; readonly signature: unknown };
  /** What this statement alone proves, in a sentence without the signer's name; null if nothing. */
  alone(statement: SignedStatement): string | null;
  /** By phase: the phase with whose statements `together` compares a statement. Other phases are not kept. */
  readonly compared: Readonly<Record<string, string>>;
  /**
   * What two statements of one signer prove; null if nothing. Two different votes convict without this
   * function. Called once per pair.
   */
  together(
    first: SignedStatement,
    second: SignedStatement,
    heightOf: HeightOf,
    hasQuorum: HasQuorum,
    blockOf?: BlockOf,
  ): string | null;
  /**
   * Saves calls of `together`. A new statement is not compared with one whose view is not later and whose
   * `rank` is at most its own `agreesUpTo`. Absent: every pair is compared.
   */
  order?(statement: SignedStatement, heightOf: HeightOf, blockOf: BlockOf): StatementOrder;
  /** True if neither a lost disk nor a damaged state may get a replica convicted. */
  readonly convictsOnlyLiars?: true;
  /** The blocks in a message. Never throws. Absent when the protocol has no blocks. */
  blocks?(message: Message): readonly NamedBlock[];
  /** The position of a statement in the protocol's words: "in view 2 at slot 5". */
  place(statement: SignedStatement): string;
}

/** Where a statement stands among those of its signer, on a scale that the protocol chooses. */
export interface StatementOrder {
  readonly rank: number;
  /** The highest rank that it cannot contradict. */
  readonly agreesUpTo: number;
}

/** A block of a chain. Its digest identifies its content, so it needs no signature. */
export interface NamedBlock {
  readonly digest: Digest;
  /** Null for the first block of a chain. */
  readonly parent: Digest | null;
  /** Absent if the evidence does not read it. */
  readonly view?: View;
}

/** The parent and the view of a block; undefined while no correct replica has seen it. */
export type BlockOf = (block: Digest) => Omit<NamedBlock, 'digest'> | undefined;

/** The length of the chain that ends in this block; null while some of its blocks are unknown. */
export type HeightOf = (block: Digest) => number | null;

/**
 * True if a quorum may have signed this vote. A replica that voted twice counts for every value. With
 * `since`, any one view from that one up to the vote's is enough.
 */
export type HasQuorum = (
  vote: Pick<SignedStatement, 'phase' | 'view' | 'slot' | 'digest'>,
  since?: View,
) => boolean;

/** A replica that its own signed statements convict. */
export interface Accusation {
  readonly replica: ReplicaId;
  /** One sentence: what the replica signed, and why an honest replica does not. */
  readonly because: string;
  /** One or two signed messages: the proof. */
  readonly statements: readonly Message[];
  /** The event that completed the proof. */
  readonly event: number;
}
