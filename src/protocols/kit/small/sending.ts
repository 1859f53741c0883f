/** `me.broadcast` and `me.send` of the small API. */
import { broken } from '../../../core/kernel/assert.ts';
import type { StepContext } from '../../../core/kernel/context.ts';
import { isCount } from '../../../core/kernel/crypto/signed.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import { sign, signedDigest } from '../messages/signing.ts';
import { broadcast, type Done, send, type Turn } from '../steps/turn.ts';
import { fail, limits } from './checks.ts';
import {
  hasRepeat,
  isRepeat,
  type Members,
  toWireFields,
  type WireMessage,
  type WireType,
} from './messages.ts';
import type { SmallMessages } from './types.ts';

export interface MessageState {
  /** Ordered by sender and type, so that the search sees one state for many orders of arrival. */
  readonly inbox: readonly WireMessage[];
  /** What the replica has sent to single replicas, and has not broadcast since. */
  readonly addressed?: readonly { readonly to: number; readonly message: WireMessage }[];
}

export interface Sender {
  readonly messages: SmallMessages;
  readonly turn: Turn<MessageState>;
  /** The message that arrived, and then the replica's own. */
  readonly queue: WireMessage[];
  /** The calls of `broadcast` and `send` in this step. */
  broadcasts: number;
}

export function sendToAll(sender: Sender, type: WireType, fields: unknown): Done {
  const { turn, queue } = sender;
  const message = signOnce(turn.ctx, type, readFields(sender, type, fields));
  const { addressed = [] } = turn.state;
  const others = addressed.filter((old) => !isRepeat(old.message, message));
  const hasCopy = hasOwnCopy(sender, message);
  if (others.length < addressed.length) turn.state = { ...turn.state, addressed: others };
  else if (hasCopy) return;
  broadcast(turn, message);
  if (!hasCopy) queue.push(message);
}

export function sendToOne(sender: Sender, to: number, type: WireType, fields: unknown): Done {
  const { turn, queue } = sender;
  const message = sign(turn.ctx, type, readFields(sender, type, fields));
  const { addressed = [] } = turn.state;
  const earlier = addressed.filter((old) => isRepeat(old.message, message));
  const hasCopy = hasOwnCopy(sender, message);
  const wasBroadcast = hasCopy && earlier.length === 0;
  if (wasBroadcast || earlier.some((old) => old.to === to)) return;
  turn.state = { ...turn.state, addressed: [...addressed, { to, message }] };
  if (to !== turn.ctx.self) send(turn, to, message);
  else if (!hasCopy) queue.push(message);
}

export function readReceiver(to: unknown, replicas: number): number {
  if (isCount(to) && to < replicas) return to;
  return fail(`a replica from 0 to ${replicas - 1} as the first argument of send`, to);
}

function hasOwnCopy({ turn, queue }: Sender, message: WireMessage): boolean {
  return hasRepeat(turn.state.inbox, message) || hasRepeat(queue, message);
}

function readFields(sender: Sender, type: WireType, fields: unknown): Members {
  const { turn, messages } = sender;
  const [{ inbox, addressed = [] }, { self, replicas }] = [turn.state, turn.ctx];
  if (++sender.broadcasts > limits.broadcasts)
    broken(`expected at most ${limits.broadcasts} messages in one step, found a flood of ${type.type}`);
  // A full inbox has no line, so the sender is stopped before it fills one.
  const maxOwn = Math.max(limits.broadcasts, Math.floor(limits.inbox / replicas) - limits.broadcasts);
  const left = maxOwn - addressed.length;
  if (inbox.length >= left && inbox.filter(({ replica }) => replica === self).length >= left)
    broken(`expected at most ${maxOwn} messages from one replica, found a flood of ${type.type}`);
  return toWireFields(messages, type.type, fields, { inbox, replicas });
}

/** By the sender and the fields. A signature stands for a carried message. */
const recentBroadcasts = remembered((_type: WireType) => new Map<string, WireMessage>());

/**
 * A search repeats the same broadcasts in many runs. If they are one object, their digests and checks are
 * computed only once. Single messages stay apart, because a run may send equal ones from different lines.
 */
function signOnce(ctx: StepContext, type: WireType, fields: Members): WireMessage {
  let key = `${ctx.self}`;
  for (const value of Object.values(fields))
    key += `|${Array.isArray(value) ? value.map(({ signature }) => signature) : value}`;
  const recent = recentBroadcasts(type);
  const known = recent.get(key);
  // A run with another seed has other keys.
  if (known !== undefined && known.signature === ctx.sign(signedDigest(type, known))) return known;
  const message = sign(ctx, type, fields);
  if (recent.size >= limits.recentBroadcasts) recent.clear();
  recent.set(key, message);
  return message;
}
