/**
 * A NEW-VIEW names requests only by digest (OSDI'99 §4.4). A replica finds the request in its own state, or
 * fetches it from replicas whose votes prove that they had it. The digest and the client's signature
 * authenticate the request, so any replica may supply it.
 */

import { type Digest, type ReplicaId, type Request, requestDigest, type Slot } from '../../kit/index.ts';
import { ticksBeforeResend } from '../limits.ts';
import { type Body, type Fetch, nullDigest } from '../messages.ts';
import { fillBody } from '../ordering/slots.ts';
import { entriesOf, type PbftState, type SlotState } from '../state.ts';
import { cite, type Done, refuse, send, type Turn, weakQuorumSize } from '../turn.ts';
import { newProposals } from './new-proposals.ts';

/** Finds the request with this digest in this slot, in another slot or among the waiting requests. */
export function findBody(state: PbftState, entry: SlotState | null, digest: Digest): Request | null {
  if (digest === nullDigest) return null;
  const near = entry === null ? null : slotBody(entry, digest);
  if (near !== null) return near;
  for (const other of entriesOf(state)) {
    const found = slotBody(other, digest);
    if (found !== null) return found;
  }
  return state.waiting.find((request) => request.digest === digest)?.request ?? null;
}

function slotBody(entry: SlotState, digest: Digest): Request | null {
  const { proposal, request, prepared, preparedRequest, certificate } = entry;
  if (request !== null && proposal?.digest === digest) return request;
  if (preparedRequest !== null && prepared?.proposal.digest === digest) return preparedRequest;
  if (certificate?.digest === digest) return certificate.request;
  return entry.earlierRequests.find((earlier) => requestDigest(earlier) === digest) ?? null;
}

/** The list with this request in it once. */
export function addRequest(requests: readonly Request[], request: Request | null): readonly Request[] {
  if (request === null) return requests;
  const digest = requestDigest(request);
  return requests.some((known) => requestDigest(known) === digest) ? requests : [...requests, request];
}

/** Slots with a proposal but without its request. */
function slotsWithoutBody(state: PbftState): readonly SlotState[] {
  return entriesOf(state).filter(
    ({ proposal, request }) => proposal !== null && request === null && proposal.digest !== nullDigest,
  );
}

/** Sends a FETCH to f + 1 replicas whose votes in V name the request. At least one of them is honest. */
export function askForBodies(turn: Turn, slots: readonly Slot[]): Done {
  const { state, ctx } = turn;
  const entries = state.newView === null ? [] : newProposals(state.newView.changes, ctx).entries;
  for (const { slot, proposal } of slotsWithoutBody(state)) {
    if (proposal === null || !slots.includes(slot)) continue;
    const from = entries.find((entry) => entry.slot === slot)?.from;
    const holders = from ? [from.proposal, ...from.prepares].map((vote) => vote.replica) : [];
    const others = holders.filter((replica) => replica !== ctx.self).slice(0, weakQuorumSize(ctx));
    const message: Fetch = { type: 'FETCH', what: 'request', slot, digest: proposal.digest };
    cite(turn, 'fetch-request', { self: ctx.self, slot, to: others });
    for (const to of others) send(turn, to, message);
  }
}

/** Asks all replicas if no answer came for a full tick. */
export function askAllForBodies(turn: Turn): Done {
  for (const { slot, proposal, since } of slotsWithoutBody(turn.state)) {
    if (proposal === null || turn.state.tick - since < ticksBeforeResend) continue;
    const message: Fetch = { type: 'FETCH', what: 'request', slot, digest: proposal.digest };
    turn.effects.push({ kind: 'broadcast', message, resend: true });
  }
}

/** Accepts a request only if a slot lacks exactly this one. */
export function onBody(turn: Turn, { request }: Body, from: ReplicaId): Done {
  const digest = requestDigest(request);
  const lacking = slotsWithoutBody(turn.state).filter((entry) => entry.proposal?.digest === digest);
  if (lacking.length === 0) return refuse(turn, 'body-not-asked', { digest, from });
  for (const entry of lacking) fillBody(turn, entry, request);
}
