/**
 * Caches, per message object, the result of checks that depend only on the message. A broadcast is one object
 * for n − 1 replicas of a host, so its signatures and certificates are verified once there. A cached result
 * is valid only for the same verifier and cluster: another run may have other planted bugs.
 */

import { isRecord, requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Because } from '../../../core/kernel/effect.ts';
import type { RefusalCode } from '../../../core/kernel/ids.ts';
import type { Request } from '../../../core/kernel/message.ts';
import type { StepContext } from '../../../core/kernel/protocol.ts';
import type { Explain } from '../../../core/kernel/shown/reason.ts';

/** A refusal code with the values for its sentence. */
export interface Refusal {
  readonly why: RefusalCode;
  readonly because: Because;
  /** Returns the test that the message failed, which the stage draws. */
  readonly explain?: Explain;
}

export type Judge = (message: object, ctx: StepContext) => Refusal | null;

interface Entry {
  readonly verify: StepContext['verify'];
  readonly replicas: number;
  readonly window: number;
  readonly refusal: Refusal | null;
}

/** Adds a cache to a judge. */
export function withCache(judge: Judge): Judge {
  const memory = new WeakMap<object, Entry>();
  return (message, ctx) => {
    const { verify, replicas } = ctx;
    const window = ctx.options.windowSlots;
    const known = memory.get(message);
    if (known && known.verify === verify && known.replicas === replicas && known.window === window) {
      return known.refusal;
    }
    const refusal = judge(message, ctx);
    memory.set(message, { verify, replicas, window, refusal });
    return refusal;
  };
}

/**
 * Checks everything about a message that does not depend on a replica's state. Returns null for a valid
 * message. Total: `judge` sees only messages of the right shape.
 */
export function createInspector<M>(
  isWellFormed: (value: object, ctx: StepContext) => boolean,
  judge: (message: M, ctx: StepContext) => Refusal | null,
): (value: unknown, ctx: StepContext) => Refusal | null {
  const judged = withCache((value, ctx) => {
    if (!isWellFormed(value, ctx)) return refusal('malformed', { type: typeName(value) });
    return judge(value as M, ctx);
  });
  return (value, ctx) => {
    return isRecord(value) ? judged(value, ctx) : refusal('malformed', { type: typeof value });
  };
}

/** The type that a malformed message claims, if it is readable. */
function typeName(value: object): string {
  const { type } = value as { type?: unknown };
  return typeof type === 'string' && type.length <= 32 ? type : 'no type';
}

/** Refuses a request without its client's signature. */
export function judgeRequest(request: Request, ctx: StepContext): Refusal | null {
  const { client, signature } = request;
  const isGenuine = ctx.verify(client, requestDigest(request), signature);
  return isGenuine ? null : refusal('bad-request-signature', { client });
}

/** A refusal for `steps.judge` and `steps.screen` to return. `because` fills the blanks of its reason. */
export function refusal(why: RefusalCode, because: Because = {}, explain?: Explain): Refusal {
  return { why, because, ...(explain && { explain }) };
}
