/**
 * A message type as data: its fields, who signs it, how it looks and what it says. The check of its form, the
 * text that the signature covers, the votes in it, its line in the feed and the edits of a liar follow from
 * this description.
 */
import type { CardLayout } from '../../../core/kernel/grammar.ts';
import type { Digest, ReplicaId, Signature, Slot, View } from '../../../core/kernel/ids.ts';
import type { MessageStyle } from '../../../core/kernel/present.ts';

/** A field whose value has the type `T`. */
export type Field<T = unknown> = FieldKind & {
  /** Only for the type checker: no field has this member. */
  readonly holds?: T;
  /** The signature does not cover the field, because it covers a digest of it. */
  readonly attached?: true;
};

export type FieldKind =
  | { readonly kind: 'number'; readonly least: number; readonly most: number; readonly isReplica?: true }
  | { readonly kind: 'flag' }
  | { readonly kind: 'choice'; readonly choices: readonly string[] }
  /** `of` says what the digest names, in the protocol's word: "value", "state", "block". */
  | { readonly kind: 'digest'; readonly of: string }
  | { readonly kind: 'request'; readonly optional: boolean }
  | { readonly kind: 'message'; readonly of: readonly MessageType[] }
  | { readonly kind: 'record'; readonly fields: Fields }
  | { readonly kind: 'list'; readonly of: Field; readonly most: Most }
  /** A set of replicas as hex digits, as `maskToHex` writes it. */
  | { readonly kind: 'replicas' }
  /** Any other value, with its own check. `cannot` says why a liar cannot change it. */
  | { readonly kind: 'data'; is(value: unknown): boolean; readonly cannot: string };

export type Fields = Readonly<Record<string, Field>>;

/** The most members of a list: a number, one per replica, or one per slot of the window. */
export type Most = number | 'replicas' | 'window';

/** The value of a record with these fields. */
export type ValuesOf<F extends Fields> = {
  readonly [K in keyof F]: F[K] extends Field<infer T> ? T : never;
};

/** How a message looks and reads. `M` is the message. */
export interface Looks<M> extends Omit<MessageStyle, 'type' | 'variantOf'> {
  /**
   * The message in one line, with blanks: "VOTE epoch {epoch}, {value}". A blank names a field, or the value
   * that the message speaks for. A list is written as its length; `{payload:request}` reads "2 requests", and
   * the flag `{active:active}` "active" or "not active".
   */
  readonly text: string;
  /** The digest that the message speaks for. Absent or null: the field `digest`, if there is one. */
  value?(message: M): Digest | null;
  /** The slot of that value. Absent or null: the field `slot`, if there is one. */
  slot?(message: M): Slot | null;
  /** The values in the reports, certificates or entries inside it, oldest first. The stage shows them. */
  carries?(message: M): readonly Digest[];
  /** The message's view. Absent: the field that the protocol calls its view, if there is one. */
  view?(message: M): View;
  /** True when the message says "nothing", such as an empty block. */
  isEmpty?(message: M): boolean;
  /** The word beside such a message in the picture: "no" for a refusal. */
  readonly emptyWord?: string;
  /** Some messages of the type mean something else, so readers see them under another type: pre-votes. */
  readonly variant?: Pick<MessageStyle, 'type' | 'says'> & { is(message: M): boolean };
  /** The types that this unsigned message only passes on. Standing rules and lies catch them in it. */
  readonly relays?: readonly string[];
  /** The list whose length the stage draws as pips. */
  readonly pips?: string;
  /** The words on the card that a click on the message opens. Absent: the names of its fields. */
  readonly card?: CardLayout;
  /** The message is a vote: a replica that signs two different ones for one place is convicted. */
  readonly vote?: true;
  /** Every replica proposes such a value in each view. Only two of one signer are rivals. */
  readonly fromEach?: true;
  /** What the signature covers. Absent: the fields in their order, without the attached ones. */
  covers?(message: M): readonly (string | number)[];
}

/** A type of message, as `signed` and `unsigned` make it. */
export interface MessageType<
  Type extends string = string,
  F extends Fields = Fields,
  Signed extends boolean = boolean,
> {
  readonly type: Type;
  readonly fields: F;
  /** True if the sender signs the message. It then has the members `replica` and `signature`. */
  readonly signed: Signed;
  readonly looks: Looks<never>;
}

/**
 * Declares a message that its sender signs. Receivers can show it to others. It gets the members `replica`,
 * which is the signer, and `signature`.
 */
export function signed<const T extends string, const F extends Fields>(
  type: T,
  fields: F,
  looks: Looks<MessageOf<MessageType<T, F, true>>>,
): MessageType<T, F, true> {
  return { type, fields, signed: true, looks };
}

/** Declares a message without a signature. The receiver verifies what it carries. */
export function unsigned<const T extends string, const F extends Fields>(
  type: T,
  fields: F,
  looks: Looks<MessageOf<MessageType<T, F, false>>>,
): MessageType<T, F, false> {
  return { type, fields, signed: false, looks };
}

/** `MessageOf<typeof VOTE>` is the type of a VOTE, with its fields. */
export type MessageOf<D extends MessageType> =
  D extends MessageType<infer Type, infer F, infer Signed>
    ? Flat<{ readonly type: Type } & ValuesOf<F> & (Signed extends true ? SignedBy : unknown)>
    : never;

export interface SignedBy {
  readonly replica: ReplicaId;
  readonly signature: Signature;
}

/** Shows a type as one list of members. */
type Flat<T> = { [K in keyof T]: T[K] };
