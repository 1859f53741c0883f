/**
 * Answers STATUS and FETCH messages. The answer to a STATUS is everything that the sender lacks. A message is
 * repeated only after a full tick, because its first copy may still arrive. A certificate is sent at once if
 * the first copies cannot help the sender.
 */
import {
  hasReplica,
  type Mask,
  type Message,
  maskFromHex,
  quotaOf,
  type ReplicaId,
  type Slot,
  voteOf,
} from '../../kit/index.ts';
import { limits } from '../limits.ts';
import type { Body, CheckpointCertificate, Fetch, SlotReport, State, Status } from '../messages.ts';
import { makePrepare, withRequest } from '../ordering/votes.ts';
import { isPlanted } from '../rules.ts';
import {
  entriesOf,
  isActive,
  type PbftState,
  type SlotState,
  type StableCheckpoint,
  slotOf,
} from '../state.ts';
import { cite, type Done, refuse, send, type Turn } from '../turn.ts';
import { findBody } from '../view-change/fetch-body.ts';
import { isOld } from './status.ts';

/** Sends what `from` lacks, lowest slots first. CHECKPOINTs must not crowd out the slots before them. */
export function onStatus(turn: Turn, status: Status, from: ReplicaId): Done {
  const later = laterCheckpoint(turn, status);
  const quota = quotaOf(turn.ctx.options, limits.statusAnswers);
  const answers = [
    ...viewAnswer(turn, status),
    ...(later === null ? [] : [later]),
    ...checkpointVotes(turn, status).slice(0, quota),
    ...slotAnswers(turn, status, later?.slot ?? status.stableSlot).slice(0, quota),
  ];
  cite(turn, 'status', {
    from,
    view: status.view,
    executed: status.executedSlot,
    answers: answers.length,
  });
  for (const message of answers) send(turn, from, message, true);
}

/** The NEW-VIEW, for a replica that is in an earlier view or still changing to this view. */
function viewAnswer({ state }: Turn, { view, active }: Status): readonly Message[] {
  if (!isActive(state) || state.newView === null || !isOld(state, state.newViewTick)) return [];
  return view < state.view || (view === state.view && !active) ? [state.newView] : [];
}

/** True if both replicas are active in the same view, so that the sender can use votes of that view. */
function votesTogether({ state }: Turn, { view, active }: Status): boolean {
  return isActive(state) && active && view === state.view;
}

/** The proof of a later stable checkpoint. It is sent at once if the sender could not get there by votes. */
function laterCheckpoint(turn: Turn, status: Status): CheckpointCertificate | null {
  const { state, ctx } = turn;
  const { slot, since } = state.stable;
  const { stableSlot, executedSlot } = status;
  const isFar = slot > stableSlot + ctx.options.windowSlots;
  const isLost = isFar || (slot > executedSlot && !votesTogether(turn, status));
  return isLost || (slot > stableSlot && isOld(state, since)) ? stableCertificate(state) : null;
}

function stableCertificate({ stable: { slot, digest, proof } }: PbftState): CheckpointCertificate {
  return { type: 'CHECKPOINT-CERTIFICATE', slot, digest, checkpoints: proof };
}

/** This replica's own CHECKPOINTs that are not stable yet. */
function checkpointVotes({ state }: Turn, { stableSlot }: Status): readonly Message[] {
  return state.ownCheckpoints
    .filter(({ slot, since }) => slot > stableSlot && isOld(state, since))
    .map(({ message }) => message);
}

/** For each slot that the sender must still decide: its commit certificate, or this replica's votes. */
function slotAnswers(turn: Turn, status: Status, low: Slot): readonly Message[] {
  const { state, ctx } = turn;
  const high = low + ctx.options.windowSlots;
  const done = Math.max(status.executedSlot, status.stableSlot);
  const together = votesTogether(turn, status);
  const answers: Message[] = [];
  let certificates = 0;
  for (const entry of entriesOf(state)) {
    const { slot, certificate, since } = entry;
    const report = status.slots.find((candidate) => candidate.slot === slot);
    if (slot <= done || slot > high || report?.committed) continue;
    /** A replica cannot use votes of another view, or votes for a proposal that it lacks. */
    const canVote = together && report?.proposal === true;
    // Without the commit phase, a decision has no COMMITs that could prove it.
    if (certificate !== null && certificate.commits.length > 0) {
      if (canVote && !isOld(state, since)) continue;
      if (certificates++ < quotaOf(ctx.options, limits.statusCertificates)) answers.push(certificate);
    } else if (together && isOld(state, since)) {
      answers.push(...voteAnswers(turn, entry, report));
    }
  }
  return answers;
}

/** This replica's messages for one open slot: its PRE-PREPARE if it is the primary, and its votes. */
function voteAnswers({ ctx }: Turn, entry: SlotState, report: SlotReport | undefined): readonly Message[] {
  const { proposal, request, prepares, commits } = entry;
  const answers: Message[] = [];
  const own = proposal?.replica === ctx.self ? proposal : null;
  const isVote = own !== null && isPlanted(ctx, 'no-pre-prepare');
  if (own !== null && !isVote && request !== null && !report?.proposal)
    answers.push(withRequest(own, request));
  const prepare = isVote ? makePrepare(ctx, own) : voteOf(prepares, ctx.self);
  if (prepare !== null && !isHeard(report?.prepares, ctx.self)) answers.push(prepare);
  const commit = voteOf(commits, ctx.self);
  if (commit !== null && !isHeard(report?.commits, ctx.self)) answers.push(commit);
  return answers;
}

function isHeard(hex: string | undefined, replica: ReplicaId): boolean {
  const mask: Mask = maskFromHex(hex ?? '');
  return hasReplica(mask, replica);
}

/** Answers a FETCH with the state of a checkpoint, or with a request. */
export function onFetch(turn: Turn, fetch: Fetch, from: ReplicaId): Done {
  if (fetch.what === 'state') return answerState(turn, from, fetch);
  const { slot, digest } = fetch;
  const request = findBody(turn.state, slotOf(turn.state, slot), digest);
  if (request === null) return refuse(turn, 'unknown-request', { slot, from });
  send<Body>(turn, from, { type: 'BODY', request });
}

/** A state that is gone is replaced by the stable one. A second FETCH could come too late for that too. */
function answerState(turn: Turn, from: ReplicaId, { slot, digest }: Fetch): Done {
  const { stable, ownCheckpoints, signedBefore } = turn.state;
  const asked = [stable, ...ownCheckpoints, ...signedBefore].find(
    (held) => held.slot === slot && held.digest === digest && held.content !== null,
  );
  if (asked !== undefined) return sendState(turn, from, asked);
  if (stable.slot <= slot) return refuse(turn, 'unknown-state', { slot, from });
  send(turn, from, stableCertificate(turn.state));
  sendState(turn, from, stable);
}

function sendState(
  turn: Turn,
  to: ReplicaId,
  { slot, digest, content }: Omit<StableCheckpoint, 'proof'>,
): Done {
  if (content === null) return;
  const { snapshot, replies } = content;
  cite(turn, 'send-state', { self: turn.ctx.self, slot, to });
  send<State>(turn, to, { type: 'STATE', slot, digest, snapshot, replies });
}
