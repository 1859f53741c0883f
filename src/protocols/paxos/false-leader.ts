/**
 * How a liar gives two sides two payments. No acceptor asks whether a proposer has collected promises, and no
 * learner asks who has accepted. So the liar skips phase 1, and counts the acceptances of both values as one.
 */
import {
  type Done,
  type FalseLeader,
  keepWaiting,
  type Request,
  requestDigest,
  type Slot,
  type TwoPayments,
} from '../kit/index.ts';
import { promise } from './acceptor.ts';
import { roleOf, signalRole } from './charts.ts';
import { digestOf, type PaxosMessage, type Proposal } from './messages.ts';
import { nextBallot } from './options.ts';
import { proposeAll } from './proposer.ts';
import { entriesAfter, noBallot, type PaxosState, type Recheck, type Turn } from './state.ts';

export const falseLeader: FalseLeader<PaxosMessage, PaxosState, Recheck> = {
  viewWord: 'ballot',
  whyBelieved: 'Paxos believes it, because nobody checks that it has collected promises.',
  describeClaim: ({ type }) =>
    type === 'DECIDE' ? 'Your message claims that a quorum has chosen the value, and needs no proof.' : null,
  viewLed: (state) => (roleOf(state) === 'leader' ? state.promised : null),
  propose,
  tell,
  mishear(message, { slot, first, second }) {
    const isForSecond = message.slot === slot && message.digest === requestDigest(second);
    return message.type === 'ACCEPTED' && isForSecond
      ? { ...message, digest: requestDigest(first) }
      : message;
  },
};

/** If the request has just been proposed, even a leader needs a new ballot to use that slot again. */
function propose(turn: Turn, request: Request): Slot {
  const { state } = turn;
  const known = entriesAfter(state.executed, { ...state.reported, ...state.accepted, ...state.learned });
  const proposals = Object.values(known);
  const earlier = proposals.find((proposal) => digestOf(proposal) === requestDigest(request));
  const slot = earlier?.slot ?? (proposals.at(-1)?.slot ?? state.executed) + 1;
  if (roleOf(state) !== 'leader' || earlier !== undefined) takeNextBallot(turn);
  const ballot = turn.state.promised;
  keepWaiting(turn, request, ballot);
  // A leader proposes what is reported. So it also finishes the earlier slots, which are executed first.
  turn.state = { ...turn.state, reported: { ...known, [slot]: { ballot, slot, request } } };
  proposeAll(turn);
  return slot;
}

/** The replica goes through the states of phase 1, but has only its own promise. */
function takeNextBallot(turn: Turn): Done {
  const { state, ctx } = turn;
  const ballot = nextBallot(ctx, ctx.self, state.view);
  turn.state = { ...state, ...noBallot, view: ballot, leader: ctx.self };
  promise(turn, { type: 'PREPARE', ballot, first: state.executed + 1 });
  for (const signal of ['heard', 'asked', 'quorum'] as const) signalRole(turn, signal);
}

function tell(message: PaxosMessage, side: 'a' | 'b', { slot, first, second }: TwoPayments): PaxosMessage {
  const withSecond = <P extends Proposal>(proposal: P): P =>
    proposal.slot === slot && digestOf(proposal) === requestDigest(first)
      ? { ...proposal, request: second }
      : proposal;
  if (side === 'a') return message;
  if (message.type === 'PROMISE') return { ...message, accepted: message.accepted.map(withSecond) };
  return message.type === 'ACCEPT' || message.type === 'DECIDE' ? withSecond(message) : message;
}
