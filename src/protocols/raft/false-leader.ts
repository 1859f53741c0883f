/**
 * How a liar gives two sides two payments. No follower asks who has voted for a leader, or who stores an
 * entry. So the liar takes the next term without an election, and calls its entry committed at once.
 */
import {
  type Done,
  type FalseLeader,
  keepWaiting,
  type Request,
  type Slot,
  type TwoPayments,
} from '../kit/index.ts';
import { adoptHigherTerm } from './all-servers.ts';
import { becomeCandidate, fireRole, roleOf, signalRole } from './charts.ts';
import { writeEntries, writeTermAndVote } from './disk.ts';
import { replicateToAll, resetLeaderState } from './leader.ts';
import { entriesFrom, isSame, lastLogIndex } from './log.ts';
import type { RaftMessage } from './messages.ts';
import type { RaftState, Recheck, Turn } from './state.ts';

export const falseLeader: FalseLeader<RaftMessage, RaftState, Recheck> = {
  viewWord: 'term',
  whyBelieved: 'Raft believes it, because nobody checks an election.',
  describeClaim,
  viewLed: (state) => (roleOf(state) === 'leader' ? state.currentTerm : null),
  propose,
  tell,
};

function describeClaim(message: RaftMessage): string | null {
  if (message.type !== 'APPEND-ENTRIES' || message.entries.length === 0) return null;
  const isCommitted = message.commit >= message.prevSlot + message.entries.length;
  return isCommitted ? 'Your message also claims that the entry is already committed.' : null;
}

/** If the request has just got an entry, even a leader needs a new term to replace that entry. */
function propose(turn: Turn, request: Request): Slot {
  const { state } = turn;
  const firstOpen = state.lastApplied + 1;
  const offset = entriesFrom(state, firstOpen).findIndex((entry) => isSame(entry.request, request));
  const slot = offset < 0 ? lastLogIndex(state) + 1 : firstOpen + offset;
  if (roleOf(state) !== 'leader' || offset >= 0) takeNextTerm(turn, slot);
  const { currentTerm: term } = turn.state;
  keepWaiting(turn, request, term);
  writeEntries(turn, slot, [{ term, request }]);
  replicateToAll(turn);
  return slot;
}

/** The replica goes through the states of an election, but asks nobody. Its log ends before `slot`. */
function takeNextTerm(turn: Turn, slot: Slot): Done {
  const term = turn.state.currentTerm + 1;
  adoptHigherTerm(turn, term);
  turn.state = { ...turn.state, votedFor: null };
  writeTermAndVote(turn, term, turn.ctx.self);
  writeEntries(turn, slot, []);
  fireRole(turn, 'election');
  becomeCandidate(turn);
  signalRole(turn, 'elected');
  resetLeaderState(turn);
}

function tell(message: RaftMessage, side: 'a' | 'b', { view, slot, second }: TwoPayments): RaftMessage {
  if (message.type !== 'APPEND-ENTRIES') return message;
  const offset = slot - message.prevSlot - 1;
  if (message.entries[offset]?.term !== view) return message;
  const entries =
    side === 'a' ? message.entries : message.entries.with(offset, { term: view, request: second });
  return { ...message, entries, commit: Math.max(message.commit, slot) };
}
