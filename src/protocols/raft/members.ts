/**
 * Who votes, and how that changes: by one server at a time (Ongaro's thesis, §4.1 and §4.2), or by several
 * with joint consensus (§6 of the paper). A change is an entry of the log. It counts as soon as a server
 * stores it, and no longer if the entry is replaced. So the members are a function of snapshot and log, and
 * need no variable of their own.
 */
import {
  changeIn,
  citeChange,
  createCache,
  type DescribeContext,
  type Done,
  firstMembers,
  historyAfter,
  isChange,
  isMember,
  keepWaiting,
  type MemberRules,
  type Members,
  membersAt,
  membersText,
  newest,
  type ReplicaId,
  type Request,
  recheck,
  type Slot,
} from '../kit/index.ts';
import { entriesFrom, entryAt, isSame, lastLogIndex, termAt } from './log.ts';
import { cite, isPlanted, rules } from './rules.ts';
import type { RaftState, Turn } from './state.ts';

export const memberRules: MemberRules = { delay: 0, weighted: false, joint: true };

export type Server = { readonly state: RaftState; readonly ctx: DescribeContext };

/** During joint consensus, the old and the new members all have a vote. */
export interface Configuration extends Members {
  readonly joint?: { readonly old: Members; readonly next: Members; readonly request: Request };
}

type History = readonly Configuration[];

/** By log. A new snapshot makes a new log too. An empty log is not kept, because runs can share it. */
const histories = createCache<RaftState['log'], History>();

function memberHistory({ state, ctx }: Server): History {
  const { base, log, saved } = state;
  const known = histories.get(log);
  if (known !== undefined) return known;
  let history: History = [firstMembers(ctx)];
  // The newest reply in a snapshot names the members at its index.
  for (const { members } of Object.values(saved?.replies ?? {}))
    if (members !== undefined && members.from > newest(history).from) history = [members];
  for (let index = (saved ?? base).slot + 1; index <= lastLogIndex(state); index++) {
    const request = entryAt(state, index)?.request;
    if (request && asksForChange(request)) history = afterChange(history, request, index);
  }
  if (log.length > 0) histories.set(log, history);
  return history;
}

/** A change of several servers has two entries with one request: the paper's C(old,new), and its C(new). */
function afterChange(history: History, request: Request, from: Slot): History {
  const old = newest(history);
  if (old.joint)
    return isSame(old.joint.request, request) ? [...history, { ...old.joint.next, from }] : history;
  const direct = historyAfter(history, request.operation, from);
  if (direct === history || changeIn(request.operation).length === 1) return direct;
  const next = newest(direct);
  const weights = old.weights.map((weight, id) => Math.max(weight, next.weights[id] ?? 0));
  const total = weights.filter((weight) => weight > 0).length;
  return [...history, { from, weights, total, joint: { old, next, request } }];
}

/** The members by the whole log, or by the log up to an index. */
export function configurationOf(server: Server, index = Number.POSITIVE_INFINITY): Configuration {
  return membersAt(memberHistory(server), index);
}

/** True for the entry C(old,new). Its request is executed, and answered, only with C(new). */
export function beginsJoint(server: Server, index: Slot): boolean {
  const { joint, from } = configurationOf(server, index);
  return joint !== undefined && from === index;
}

/** A new leader finishes a joint consensus, even if the client has never asked it. */
export function inheritChange(turn: Turn): Done {
  const { joint } = configurationOf(turn);
  if (joint) keepWaiting(turn, joint.request, turn.state.currentTerm);
}

export function asksForChange(request: Request | null): boolean {
  return request !== null && isChange(request.operation);
}

/** Of these requests, those that the leader may append now: all commands, and at most one change. */
export function holdBackChanges(turn: Turn, requests: readonly Request[]): readonly Request[] {
  const { joint } = configurationOf(turn);
  const first = requests.find((request) => (joint ? isSame(joint.request, request) : asksForChange(request)));
  const ready = requests.filter(
    (request) => !asksForChange(request) || (request === first && mayChange(turn)),
  );
  if (ready.length < requests.length) cite(turn, 'change-waits', { self: turn.ctx.self });
  return ready;
}

/**
 * Majorities overlap only if the members differ by one server, so the last change must be committed (§4.1).
 * So must an entry of this term, which rules out a change that an old leader left elsewhere (Ongaro 2015).
 */
function mayChange(turn: Turn): boolean {
  const { state, ctx } = turn;
  if (configurationOf(turn).from > state.commitIndex) return false;
  if (isPlanted(ctx, 'change-too-early')) return true;
  return termAt(state, state.commitIndex) === state.currentTerm;
}

/**
 * Whether the leader may send this server its log up to an index. The rule is ours, because the paper sends
 * nothing to a server without a vote. An old leader may have left a change elsewhere that adds this server.
 * With a newer log, the server would refuse the candidate that needs its vote, and yet never campaign. So it
 * gets only committed entries, until a committed entry of this term rules out that change.
 */
export function mayReceive(leader: Server, id: ReplicaId, index: Slot): boolean {
  const { state } = leader;
  if (index <= state.commitIndex || termAt(state, state.commitIndex) === state.currentTerm) return true;
  // A change follows a committed entry, so there is none if the leader was elected with an empty log.
  if (termAt(state, 1) === state.currentTerm) return true;
  return isMember(configurationOf(leader), id);
}

/** Once all that is committed is applied, a change that was held back may be free. */
export function resumeChanges(turn: Turn): Done {
  const { lastApplied, commitIndex, waiting } = turn.state;
  const changeWaits = waiting.some(({ request }) => asksForChange(request));
  if (changeWaits && lastApplied === commitIndex) recheck(turn, 'append');
}

/** Tells readers of the changes that the server has stored from this index on. */
export function citeChanges(turn: Turn, index: Slot): Done {
  for (const [offset, { request }] of entriesFrom(turn.state, index).entries()) {
    if (!asksForChange(request)) continue;
    const { joint, from } = configurationOf(turn, index + offset);
    if (joint && from === index + offset) {
      const [old, next] = [membersText(joint.old), membersText(joint.next)];
      cite(turn, 'joint', { self: turn.ctx.self, from, old, next });
    } else citeChange(rules, turn, memberHistory(turn), index + offset);
  }
}
