/** What a server does when a change has removed it from the members (Ongaro's thesis, §4.2.2). */
import { type Done, isMember } from '../../kit/index.ts';
import { roleOf, signalRole } from '../charts.ts';
import { heartbeat } from '../leader.ts';
import { configurationOf, type Server } from '../members.ts';
import { cite } from '../rules.ts';
import type { Turn } from '../state.ts';

/**
 * A removed server may lead until its removal is committed, because it may be the only one with that entry.
 */
export function mayLead(server: Server): boolean {
  const { state, ctx } = server;
  const members = configurationOf(server);
  if (isMember(members, ctx.self)) return true;
  return members.from > state.commitIndex && isMember(configurationOf(server, members.from - 1), ctx.self);
}

/** A leader first applies all that it has committed, so that those clients get their results. */
export function retireIfRemoved(turn: Turn): Done {
  const { state } = turn;
  if (roleOf(state) === 'leader' && state.lastApplied === state.commitIndex && !mayLead(turn)) retire(turn);
}

/** A server that may not lead only follows. A leader's last heartbeat tells the others what is committed. */
export function retire(turn: Turn): Done {
  const role = roleOf(turn.state);
  if (role === 'leader') {
    cite(turn, 'retired', { self: turn.ctx.self });
    heartbeat(turn);
  }
  turn.state = { ...turn.state, leaderId: null, votes: [] };
  // A follower only restarts its election timer, because a later change may make it a member again.
  if (role === 'follower') signalRole(turn, 'heard');
  else signalRole(turn, 'deposed');
}
