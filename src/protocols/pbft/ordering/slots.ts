/**
 * The three phases of a slot (OSDI'99 §4.2): PRE-PREPARE, PREPARE and COMMIT. Handlers only store messages.
 * `advanceSlot` checks the thresholds, so the order of arrival does not matter. A vote that crosses no
 * threshold never reaches the chart.
 */

import {
  addVote,
  type Because,
  countFor,
  type Digest,
  hasVoted,
  keepEvidence,
  type ReplicaId,
  type Request,
  requestDigest,
  runActions,
  type SignalOf,
  type Tally,
  voteIn,
  voteOf,
  votesFor,
} from '../../kit/index.ts';
import { slotChart } from '../charts.ts';
import type { Commit, CommitCertificate, PrePrepare, Prepare, Proposal } from '../messages.ts';
import { isPlanted } from '../rules.ts';
import { emptySlot, isActive, type SlotState, slotOf, withSlot, withVotes } from '../state.ts';
import {
  broadcast,
  cite,
  commitsNeeded,
  type Done,
  highWatermark,
  isPrimary,
  persist,
  preparesNeeded,
  recheck,
  refuse,
  type Turn,
  update,
  updateSlot,
} from '../turn.ts';
import { commitsText, heldText, markSelf, preparesText } from '../view/words.ts';
import { watchRequests } from '../view-change/mode.ts';
import { compareCommits } from './evidence.ts';
import { hasCounted, isCommittedLocal, isPrepared, takesPart } from './predicates.ts';
import {
  explainCommitted,
  explainConflict,
  explainMismatch,
  explainPrepared,
  explainProposal,
  explainSecondProposal,
} from './reasons.ts';
import { addWaiting, nextToPropose } from './request.ts';
import { makeCommit, makePrepare, makeProposal, proposalOf, withRequest } from './votes.ts';

/** The primary assigns slots to waiting requests while the window has room (§4.2). */
export function propose(turn: Turn): Done {
  while (isActive(turn.state) && isPrimary(turn) && turn.state.seqNo < highWatermark(turn)) {
    const next = nextToPropose(turn);
    if (next === null) return;
    const slot = turn.state.seqNo + 1;
    const { view } = turn.state;
    const proposal = makeProposal(turn.ctx, view, slot, next.digest);
    update(turn, { seqNo: slot });
    logProposal(turn, proposal, next.request);
    const because = {
      self: turn.ctx.self,
      view,
      slot,
      client: next.request.client,
      high: highWatermark(turn),
    };
    cite(turn, 'propose', because, () => explainProposal(turn.ctx, proposal));
    broadcast(turn, withRequest(proposal, next.request));
    signalSlot(turn, slot, 'proposed');
    recheck(turn, slot);
  }
}

/** Handles a PRE-PREPARE for the current view and a slot in the window. */
export function onPrePrepare(turn: Turn, message: PrePrepare): Done {
  const { view, slot, replica } = message;
  const entry = entryOf(turn, slot);
  const known = entry.proposal;
  if (replica === turn.ctx.self) return refuse(turn, 'own-proposal', { view, slot });
  if (known !== null) return onSecondProposal(turn, entry, known, message);
  const isCertified = entry.certificate !== null && phaseOf(entry) !== 'idle';
  if (isCertified) return refuse(turn, 'already-committed', { view, slot });
  acceptProposal(turn, message, null);
}

/** @param first the proposal that it has accepted before, which only a planted bug replaces */
function acceptProposal(turn: Turn, message: PrePrepare, first: Proposal | null): Done {
  const { view, slot, digest, replica, request } = message;
  logProposal(turn, proposalOf(message), request);
  const because = { view, slot, digest, primary: replica, self: turn.ctx.self };
  if (first === null) cite(turn, 'pre-prepared', because, () => explainProposal(turn.ctx, message));
  else {
    const second = { ...because, case: 'second', contradicts: first.digest };
    cite(turn, 'pre-prepared', second, () => explainSecondProposal(first, message));
    signalSlot(turn, slot, 'renewed');
  }
  if (request !== null) addWaiting(turn, request);
  watchRequests(turn);
  signalSlot(turn, slot, 'accepted');
  recheck(turn, slot);
}

/** One PRE-PREPARE per (v, n) counts. A repetition may supply the request; a different one is evidence. */
function onSecondProposal(turn: Turn, entry: SlotState, known: Proposal, message: PrePrepare): Done {
  const { view, slot, digest, request } = message;
  if (known.digest !== digest) {
    keepEvidence(turn, known, proposalOf(message));
    if (votesAgain(turn, entry.prepares, digest)) return acceptProposal(turn, message, known);
    const because = { view, slot, signer: message.replica };
    return refuse(turn, 'conflicting-proposal', because, () => explainConflict(known, message));
  }
  if (entry.request === null && request !== null) return fillBody(turn, entry, request);
  refuse(turn, 'duplicate', { type: message.type, view, slot, signer: message.replica });
}

/** A planted bug lets a replica that has voted for one value vote for a second one. */
function votesAgain({ ctx }: Turn, tally: Tally<Prepare | Commit>, digest: Digest): boolean {
  if (!isPlanted(ctx, 'votes-twice')) return false;
  const own = tally.groups.filter(({ votes }) => voteIn(votes, ctx.self) !== null);
  return own.length === 1 && own[0]?.digest !== digest;
}

/** Writes a proposal and its request to the log, and to disk before the replica sends anything about it. */
export function logProposal(turn: Turn, proposal: Proposal, request: Request | null): Done {
  const entry = entryOf(turn, proposal.slot);
  updateSlot(turn, entry, { proposal, request });
  // The new record replaces that of an earlier view, whose request must stay on disk.
  if (entry.earlierRequests.some((earlier) => requestDigest(earlier) !== proposal.digest)) {
    const key = `requests/${proposal.slot}`;
    turn.effects.push({ kind: 'persist', key, value: entry.earlierRequests, derived: true });
  }
  persist(turn, `log/${proposal.slot}`, { proposal, request });
}

/** Handles a backup's PREPARE for the current view and a slot in the window. */
export function onPrepare(turn: Turn, message: Prepare): Done {
  const entry = entryOf(turn, message.slot);
  if (hasCounted(entry.prepares, message, turn.ctx)) return refuseSecond(turn, entry.prepares, message);
  const count = storePrepare(turn, entry, message);
  const { slot, digest, replica } = message;
  const primary = entry.proposal?.digest === digest ? entry.proposal.replica : null;
  const held = heldText(turn.ctx, primary, count);
  const contradicts = otherAccepted(entry, digest);
  citeVote(turn, 'prepare', message, { slot, signer: replica, digest, held, contradicts });
}

/** A vote for another value than the accepted one is a special case of the rule that counts it. */
function citeVote(
  turn: Turn,
  rule: 'prepare' | 'commit',
  vote: Prepare | Commit,
  because: Because & { readonly contradicts: Digest | null },
): Done {
  const accepted = because.contradicts;
  if (accepted === null) return cite(turn, rule, because);
  cite(turn, rule, { ...because, case: 'mismatch' }, () => explainMismatch(vote, accepted));
}

/** The value that this replica has accepted for the slot, if a vote is for another one. */
function otherAccepted({ proposal }: SlotState, voted: Digest): Digest | null {
  return proposal !== null && proposal.digest !== voted ? proposal.digest : null;
}

/** Returns the number of matching PREPAREs, including this one. */
function storePrepare(turn: Turn, entry: SlotState, message: Prepare): number {
  const { slot, digest } = message;
  const prepares = addVote(entry.prepares, message);
  turn.state = withSlot(turn.state, withVotes(entry, prepares, entry.commits));
  const count = countFor(prepares, digest);
  if (count >= preparesNeeded(turn.ctx) && phaseOf(entry) === 'pre-prepared') recheck(turn, slot);
  return count;
}

/** Handles a COMMIT for the current view and window. It may arrive before the slot is prepared. */
export function onCommit(turn: Turn, message: Commit): Done {
  const entry = entryOf(turn, message.slot);
  if (hasCounted(entry.commits, message, turn.ctx)) return refuseSecond(turn, entry.commits, message);
  const count = storeCommit(turn, entry, message);
  const { slot, digest, replica } = message;
  const contradicts = otherAccepted(entry, digest);
  const needed = commitsText(turn.ctx);
  citeVote(turn, 'commit', message, { slot, signer: replica, digest, count, needed, contradicts });
}

/** Returns the number of matching COMMITs, including this one. */
function storeCommit(turn: Turn, entry: SlotState, message: Commit): number {
  const { slot, digest } = message;
  const commits = addVote(entry.commits, message);
  turn.state = withSlot(turn.state, withVotes(entry, entry.prepares, commits));
  const count = countFor(commits, digest);
  if (count >= commitsNeeded(turn.ctx) && phaseOf(entry) === 'prepared') recheck(turn, slot);
  return count;
}

/**
 * Handles a commit certificate for a slot in the window. q signed COMMITs decide it in any view and mode, so
 * a replica that is alone in a view change can still execute.
 */
export function onCommitCertificate(turn: Turn, message: CommitCertificate): Done {
  const { slot, view, commits, request } = message;
  const { state } = turn;
  const entry = slotOf(state, slot) ?? emptySlot(slot, state.view, state.tick);
  if (entry.certificate !== null) return refuse(turn, 'already-certified', { slot });
  compareCommits(turn, commits);
  updateSlot(turn, entry, { certificate: message });
  const signers = commits.map((vote) => vote.replica);
  const because = { self: turn.ctx.self, view, slot, signers };
  cite(turn, 'certified', because, () => explainCommitted(turn.ctx, message));
  signalSlot(turn, slot, 'certified');
  if (request !== null) addWaiting(turn, request);
  recheck(turn, 'execute');
}

/** One vote per signer and phase: the first one counts, and a different second one is kept as evidence. */
function refuseSecond<V extends Prepare | Commit>(turn: Turn, tally: Tally<V>, second: V): Done {
  const { type, view, slot, replica, digest } = second;
  const first = voteOf(tally, replica);
  if (first === null || first.digest === digest) {
    return refuse(turn, 'duplicate', { type, view, slot, signer: replica });
  }
  keepEvidence(turn, first, second);
  refuse(turn, 'conflicting-vote', { type, view, slot, signer: replica }, () =>
    explainConflict(first, second),
  );
}

/** Adds the request to a proposal that arrived without it. */
export function fillBody(turn: Turn, entry: SlotState, request: Request): Done {
  updateSlot(turn, entry, { request });
  persist(turn, `log/${entry.slot}`, { proposal: entry.proposal, request });
  addWaiting(turn, request);
  watchRequests(turn);
  cite(turn, 'body', { slot: entry.slot, digest: requestDigest(request) });
  recheck(turn, entry.slot);
}

/** Checks the thresholds of one slot until none of them fires. */
export function advanceSlot(turn: Turn, slot: number): Done {
  for (;;) {
    const entry = slotOf(turn.state, slot);
    if (entry === null || !takesPart(turn.state, entry, turn.ctx)) return;
    const phase = phaseOf(entry);
    if (phase === 'pre-prepared' && isPrepared(entry, turn.ctx)) onPrepared(turn, entry);
    else if (phase === 'prepared' && isCommittedLocal(entry, turn.ctx)) onCommittedLocal(turn, entry);
    else return;
  }
}

/** prepared(m, v, n, i) became true. The certificate is on disk before the COMMIT is sent. */
function onPrepared(turn: Turn, entry: SlotState): Done {
  const { proposal, request, slot, view } = entry;
  if (proposal === null) return;
  const prepares = votesFor(entry.prepares, proposal.digest);
  const certificate = { proposal, prepares };
  updateSlot(turn, entry, { prepared: certificate, preparedRequest: request });
  persist(turn, `prepared/${slot}`, { certificate, request });
  if (isPlanted(turn.ctx, 'no-commit-phase')) return decideEarly(turn, proposal, request);
  const because = {
    self: turn.ctx.self,
    view,
    slot,
    primary: proposal.replica,
    signers: markSelf(signersOf(prepares), turn.ctx.self),
    count: prepares.length + 1,
    needed: preparesText(turn.ctx),
    ...(!isActive(turn.state) && { case: 'left' }),
  };
  cite(turn, 'prepared', because, () => explainPrepared(turn.ctx, certificate));
  signalSlot(turn, slot, 'prepared');
  recheck(turn, 'execute');
}

/** A planted bug decides a slot that is only prepared. Its certificate has no COMMITs. */
function decideEarly(turn: Turn, { view, slot, digest }: Proposal, request: Request | null): Done {
  const entry = entryOf(turn, slot);
  const certificate = { type: 'COMMIT-CERTIFICATE', view, slot, digest, request, commits: [] } as const;
  updateSlot(turn, entry, { certificate: entry.certificate ?? certificate });
  signalSlot(turn, slot, 'certified');
  if (slot <= turn.state.lastExec) signalSlot(turn, slot, 'executed');
  recheck(turn, 'execute');
}

/** committed-local(m, v, n, i) became true. The slot is decided, and q COMMITs prove it to any replica. */
function onCommittedLocal(turn: Turn, entry: SlotState): Done {
  const { proposal, request, slot, view } = entry;
  if (proposal === null) return;
  const commits = votesFor(entry.commits, proposal.digest);
  const { digest } = proposal;
  const certificate = { type: 'COMMIT-CERTIFICATE', view, slot, digest, request, commits } as const;
  updateSlot(turn, entry, { certificate: entry.certificate ?? certificate });
  const signers = markSelf(signersOf(commits), turn.ctx.self);
  const needed = commitsText(turn.ctx);
  const because = { self: turn.ctx.self, view, slot, signers, count: commits.length, needed };
  cite(turn, 'committed', because, () => explainCommitted(turn.ctx, certificate));
  signalSlot(turn, slot, 'committed');
  if (slot <= turn.state.lastExec) signalSlot(turn, slot, 'executed');
  recheck(turn, 'execute');
}

/** Signals the chart of a slot and carries out the actions that it names. */
export function signalSlot(turn: Turn, slot: number, type: SignalOf<typeof slotChart>): Done {
  const entry = slotOf(turn.state, slot);
  if (entry === null) return;
  const step = slotChart.send(entry.chart, { type, about: slot });
  if (!step.moved) return;
  updateSlot(turn, entry, { chart: step.state });
  runActions(turn, step.actions, {
    sendPrepare: () => sendPrepare(turn, slot),
    sendCommit: () => sendCommit(turn, slot),
  });
}

function sendPrepare(turn: Turn, slot: number): Done {
  const entry = slotOf(turn.state, slot);
  if (entry?.proposal == null || entry.proposal.replica === turn.ctx.self) return;
  const message = makePrepare(turn.ctx, entry.proposal);
  broadcast(turn, message);
  if (!hasVoted(entry.prepares, turn.ctx.self) || votesAgain(turn, entry.prepares, message.digest))
    storePrepare(turn, entry, message);
}

function sendCommit(turn: Turn, slot: number): Done {
  const entry = slotOf(turn.state, slot);
  if (entry?.proposal == null) return;
  const message = makeCommit(turn.ctx, entry.proposal);
  broadcast(turn, message);
  if (!hasVoted(entry.commits, turn.ctx.self) || votesAgain(turn, entry.commits, message.digest))
    storeCommit(turn, entry, message);
}

export function phaseOf(entry: SlotState): SlotState['chart']['phase'] {
  return entry.chart.phase;
}

/** The log entry of a slot, or an empty one. */
function entryOf(turn: Turn, slot: number): SlotState {
  return slotOf(turn.state, slot) ?? emptySlot(slot, turn.state.view, turn.state.tick);
}

function signersOf(votes: readonly (Prepare | Commit)[]): readonly ReplicaId[] {
  return votes.map((vote) => vote.replica);
}
