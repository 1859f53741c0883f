/**
 * The lies of Raft, besides those that every protocol has. Nobody signs and nobody proves anything, so one
 * liar is enough to break it.
 */
import {
  type Behaviour,
  defineEdits,
  type LieOutcome,
  type LieTurn,
  type Request,
  replacing,
  saysOnly,
  sendTo,
  sides,
  sidesOrHalves,
  withFalseLeader,
} from '../kit/index.ts';
import { falseLeader } from './false-leader.ts';
import { lastLogIndex, lastLogTerm } from './log.ts';
import { messages, type RaftMessage, type RaftMessageOf } from './messages.ts';
import type { RaftState } from './state.ts';

export const edits = defineEdits<RaftMessage, RaftState>(messages, { digests: () => [] });

export const behaviours: Readonly<Record<string, Behaviour<RaftState>>> = {
  equivocate: withFalseLeader(
    {
      title: 'claims to lead the next term, and tells two sides two values',
      parameters: sides('Who is sent the first value.', 'Who is sent the second value.'),
      outbound: equivocate,
    },
    falseLeader,
  ),
  'double-vote': {
    title: 'votes for every candidate',
    parameters: {},
    outbound: replacing(['VOTE'], (vote) => ({ ...vote, granted: true }) as RaftMessageOf<'VOTE'>),
  },
  'term-bomb': {
    title: 'asks for votes in a new term whenever somebody leads',
    parameters: {},
    outbound: termBomb,
  },
};

/**
 * With a new request, the liar claims to lead the next term. One side gets the request, the other an entry
 * without one, and both hear that the slot is committed. No replica compares, and nobody asks who voted.
 */
function equivocate(turn: LieTurn<RaftState>): LieOutcome {
  const { before, state, parameters, ctx } = turn;
  const fresh = state.waiting.find((request) => !before.waiting.includes(request));
  if (fresh === undefined) return turn;
  const term = state.currentTerm + 1;
  const [prevSlot, prevTerm] = [lastLogIndex(before), lastLogTerm(before)];
  const place = { type: 'APPEND-ENTRIES', term, prevSlot, prevTerm, commit: prevSlot + 1 };
  const claim = (request: Request | null) => [{ ...place, entries: [{ term, request }] }];
  const { a, b } = sidesOrHalves(parameters, ctx);
  return saysOnly(turn, [...sendTo(a, claim(fresh.request)), ...sendTo(b, claim(null))]);
}

/** A higher term makes every leader step down, whoever names it. The liar says nothing else. */
function termBomb(turn: LieTurn<RaftState>): LieOutcome {
  const { input, state } = turn;
  if (input.kind !== 'message' || state.leaderId === null || input.from !== state.leaderId) return turn;
  const message = {
    type: 'REQUEST-VOTE',
    term: state.currentTerm + 1,
    lastSlot: 0,
    lastTerm: 0,
    trial: false,
  };
  return saysOnly(turn, [{ kind: 'broadcast', message }]);
}
