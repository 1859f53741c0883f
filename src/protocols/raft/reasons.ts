/** The tests of Figure 2 as the stage draws them. Each gets the state that its rule has read. */
import {
  type Because,
  type Change,
  type Comparison,
  compareNumbers,
  type Digest,
  isMember,
  type Operand,
  type Reason,
  type ReplicaId,
  type ShownEntry,
  type Slot,
  type View,
  type VoteCount,
  weighed,
} from '../kit/index.ts';
import { roleOf } from './charts.ts';
import { entriesFrom, entryAt, lastLogIndex, lastLogTerm, termAt } from './log.ts';
import { majoritySets, type Quorum } from './majority.ts';
import type { Server } from './members.ts';
import { type AppendEntries, digestOf, type Entry, type RequestVote } from './messages.ts';
import { isPlanted } from './rules.ts';
import type { RaftState, Turn } from './state.ts';

/** A change shows two logs side by side, so each has room for this many entries. */
const entriesShown = 3;

export function explainTimeout({ currentTerm, leaderId }: RaftState, isPreVote: boolean): Reason {
  const label = leaderId === null ? 'No word from any leader' : `No word from the leader R${leaderId}`;
  const timeout = { form: 'timeout', label } as const;
  if (isPreVote) return { parts: [timeout], outcome: `asks for pre-votes for term ${currentTerm + 1}` };
  return { parts: [timeout, nextTerm(currentTerm)], outcome: 'stands for election' };
}

export function explainPreVotes(server: Server): Reason {
  const { votes, currentTerm } = server.state;
  return {
    parts: [...countMajorities(server, 'electionQuorum', votes, 'Pre-votes'), nextTerm(currentTerm)],
    outcome: 'stands for election',
  };
}

export function explainElected(server: Server): Reason {
  const { votes, currentTerm } = server.state;
  return {
    parts: countMajorities(server, 'electionQuorum', votes, `Votes in term ${currentTerm}`),
    outcome: `becomes the leader of term ${currentTerm}`,
  };
}

/** A vote or a pre-vote is granted. A pre-vote leaves `votedFor` as it is. */
export function explainVote(state: RaftState, request: RequestVote, candidate: ReplicaId): Reason {
  const logs = compareLogs(state, request, candidate);
  const name = logs.relation === '<' ? `R${candidate}, whose log is behind` : `R${candidate}`;
  if (request.trial) return { parts: [logs], outcome: `gives a pre-vote to ${name}` };
  const label = `Vote in term ${state.currentTerm}`;
  const before = { label, text: state.votedFor === null ? 'nobody' : `R${state.votedFor}` };
  return {
    parts: [logs, { form: 'change', before, after: { label, text: `R${candidate}` } }],
    outcome: `votes for ${name}`,
  };
}

export function explainOlderLog(state: RaftState, request: RequestVote, candidate: ReplicaId): Reason {
  return {
    parts: [compareLogs(state, request, candidate)],
    outcome: request.trial ? `gives R${candidate} no pre-vote` : `refuses to vote for R${candidate}`,
  };
}

export function explainVotedAlready({ currentTerm, votedFor }: RaftState, candidate: ReplicaId): Reason {
  const note = `term ${currentTerm}`;
  const left = { label: 'The candidate', text: `R${candidate}`, note };
  const right = { label: 'It has voted for', text: `R${votedFor}`, note };
  return { parts: [{ form: 'comparison', left, relation: '≠', right }], outcome: 'refuses to vote twice' };
}

export function explainLeaderHeard({ currentTerm, leaderId }: RaftState, candidate: ReplicaId): Reason {
  const left = { label: 'The candidate', text: `R${candidate}` };
  const right = { label: 'Its current leader', text: `R${leaderId}`, note: `term ${currentTerm}` };
  return {
    // A leader that has restarted may campaign while the others still follow it.
    parts: [{ form: 'comparison', left, relation: candidate === leaderId ? '=' : '≠', right }],
    outcome: 'refuses to support a new election',
  };
}

export function explainHigherTerm(state: RaftState, term: View): Reason {
  return {
    parts: [compareTerms('It hears of', term, state)],
    outcome: roleOf(state) === 'leader' ? 'steps down as the leader' : 'gives up its campaign',
  };
}

export function explainStaleTerm(state: RaftState, term: View): Reason {
  return { parts: [compareTerms('The message', term, state)], outcome: 'refuses the old message' };
}

export function explainUnheard({ ctx }: Server, term: View): Reason {
  return {
    parts: [
      {
        form: 'timeout',
        label: `No answer from a ${ctx.options.own?.replicationQuorum ? 'quorum' : 'majority'}`,
      },
      { form: 'change', before: { text: 'leader', note: `term ${term}` }, after: { text: 'follower' } },
    ],
    outcome: 'steps down as the leader',
  };
}

/** The leader has appended the entries from `first` on. */
export function explainAppend(before: RaftState, after: RaftState, first: Slot): Reason {
  const added = entriesFrom(after, first);
  return { parts: [logChange(before, after, first)], outcome: `appends ${nameEntries(added)} to its log` };
}

export function explainLogGap(state: RaftState, message: AppendEntries, leader: ReplicaId): Reason {
  return {
    parts: [checkConsistency(state, message, leader)],
    outcome: 'asks the leader for earlier entries',
  };
}

/** A follower has written the leader's entries from `first` on. */
export function explainStore(
  before: RaftState,
  after: RaftState,
  first: Slot,
  message: AppendEntries,
  leader: ReplicaId,
): Reason {
  const conflict = findConflict(before, after, first);
  if (conflict !== undefined) {
    const { slot, old, fresh } = conflict;
    const behind = findLostRequest(before, conflict);
    const left = { label: `R${leader}’s slot ${slot}`, ...entryOperand(fresh) };
    const right = { label: `Its slot ${slot}`, ...entryOperand(old) };
    return {
      parts: [{ form: 'comparison', left, relation: '≠', right }, logChange(before, after, slot)],
      outcome: behind
        ? `deletes ${nameEntry(behind)}, which follows the conflict`
        : `overwrites ${nameEntry(old)} with the leader’s entry`,
    };
  }
  const last = lastLogIndex(after);
  if (last < lastLogIndex(before))
    return {
      parts: [logChange(before, after, last + 1)],
      outcome: 'cuts its log, although nothing conflicts',
    };
  const change = logChange(before, after, first);
  // At the beginning of the log there is no entry to check.
  const check = message.prevSlot > before.base.slot ? [checkConsistency(before, message, leader)] : [];
  return { parts: [...check, change], outcome: `stores ${nameEntries(entriesFrom(after, first))}` };
}

/** The caption's blanks for a write that has deleted entries. `case` chooses its words in the row. */
export function describeLoss(before: RaftState, after: RaftState, first: Slot): Because {
  const conflict = findConflict(before, after, first);
  if (conflict === undefined) return lastLogIndex(after) < lastLogIndex(before) ? { case: 'cut' } : {};
  const { slot, old, fresh } = conflict;
  const lost = digestOf(findLostRequest(before, conflict) ?? old);
  const later = entriesFrom(before, slot + 1).flatMap((entry) => (entry.request ? digestOf(entry) : []));
  if (later.length > 0) return { case: 'deleted', conflict: slot, lost, oldEntry: digestOf(old), later };
  return { case: 'overwritten', conflict: slot, lost, oldTerm: old.term, newTerm: fresh.term };
}

interface Conflict {
  readonly slot: Slot;
  readonly old: Entry;
  readonly fresh: Entry;
}

/** A conflict often begins at a leader's no-op. The request that is deleted with it matters more. */
function findLostRequest(before: RaftState, { slot, old }: Conflict): Entry | undefined {
  return old.request === null ? entriesFrom(before, slot).find(({ request }) => request !== null) : undefined;
}

/** The first slot whose term has changed. It is `first`, unless a planted bug also rewrites equal entries. */
function findConflict(before: RaftState, after: RaftState, first: Slot): Conflict | undefined {
  for (const [offset, old] of entriesFrom(before, first).entries()) {
    const slot = first + offset;
    const fresh = entryAt(after, slot);
    if (fresh !== undefined && fresh.term !== old.term) return { slot, old, fresh };
  }
  return undefined;
}

export function explainFollowCommit(state: RaftState, leaderCommit: Slot, index: Slot): Reason {
  const comparison = compareNumbers(
    'slot',
    { label: 'The leader has committed', number: leaderCommit },
    { label: 'It has committed', number: state.commitIndex },
  );
  const right = state.commitIndex === 0 ? { ...comparison.right, text: 'nothing' } : comparison.right;
  const entries = entriesFrom(state, state.commitIndex + 1).slice(0, index - state.commitIndex);
  return { parts: [{ ...comparison, right }], outcome: `commits ${nameEntries(entries)} as well` };
}

/** Leaders, rule 4: `holders` are a majority that stores `slot`, and the entry's term decides the rest. */
export function explainCommitRule(
  turn: Pick<Turn, 'state' | 'ctx'>,
  slot: Slot,
  holders: readonly ReplicaId[],
  commits: boolean,
): Reason {
  const { state, ctx } = turn;
  const entry = entryAt(state, slot);
  const value = entry && digestOf(entry);
  const name = entry ? nameEntry(entry) : `slot ${slot}`;
  const label = `${isPlanted(ctx, 'sent-counted') ? 'Sent copies' : 'Copies'} of slot ${slot}`;
  const terms = compareTerms('The entry', termAt(state, slot) ?? 0, state);
  const parts = [...countMajorities(turn, 'replicationQuorum', holders, label, value), terms];
  if (!commits) return { parts, outcome: `may not commit ${name} yet` };
  if (terms.relation !== '=') return { parts, outcome: `commits ${name}, although its term is old` };
  return {
    parts,
    outcome: `commits ${name}${slot > state.commitIndex + 1 ? ' and everything before it' : ''}`,
  };
}

/** One count, or during joint consensus one for the old members and one for the new. */
function countMajorities(
  server: Server,
  quorum: Quorum,
  ids: readonly ReplicaId[],
  label: string,
  value?: Digest,
): readonly VoteCount[] {
  const sets = majoritySets(server, quorum);
  const sides = sets.length === 2 ? [', old members', ', new members'] : [''];
  return sets.map(([members, needed], side) => ({
    form: 'count',
    label: `${label}${sides[side]}`,
    ...(value !== undefined && { value }),
    voters: ids.filter((id) => isMember(members, id)).sort((a, b) => a - b),
    needed,
    ...weighed(members),
  }));
}

/** §5.4.1. A voter knows only the candidate's last entry: the terms decide, and at equal terms the slots. */
function compareLogs(
  state: RaftState,
  { lastSlot, lastTerm }: RequestVote,
  candidate: ReplicaId,
): Comparison {
  const ownSlot = lastLogIndex(state);
  const ownTerm = lastLogTerm(state);
  const theirs = `R${candidate}’s log ends`;
  const own = 'Its own log ends';
  const comparison =
    lastTerm === ownTerm
      ? compareNumbers(
          'at slot',
          { label: theirs, number: lastSlot, note: `term ${lastTerm}` },
          { label: own, number: ownSlot, note: `term ${ownTerm}` },
        )
      : compareNumbers(
          'in term',
          { label: theirs, number: lastTerm, note: `slot ${lastSlot}` },
          { label: own, number: ownTerm, note: `slot ${ownSlot}` },
        );
  return {
    ...comparison,
    ...(lastSlot === 0 && { left: { label: `R${candidate}’s log`, text: 'empty' } }),
    ...(ownSlot === 0 && { right: { label: 'Its own log', text: 'empty' } }),
  };
}

function compareTerms(label: string, term: View, { currentTerm }: RaftState): Comparison {
  return compareNumbers('term', { label, number: term }, { label: 'Its own term', number: currentTerm });
}

/** §5.3: the entry before the new ones must have the same term in both logs. */
function checkConsistency(
  state: RaftState,
  { prevSlot, prevTerm }: AppendEntries,
  leader: ReplicaId,
): Comparison {
  const ownTerm = termAt(state, prevSlot);
  return {
    form: 'comparison',
    left: { label: `R${leader}’s slot ${prevSlot}`, text: `term ${prevTerm}` },
    relation: ownTerm === prevTerm ? '=' : '≠',
    right: { label: `Its slot ${prevSlot}`, text: ownTerm === null ? 'empty' : `term ${ownTerm}` },
  };
}

function nextTerm(term: View): Change {
  return { form: 'change', before: { text: `term ${term}` }, after: { text: `term ${term + 1}` } };
}

/** The stage strikes out the whole `before`, so the entries that stay are left out. */
function logChange(before: RaftState, after: RaftState, first: Slot): Change {
  const operand = (state: RaftState): Operand => {
    const log = entriesFrom(state, first).slice(0, entriesShown).map(showEntry);
    const label = `${log.length > 1 ? 'From slot' : 'Slot'} ${first}`;
    return log.length === 0 ? { label, value: null, note: 'empty' } : { label, log };
  };
  return { form: 'change', before: operand(before), after: operand(after) };
}

function showEntry(entry: Entry): ShownEntry {
  return { value: entry.request && digestOf(entry), note: `term ${entry.term}` };
}

function entryOperand(entry: Entry): Operand {
  const text = `term ${entry.term}`;
  return entry.request === null ? { text, note: 'no-op' } : { value: digestOf(entry), text };
}

function nameEntry(entry: Entry): string {
  return entry.request === null ? 'a no-op' : digestOf(entry);
}

/** A no-op beside a request is left out, as in the caption. */
function nameEntries(entries: readonly Entry[]): string {
  const requests = entries.filter(({ request }) => request !== null);
  const [only, ...more] = requests.length > 0 ? requests : entries;
  return only !== undefined && more.length === 0 ? nameEntry(only) : `${entries.length} entries`;
}
