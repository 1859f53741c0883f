/** Tells the page which rule fired, with the values for its words. Nothing here affects a decision. */

import type { Done, ReplicaId, Slot } from '../kit/index.ts';
import { entriesFrom, entryAt, lastLogIndex, termAt } from './log.ts';
import { majoritySets, quorumFor } from './majority.ts';
import { type AppendEntries, digestOf, type Entry, type RequestVote } from './messages.ts';
import {
  describeLoss,
  explainAppend,
  explainCommitRule,
  explainElected,
  explainFollowCommit,
  explainLogGap,
  explainStore,
  explainVote,
  explainVotedAlready,
} from './reasons.ts';
import { cite, refuse } from './rules.ts';
import type { RaftState, Turn } from './state.ts';

export function citeVote(turn: Turn, before: RaftState, message: RequestVote, candidateId: ReplicaId): Done {
  const { currentTerm: term, votedFor } = before;
  const isSecond = votedFor !== null && votedFor !== candidateId;
  const because = {
    self: turn.ctx.self,
    from: candidateId,
    term,
    ...(isSecond && { case: 'again', votedFor }),
  };
  cite(turn, 'vote', because, () => explainVote(before, message, candidateId));
}

export function refuseSecondVote(turn: Turn, candidateId: ReplicaId): Done {
  const { currentTerm, votedFor, leaderId } = turn.state;
  const because = { term: currentTerm, votedFor, leader: leaderId };
  refuse(turn, 'voted-already', because, () => explainVotedAlready(turn.state, candidateId));
}

export function citeElected(turn: Turn, before: RaftState): Done {
  const candidate = { state: before, ctx: turn.ctx };
  const { needed, weights } = quorumFor(candidate, 'electionQuorum', before.votes);
  const voters = before.votes.filter((id) => weights?.[id] !== 0);
  const because = { self: turn.ctx.self, term: before.currentTerm, voters, needed };
  cite(turn, 'elected', because, () => explainElected(candidate));
}

export function citeAppended(turn: Turn, before: RaftState, index: Slot, entries: readonly Entry[]): Done {
  const because = { self: turn.ctx.self, slot: index, entries: entries.length, term: before.currentTerm };
  cite(turn, 'append', because, () => explainAppend(before, turn.state, index));
}

/** @param first the index from which the log has been written anew */
export function citeStored(
  turn: Turn,
  before: RaftState,
  first: Slot,
  message: AppendEntries,
  from: ReplicaId,
): Done {
  const { state, ctx } = turn;
  const slot = lastLogIndex(state);
  const loss = first <= lastLogIndex(before) && describeLoss(before, state, first);
  const because = { self: ctx.self, from, slot, entries: slot - first + 1, ...loss };
  cite(turn, 'store', because, () => explainStore(before, state, first, message, from));
}

export function refuseLogGap(turn: Turn, message: AppendEntries, leaderId: ReplicaId): Done {
  const explain = () => explainLogGap(turn.state, message, leaderId);
  refuse(turn, 'log-gap', { slot: message.prevSlot, term: message.prevTerm }, explain);
}

export function citeFollowerCommit(turn: Turn, leaderCommit: Slot, index: Slot): Done {
  const explain = () => explainFollowCommit(turn.state, leaderCommit, index);
  cite(turn, 'follow-commit', { self: turn.ctx.self, slot: index }, explain);
}

export function citeCommitted(turn: Turn, slot: Slot, holders: readonly ReplicaId[]): Done {
  const { state, ctx } = turn;
  const explain = () => explainCommitRule({ state, ctx }, slot, holders, true);
  const { needed } = quorumFor(turn, 'replicationQuorum', holders);
  const joint = majoritySets(turn, 'replicationQuorum').length === 2 && { case: 'joint' };
  const inherited = commitsOldRequest(state, slot) && { case: 'inherited' };
  cite(turn, 'committed', { self: ctx.self, slot, needed, ...inherited, ...joint }, explain);
}

/** True if the leader's own entry in this slot takes along a request of an earlier term. */
function commitsOldRequest(state: RaftState, slot: Slot): boolean {
  if (termAt(state, slot) !== state.currentTerm) return false;
  const uncommitted = entriesFrom(state, state.commitIndex + 1);
  return uncommitted.some(({ term, request }) => request !== null && term < state.currentTerm);
}

/** Every answer to a heartbeat repeats this test, so the caption tells it only the first time. */
export function citeOldTerm(turn: Turn, slot: Slot, holders: readonly ReplicaId[]): Done {
  const { state, ctx } = turn;
  const explain = () => explainCommitRule({ state, ctx }, slot, holders, false);
  const because = { self: ctx.self, slot, term: state.currentTerm };
  const entry = entryAt(state, slot);
  if (slot <= state.oldOnMajority || entry === undefined) return cite(turn, 'old-term', because, explain);
  turn.state = { ...state, oldOnMajority: slot };
  const kind = ctx.options.own?.replicationQuorum ? 'first-quorum' : 'first';
  const first = { case: kind, digest: digestOf(entry), oldTerm: entry.term };
  cite(turn, 'old-term', { ...because, ...first }, explain);
}
