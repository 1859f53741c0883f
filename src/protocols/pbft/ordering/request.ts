/**
 * Handles REQUESTs (OSDI'99 §4.1): queues new ones and answers executed ones again. A backup forwards a
 * client's request to the primary and starts its request timer.
 */
import {
  type Digest,
  type Endpoint,
  isClient,
  keepWaiting,
  primaryOf,
  type Request,
  receiveRequest,
} from '../../kit/index.ts';
import { isPlanted, rules } from '../rules.ts';
import { isActive } from '../state.ts';
import { type Done, isPrimary, recheck, send, type Turn } from '../turn.ts';
import { watchRequests } from '../view-change/mode.ts';
import { isAssigned } from './predicates.ts';

export function onRequest(turn: Turn, request: Request, from: Endpoint): Done {
  receiveRequest(turn, request, {
    rules,
    view: turn.state.view,
    isValue: true,
    add() {
      addWaiting(turn, request);
      forward(turn, from, request, false);
      recheck(turn, 'propose');
    },
    /** The client retries, so the primary may not have received the request. */
    repeat: () => forward(turn, from, request, true),
  });
  // A retry starts the timer too: a request that came in a certificate waits without one.
  watchRequests(turn);
}

/** Forwards a client's request to the primary, except on the primary itself and during a view change. */
function forward(turn: Turn, from: Endpoint, request: Request, resend: boolean): boolean {
  if (!isClient(from) || !isActive(turn.state) || isPrimary(turn)) return false;
  if (isPlanted(turn.ctx, 'no-pre-prepare')) return false;
  const to = primaryOf(turn.state.view, turn.ctx.replicas);
  send(turn, to, request, resend);
  return true;
}

/** Adds a waiting request. It replaces an older one of the same client. */
export function addWaiting(turn: Turn, request: Request): Done {
  keepWaiting(turn, request, turn.state.tick);
}

/** The first waiting request that has no slot in this view. */
export function nextToPropose(turn: Turn): { readonly request: Request; readonly digest: Digest } | null {
  return turn.state.waiting.find((request) => !isAssigned(turn.state, request.digest)) ?? null;
}
