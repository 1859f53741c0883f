/**
 * Clients (§8). The kit keeps the last reply to each client, so that a request is executed once. In the paper
 * a follower names the leader to the client. Here it keeps the request and forwards it.
 */
import {
  type Applied,
  type Done,
  type Endpoint,
  finish,
  isClient,
  isRead,
  keepWaiting,
  type Request,
  receiveRequest,
  recheck,
  send,
} from '../kit/index.ts';
import { roleOf } from './charts.ts';
import { appendCommands } from './leader.ts';
import { entryAt, requestsWithoutEntry } from './log.ts';
import { beginsJoint, configurationOf } from './members.ts';
import { rules } from './rules.ts';
import type { Turn } from './state.ts';
import { onRead } from './thesis/reads.ts';

/** Leaders, rule 2: a command comes from a client. It waits until a leader has appended and applied it. */
export function onRequest(turn: Turn, request: Request, from: Endpoint): Done {
  if (isRead(request.operation)) return onRead(turn, request, from);
  const { currentTerm } = turn.state;
  // What another server has forwarded is not forwarded again, so no request goes round in a circle.
  const forwards = isClient(from) && roleOf(turn.state) !== 'leader';
  receiveRequest(turn, request, {
    rules,
    view: currentTerm,
    isValue: true,
    add() {
      keepWaiting(turn, request, currentTerm);
      if (forwards) forward(turn, request);
      recheck(turn, 'append');
    },
    repeat: () => (forwards ? forward(turn, request) : appendCommands(turn, request)),
  });
}

/** Returns false if this server knows no leader. */
function forward(turn: Turn, request: Request): boolean {
  const { leaderId } = turn.state;
  if (leaderId !== null) send(turn, leaderId, request);
  return leaderId !== null;
}

/** A new leader gets the requests that the old one did not append, before their clients ask again. */
export function forwardWaiting(turn: Turn): Done {
  for (const request of requestsWithoutEntry(turn.state)) forward(turn, request);
}

/**
 * Leaders, rule 2: the client gets its result once the entry is applied. Only the leader sends it. All
 * servers keep it, because any of them may lead when the client asks again.
 */
export function respondToClient(turn: Turn, { slot: index, receipts: [result] }: Applied): Done {
  const { state } = turn;
  const request = entryAt(state, index)?.request ?? null;
  const replyInTerm = roleOf(state) === 'leader' ? state.currentTerm : null;
  if (request === null || beginsJoint(turn, index)) return;
  const members = configurationOf(turn, index);
  finish(turn, request, result, replyInTerm, members.joint?.old ?? members);
}
