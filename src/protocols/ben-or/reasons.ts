/** The tests of a round as the stage draws them. Each gets the messages that its rule counted. */
import {
  type Change,
  digestOfValue,
  majority,
  type Reason,
  type ReplicaId,
  type VoteCount,
  weakQuorum,
} from '../kit/index.ts';
import { unsure, values } from './messages.ts';
import { type Heard, quorumSize, type Turn, type ValueVotes, votesOn } from './state.ts';

/** Step 2, with a majority. */
export function proposes({ state, ctx }: Turn, backed: ValueVotes): Reason {
  const count = countVotes(`REPORTs in round ${state.own.round}`, backed, majority(ctx.replicas));
  return { parts: [count], outcome: `proposes ${count.value}` };
}

/** Step 2, without one. */
export function isUnsure({ state, ctx }: Turn, reports: readonly Heard[]): Reason {
  const label = `REPORTs in round ${state.own.round}`;
  const parts = values.map((_, value) => countVotes(label, votesOn(reports, value), majority(ctx.replicas)));
  return { parts, outcome: 'sees no majority and proposes “?”' };
}

/** Step 3, with enough PROPOSEs. */
export function decides(turn: Turn, sure: ValueVotes, needed: number): Reason {
  const count = countProposals(turn, sure, needed);
  const isSafe = sure.voters.length >= weakQuorum(turn.ctx.faults);
  return { parts: [count], outcome: `decides ${count.value}${isSafe ? '' : ', although these are too few'}` };
}

/** Step 3, with too few PROPOSEs to decide. */
export function adopts(turn: Turn, proposed: ValueVotes, needed: number): Reason {
  const count = countProposals(turn, proposed, needed);
  if (proposed.value === turn.state.own.value)
    return { parts: [count], outcome: `cannot decide yet, and keeps ${count.value}` };
  return {
    parts: [count, changeValue(turn, proposed.value, 'Adopted')],
    outcome: `cannot decide yet, but adopts ${count.value}`,
  };
}

/** Step 3, with only "?". A planted bug also tosses if a value was proposed. */
export function tosses(turn: Turn, proposals: readonly Heard[], tossed: number): Reason {
  const change = changeValue(turn, tossed, 'The coin');
  const proposed = proposals.find(({ value }) => value !== unsure);
  if (proposed !== undefined) {
    const count = countProposals(turn, votesOn(proposals, proposed.value), 1);
    return { parts: [count, change], outcome: `tosses, although ${count.value} was proposed` };
  }
  const label = `PROPOSEs of “?” in round ${turn.state.own.round}`;
  const { voters } = votesOn(proposals, unsure);
  return {
    parts: [{ form: 'count', label, voters, needed: quorumSize(turn.ctx) }, change],
    outcome: `tosses a coin and gets ${digestOfValue(tossed)}`,
  };
}

/** Nobody lies, so one DECIDE is enough. */
export function isTold(from: ReplicaId, decided: number): Reason {
  const value = digestOfValue(decided);
  const reports = [{ from, value, note: 'has decided' }];
  return {
    parts: [{ form: 'reports', label: 'A DECIDE arrives', reports, chosen: value }],
    outcome: `decides ${value} too`,
  };
}

function countProposals({ state }: Turn, votes: ValueVotes, needed: number): VoteCount {
  return countVotes(`PROPOSEs in round ${state.own.round}`, votes, needed);
}

function countVotes(label: string, { value, voters }: ValueVotes, needed: number): VoteCount {
  return { form: 'count', label, value: digestOfValue(value), voters, needed };
}

function changeValue({ state: { own } }: Turn, next: number, label: string): Change {
  return {
    form: 'change',
    before: { label: 'Its value', value: digestOfValue(own.value), note: `round ${own.round}` },
    after: { label, value: digestOfValue(next), note: `round ${own.round + 1}` },
  };
}
