/**
 * Decides whether a message in flight will undo a loss. We try the receiver's step on a copy of its state, so
 * this needs no knowledge of the protocol, and a copy that the receiver would ignore is no repair.
 */
import { type Effect, findRefusal } from '../../../core/kernel/effect.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { MessageSummary } from '../../../core/kernel/present.ts';
import type { Envelope } from '../../../core/kernel/trace.ts';
import { cachedSummary } from '../../frames/frame-of.ts';
import type { Repair } from '../../frames/narration.ts';
import type { Picture } from '../../frames/picture.ts';
import type { PageRun } from '../../run/page-run.ts';
import { messageKey, styleOf } from '../replica-facts.ts';

/** A message that the user has dropped or delayed, and that its receiver still lacks. */
export interface Loss {
  readonly envelope: Envelope;
  readonly message: MessageSummary;
  readonly fault: Repair['fault'];
}

const stringCache = new WeakMap<Message, ReadonlySet<string>>();

/** True for the same message again. Anybody can pass on a proposal, a request or a signed message. */
export function isCopy(run: PageRun, envelope: Envelope, loss: Loss): boolean {
  const { manifest } = run.assembly;
  const message = cachedSummary(envelope.message, manifest);
  if (message.type !== loss.message.type || messageKey(message) !== messageKey(loss.message)) return false;
  if (message.type === 'REQUEST' || isProposal(run, loss)) return true;
  const signature = signatureOf(envelope);
  return signature === undefined
    ? envelope.from === loss.envelope.from
    : signature === signatureOf(loss.envelope);
}

/** True if the lost message, or the value that it proposes, travels inside this one. */
export function contains(run: PageRun, envelope: Envelope, loss: Loss): boolean {
  const { type, digest, carried = [], relayed = [] } = cachedSummary(envelope.message, run.assembly.manifest);
  const holdsType = [{ type }, ...relayed].some((part) => part.type === loss.message.type);
  if (holdsType && isProposal(run, loss) && loss.message.digest !== null)
    return [digest, ...carried].includes(loss.message.digest);
  const signature = signatureOf(loss.envelope);
  return signature !== undefined && holdsSignature(envelope.message, signature);
}

/** True if the signature stands anywhere in the message, as in a certificate, a block or an echo. */
export function holdsSignature(message: Message, signature: string): boolean {
  const strings = getOrInsert(stringCache, message, () => new Set(JSON.stringify(message).split('"')));
  return strings.has(signature);
}

/** True if these effects decide what the lost message was about. */
export function decidesWithout(effects: readonly Effect[], { message: { slot, digest } }: Loss): boolean {
  return effects.some((effect) => {
    if (effect.kind !== 'commit' && effect.kind !== 'restore') return false;
    if (slot !== null) return effect.slot >= slot;
    return effect.kind === 'commit' && digest !== null && effect.digest === digest;
  });
}

/**
 * What the receiver would do with a message, after the ordinary ones that reach it first. Null if it is down,
 * or would learn nothing.
 */
export function tryArrival(run: PageRun, envelope: Envelope, { flights }: Picture): readonly Effect[] | null {
  const { to, cause } = envelope;
  if (typeof to !== 'number') {
    const client = run.frame(cause).clients.find(({ id }) => id === to);
    return client?.request?.state === 'waiting' ? [] : null;
  }
  const { idleTypes } = run.assembly.manifest;
  const earlier = [...flights.values()]
    .filter((flight) => flight.to === to && flight.dueAt < envelope.dueAt)
    .filter(({ held, resend, message }) => !held && !resend && !idleTypes.includes(message.type))
    .sort((a, b) => a.dueAt - b.dueAt);
  let state = run.recording.stateAt(to, cause + 1);
  if (state === null) return null;
  let effects: readonly Effect[] | null = null;
  for (const { dueAt, from, message } of [...earlier, envelope]) {
    const outcome = run.assembly.host.rehearse(to, state, dueAt, { kind: 'message', from, message });
    const isRefused = outcome.effects.length === 1 && findRefusal(outcome.effects) !== undefined;
    effects = isRefused || outcome.state.protocol === state.protocol ? null : outcome.effects;
    state = outcome.state;
  }
  return effects;
}

function isProposal(run: PageRun, { message }: Loss): boolean {
  return styleOf(run.assembly.manifest, message)?.hue === 'proposal';
}

function signatureOf({ message }: Envelope): string | undefined {
  return 'signature' in message && typeof message.signature === 'string' ? message.signature : undefined;
}
