/**
 * What the page shows of one replica: its row on the board, its glyph, and what it waits for. A row says what
 * the replica has accepted or learned. Only the board, which sees all acceptors, says what is chosen.
 */
import {
  askedAbout,
  type BoardEntry,
  type BoardView,
  cell,
  type Describe,
  type DescribeContext,
  type Goal,
  type ReplicaGlyph,
  requestsText,
  ringFrom,
  variables,
  type Waiting,
} from '../kit/index.ts';
import { roleOf } from './charts.ts';
import { digestOf } from './messages.ts';
import { answersNeeded } from './options.ts';
import type { PaxosState } from './state.ts';

const promiseMeans = 'It accepts nothing below this ballot.';

export const board: BoardView<PaxosState> = {
  kind: 'logs',
  title: 'What each replica has accepted or learned',
  variables(state, ctx) {
    const votes = { type: 'PROMISE', from: state.promisers, needed: answersNeeded(ctx).promises };
    const text = state.promised === 0 ? '–' : `ballot ${state.promised}`;
    const counted = state.promisers.length > 0 && { votes };
    return [{ name: 'promised', text, longest: 'ballot 10', meaning: promiseMeans, ...counted }];
  },
  entries: boardEntries,
  stableWord: 'snapshot',
  dropsBy: ['paxos/accept', 'paxos/learn'],
  chosenBy: 'paxos/accept',
};

/** What it has learned hides what it has accepted. Only a leader counts acceptances. */
function boardEntries({ accepted, learned, open }: PaxosState, ctx: DescribeContext): readonly BoardEntry[] {
  const needed = answersNeeded(ctx).acceptances;
  return Object.values({ ...accepted, ...learned }).map((proposal): BoardEntry => {
    const { slot, ballot: view, request } = proposal;
    const entry = { slot, view, value: request && digestOf(proposal) };
    if (slot in learned) return { ...entry, phase: 'learned', stage: 'final' };
    const from = open[slot]?.acceptors;
    return {
      ...entry,
      phase: 'accepted',
      stage: 'held',
      ...(from && { votes: { type: 'ACCEPTED', from, needed } }),
    };
  });
}

export function glyphOf(state: PaxosState, ctx: DescribeContext): ReplicaGlyph {
  const role = roleOf(state);
  const promises = {
    label: 'PROMISE',
    counted: 'promises',
    hue: 'change',
    threshold: answersNeeded(ctx).promises,
  } as const;
  const slots = boardEntries(state, ctx).map(({ slot, value, phase, stage, votes }) => {
    const looks = { label: 'ACCEPTED', counted: 'acceptances', hue: 'vote1' } as const;
    return {
      slot,
      digest: value,
      ...(value === null && ({ isNoOp: true } as const)),
      ...(slot <= state.executed
        ? ({ phase: 'executed', level: 4 } as const)
        : ({ phase, level: stage === 'final' ? 3 : 1 } as const)),
      rings: votes ? [ringFrom(votes.from, { ...looks, threshold: votes.needed }, ctx)] : [],
    };
  });
  return {
    view: state.view,
    leaders: state.leader === null ? [] : [state.leader],
    mode: role === 'proposer' ? 'phase 1' : 'normal',
    executedSlot: state.executed,
    stableSlot: state.saved?.slot ?? 0,
    armed: ['election', 'retry', 'backoff'],
    role,
    slots,
    change:
      role === 'proposer' ? { target: state.view, ring: ringFrom(state.promisers, promises, ctx) } : null,
  };
}

export const describeReplica: Describe<PaxosState> = (state, ctx) => ({
  chart: roleOf(state),
  variables: variables(
    ['promised', state.promised, promiseMeans],
    ['ballot', state.view, 'The highest ballot that it has heard of.'],
    ['leader', state.leader === null ? 'nobody' : `R${state.leader}`, 'Who leads, as far as it knows.'],
    ['executed', state.executed, 'The last slot that it has executed.'],
    ['waiting', requestsText(state.waiting), 'The requests that it has not executed yet.'],
  ),
  log: {
    columns: ['accepted', 'learned', 'executed'],
    rows: boardEntries(state, ctx).map(({ slot, view = 0, value, stage }) => {
      const ballot = state.accepted[slot]?.ballot;
      const later = [stage === 'final', slot <= state.executed].map((is) => cell(is, is ? 'yes' : 'no'));
      const cells = [cell(ballot !== undefined, ballot ? `in ballot ${ballot}` : 'no'), ...later];
      return { slot, view, digest: value, ...(value === null && ({ isNoOp: true } as const)), cells };
    }),
  },
});

/** Null if the replica waits for nothing. Whatever it is asked for needs its first open slot. */
export function waitingFor(state: PaxosState, ctx: DescribeContext, goal?: Goal): Waiting | null {
  const { view: ballot, leader, executed, waiting } = state;
  if (goal === 'catch-up') return null;
  const slot = executed + 1;
  const isOpen = goal === undefined && (boardEntries(state, ctx).at(-1)?.slot ?? 0) >= slot;
  if (!isOpen && askedAbout(waiting, goal) === undefined) return null;
  const { promises, acceptances } = answersNeeded(ctx);
  if (roleOf(state) === 'proposer')
    return { subject: { ballot }, needs: promises, type: 'PROMISE', from: state.promisers };
  if (leader === null) return { subject: { slot }, part: 'leader' };
  if (leader !== ctx.self) return { subject: { slot }, message: 'DECIDE', of: leader };
  const from = state.open[slot]?.acceptors;
  if (from === undefined) return { subject: { slot }, part: 'value' };
  return { subject: { slot, ballot }, needs: acceptances, type: 'ACCEPTED', from };
}
