/**
 * Reads the waiting requests and the stored replies from the state of any protocol. A user's state may lack
 * them, or use their names for something else. It then has none.
 */
import { isRecord, isRequest } from '../../core/kernel/crypto/signed.ts';
import type { ClientId, Hex } from '../../core/kernel/ids.ts';
import type { Request } from '../../core/kernel/message.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';

type Waiting = readonly { readonly request: Request }[];

const nothing: Waiting = [];

/** In the order of their arrival. */
export function listWaiting({ board, source }: Manifest, state: unknown): Waiting {
  if (!isRecord(state)) return nothing;
  const waiting = board?.waiting?.(state) ?? state.waiting;
  if (!Array.isArray(waiting)) return nothing;
  const isBuiltIn = source === undefined;
  return isBuiltIn || waiting.every((entry) => isRequest(entry?.request)) ? waiting : nothing;
}

/** The last request of this client that the replica has executed. */
export function lastReplyTo(
  state: unknown,
  client: ClientId,
): { readonly timestamp: number; readonly result: Hex } | undefined {
  const reply = isRecord(state) && isRecord(state.replies) ? state.replies[client] : undefined;
  if (!isRecord(reply)) return undefined;
  const { timestamp, result } = reply;
  return typeof timestamp === 'number' && typeof result === 'string' ? { timestamp, result } : undefined;
}
