/** What a protocol's verdicts see of the simulator's record of signed votes. */
import type { Slot, TimeUs } from '../ids.ts';
import type { Message, Vote } from '../message.ts';
import type { EvidenceRules } from './evidence.ts';

/** Reads the signed statements in a message, as the protocol defines its messages. */
export type Read = EvidenceRules['statements'];

/** A vote that was sent. In an old slot, its message has only a type, and its times are unknown. */
export interface SentVote extends Vote {
  readonly message: Message;
  /** True if the signer never lied. */
  readonly isCorrect: boolean;
  readonly sentAt: TimeUs;
  /** By replica: when it arrives, unless a command changes that. Receivers can refuse what a liar sent. */
  readonly dueAt: readonly TimeUs[];
}

/** By slot: the votes sent there, in order. */
export type Heard = Map<Slot, readonly SentVote[]>;

/** The record of signed votes. Verdicts use it through `hearVotes`. */
export interface SignedVotes {
  readonly heard: Heard;
  /** How the verdicts read votes, the index of the last event that they read, and its new votes. */
  reading: { readonly read: Read; readonly event: number | null; readonly votes: readonly SentVote[] } | null;
  /** Records a sent vote. Returns false if it was sent before. */
  hear(vote: SentVote): boolean;
}
