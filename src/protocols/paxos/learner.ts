/**
 * The learner (§2.3), and the state machine behind it (§3). Slots are learned in any order, and executed in
 * order. What is learned is not on disk: after a crash, the replica learns it again.
 */

import {
  type Applied,
  commitOne,
  type Done,
  finish,
  type ProtocolOptions,
  quotaOf,
  type ReplicaId,
  recheck,
  send,
} from '../kit/index.ts';
import { roleOf } from './charts.ts';
import { citeLearned } from './citations.ts';
import { maxSlots, type PaxosMessageOf, type Proposal } from './messages.ts';
import { cite, refuse } from './rules.ts';
import { sendSnapshot, takeSnapshotIfDue } from './snapshots.ts';
import type { Turn } from './state.ts';

/** A chosen value is a fact, so a DECIDE of any ballot counts. */
export function onDecide(
  turn: Turn,
  { type: _, ...proposal }: PaxosMessageOf<'DECIDE'>,
  from: ReplicaId,
): Done {
  const { slot } = proposal;
  const { learned, executed, deleted } = turn.state;
  if (slot <= executed || learned[slot] !== undefined) return;
  if (slot > deleted + maxSlots) return refuse(turn, 'too-far', { slot });
  citeLearned(turn, proposal, from);
  learn(turn, proposal);
}

export function learn(turn: Turn, proposal: Proposal): Done {
  const { state } = turn;
  const { [proposal.slot]: _, ...open } = state.open;
  turn.state = { ...state, open, learned: { [proposal.slot]: proposal, ...state.learned } };
  recheck(turn, 'execute');
}

/** A replica that is behind gets the snapshot if it needs one, and a window of chosen values. */
export function onFetch(turn: Turn, { first }: PaxosMessageOf<'FETCH'>, from: ReplicaId): Done {
  const { state, ctx } = turn;
  if (first > state.executed) return;
  cite(turn, 'catch-up', { self: ctx.self, from, slot: first });
  // After a restart, it has learned nothing up to its snapshot, not even in slots that are not deleted.
  const needsState = state.learned[first] === undefined;
  if (needsState) sendSnapshot(turn, from);
  const next = needsState ? (state.saved?.slot ?? 0) + 1 : first;
  const lacking = Object.values(state.learned).filter(({ slot }) => slot >= next);
  for (const proposal of lacking.slice(0, slotsPerAnswer(ctx.options)))
    send<PaxosMessageOf<'DECIDE'>>(turn, from, { type: 'DECIDE', ...proposal }, true);
}

export function executeNext(turn: Turn): Done {
  const { state } = turn;
  const next = state.learned[state.executed + 1];
  if (state.isExecuting || next === undefined) return;
  turn.state = { ...state, isExecuting: true };
  commitOne(turn, next.request, { slot: next.slot, view: next.ballot, certificate: [] });
}

/** The ledger has executed a slot or loaded a snapshot. All keep the result, and the leader sends it. */
export function onApplied(turn: Turn, answer: Applied): Done {
  const { state, ctx } = turn;
  const { slot, cause, receipts } = answer;
  turn.state = { ...state, executed: slot, isExecuting: false };
  recheck(turn, 'execute', 'propose');
  if (cause === 'restore') return;
  cite(turn, 'executed', { self: ctx.self, slot });
  const request = state.learned[slot]?.request;
  if (request) finish(turn, request, receipts[0], roleOf(state) === 'leader' ? state.promised : null);
  takeSnapshotIfDue(turn, answer);
}

export function slotsPerAnswer(options: ProtocolOptions): number {
  return quotaOf(options, options.windowSlots);
}
