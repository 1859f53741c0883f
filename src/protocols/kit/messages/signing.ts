/**
 * What the signature of a message covers, and how a replica signs its own messages. The signed text begins
 * with the type of the message, so a signature fits one type only. Lists and nested messages enter through
 * their digest.
 */
import type { StepContext } from '../../../core/kernel/context.ts';
import { digestOnce, fingerprint } from '../../../core/kernel/crypto/hash.ts';
import type { Digest } from '../../../core/kernel/ids.ts';
import type { Fields, MessageOf, MessageType, SignedBy, ValuesOf } from './definition.ts';

type Signer = Pick<StepContext, 'self' | 'sign'>;
type Signed = MessageType<string, Fields, true>;

const digests = new WeakMap<object, Digest>();

/** The digest that the signature of a message covers, computed once per object. */
export function signedDigest(definition: MessageType, message: object & Omit<SignedBy, 'signature'>): Digest {
  let digest = digests.get(message);
  if (digest === undefined) {
    digest = contentDigest(definition, message);
    digests.set(message, digest);
  }
  return digest;
}

/** True if the replica that the message names signed it. */
export function isSigned(
  definition: MessageType,
  message: object & SignedBy,
  { verify }: Pick<StepContext, 'verify'>,
): boolean {
  return verify(message.replica, signedDigest(definition, message), message.signature);
}

function contentDigest(definition: MessageType, message: Omit<SignedBy, 'signature'>): Digest {
  const { type, fields, looks } = definition;
  const members = message as unknown as Readonly<Record<string, unknown>>;
  let text = type;
  const covered = looks.covers?.(message as never);
  if (covered !== undefined) for (const part of covered) text += `|${part}`;
  else for (const name in fields) if (!fields[name]?.attached) text += `|${partText(members[name])}`;
  return digestOnce(`${text}|${message.replica}`);
}

function partText(value: unknown): unknown {
  return typeof value === 'object' && value !== null ? fingerprint(value).digest : value;
}

/** Makes a message with this content, and signs it: `sign(turn.ctx, VOTE, { slot, digest })`. */
export function sign<D extends Signed>(
  signer: Signer,
  definition: D,
  content: ValuesOf<D['fields']>,
): MessageOf<D> {
  const unsigned = { type: definition.type, ...content, replica: signer.self };
  return seal(signer, definition, unsigned as unknown as Unsigned<D>);
}

type Unsigned<D extends Signed> = Omit<MessageOf<D>, 'signature'>;

/** A faster `sign`, for a message that is written as one literal with its `type` and `replica`. */
export function seal<D extends Signed>(signer: Signer, definition: D, unsigned: Unsigned<D>): MessageOf<D> {
  const digest = contentDigest(definition, unsigned as unknown as Omit<SignedBy, 'signature'>);
  // A copy with one more member gives each message a shape of its own in older versions of V8.
  const message = Object.assign(unsigned, { signature: signer.sign(digest) });
  digests.set(message, digest);
  return message as unknown as MessageOf<D>;
}
