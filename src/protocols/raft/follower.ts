/**
 * Figure 2, "Rules for Servers", Followers (§5.2). Rule 1, to answer candidates and leaders, is
 * `request-vote.ts` and `append-entries.ts`.
 */
import { type Done, type ReplicaId, recheck } from '../kit/index.ts';
import { startElection } from './candidate.ts';
import { roleOf, signalRole } from './charts.ts';
import { explainTimeout } from './reasons.ts';
import { refuse } from './rules.ts';
import type { Turn } from './state.ts';
import { timesBaseline } from './thesis/check-quorum.ts';
import { startPreVote } from './thesis/pre-vote.ts';

/**
 * Followers, rule 2, and Candidates, rule 4: the election timeout has run out. The server gives up on its
 * leader, or on an election that nobody won. The chart has already restarted the timer.
 */
export function campaign(turn: Turn): Done {
  const { state, ctx } = turn;
  const isPreVote = ctx.options.own?.preVote === true;
  const explain = () => explainTimeout(state, isPreVote);
  turn.state = { ...state, leaderId: null };
  if (isPreVote) startPreVote(turn, explain);
  else startElection(turn, explain);
}

/**
 * The leader of `currentTerm` has spoken. A follower restarts its election timer (Followers, rule 2). A
 * candidate has lost, and becomes a follower (Candidates, rule 3).
 */
export function followLeader(turn: Turn, leaderId: ReplicaId): Done {
  signalRole(turn, timesBaseline(turn.ctx) ? 'led' : 'heard');
  if (turn.state.leaderId !== leaderId) recheck(turn, 'forward');
  turn.state = { ...turn.state, leaderId };
}

/** Election Safety rules out a second leader of a term, so Figure 2 has no such case. A liar can be one. */
export function refusesSecondLeader(turn: Turn, from: ReplicaId): boolean {
  const isLeader = roleOf(turn.state) === 'leader';
  if (isLeader) refuse(turn, 'second-leader', { from, term: turn.state.currentTerm });
  return isLeader;
}
