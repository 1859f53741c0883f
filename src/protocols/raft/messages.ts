/**
 * The arguments and results of the RPCs (Figures 2 and 13), each as one message. No replica signs: a receiver
 * trusts the link and believes what a message says. Only clients sign their requests.
 */
import {
  clientReply,
  clientRequest,
  count,
  type Digest,
  data,
  defineMessages,
  flag,
  isRecord,
  isReplyTable,
  list,
  optionalRequest,
  type ReplyTable,
  type Request,
  record,
  requestDigest,
  type Snapshot,
  unsigned,
  view,
} from '../kit/index.ts';

/** The request is the paper's command. A no-op has none. */
export type Entry = { readonly term: number; readonly request: Request | null };

export function digestOf({ request }: Entry): Digest {
  return request === null ? '0'.repeat(64) : requestDigest(request);
}

// Scenario files and trace hashes hold the names of these fields, so they differ from the paper's. The
// comments give the paper's names. Its candidateId and leaderId are the sender of the message.

const term = view(1);
const requestVote = {
  term,
  lastSlot: count(), // lastLogIndex
  lastTerm: view(), // lastLogTerm
  trial: flag(), // True for a pre-vote.
};
const vote = {
  term,
  granted: flag(), // voteGranted
  trial: flag(), // True for a pre-vote.
};
/** AppendEntries without entries has a type of its own, so that the page can hide it. */
const heartbeat = {
  term,
  prevSlot: count(), // prevLogIndex
  prevTerm: view(), // prevLogTerm
  commit: count(), // leaderCommit
};
const appendEntries = { ...heartbeat, entries: list(record({ term, request: optionalRequest() }), 'window') };
const appended = {
  term,
  ok: flag(), // success
  // An RPC knows its call, and a message does not. So this says up to where the logs match, or may match.
  slot: count(),
};
const confirm = { term, round: count() };
const installSnapshot = {
  term,
  slot: count(1), // lastIncludedIndex
  slotTerm: view(1), // lastIncludedTerm
  snapshot: data<Snapshot>(isRecord, 'it is the state of a replica'), // data
  replies: data<ReplyTable>(isReplyTable, 'it belongs to the state'),
};

const previous = { 'The entry before': 'slot {prevSlot}, term {prevTerm}' };
const committed = { Committed: 'up to slot {commit}' };
const preVote = { 'It is only': '{trial ? a pre-vote : }' };
const appendedCard = {
  lines: { 'Its answer': '{ok ? yes, the logs match : no, the logs can only match} up to slot {slot}' },
};

export const messages = defineMessages({ title: 'Raft', view: 'term', value: 'value', none: 'no request' }, [
  clientRequest({ says: 'A client sends a signed request. Only a leader can put it into the log.' }),
  unsigned('REQUEST-VOTE', requestVote, {
    shape: 'diamond',
    hue: 'change',
    says: 'The sender wants to lead this term, and says how far its log goes.',
    text: 'REQUEST-VOTE term {term}, log up to slot {lastSlot} of term {lastTerm}',
    card: { lines: { 'Its last entry': 'slot {lastSlot}, term {lastTerm}', ...preVote } },
    variant: {
      is: ({ trial }) => trial,
      type: 'REQUEST-PRE-VOTE',
      says: 'The sender asks whether it could win this term. Nobody enters the term yet.',
    },
  }),
  unsigned('VOTE', vote, {
    shape: 'diamond',
    hue: 'change',
    says: 'The sender answers a candidate. A replica has one vote in each term.',
    text: 'VOTE term {term}, {granted:granted}',
    card: { lines: { 'Its answer': '{granted ? yes : no}', ...preVote } },
    isEmpty: ({ granted }) => !granted,
    emptyWord: 'no',
    variant: {
      is: ({ trial }) => trial,
      type: 'PRE-VOTE',
      says: 'The sender says whether it would vote for the receiver. The answer is not binding.',
    },
  }),
  unsigned('APPEND-ENTRIES', appendEntries, {
    shape: 'square',
    hue: 'proposal',
    says: 'The leader sends entries for the log, and how far the log is committed.',
    text: 'APPEND-ENTRIES term {term}: {entries} after slot {prevSlot}, committed up to slot {commit}',
    card: {
      lines: { ...previous, 'New entries': '{entries}', ...committed },
      rows: { entries: '{request ?? a no-op} · term {term}' },
    },
    value: ({ entries }) => (entries.length === 0 ? null : digestOf(entries.at(-1) as Entry)),
    slot: ({ prevSlot, entries }) => prevSlot + entries.length,
    // The message itself speaks for its last entry.
    carries: ({ entries }) => entries.slice(0, -1).map(digestOf),
    isEmpty: ({ entries }) => entries.length === 0,
  }),
  unsigned('APPENDED', appended, {
    shape: 'triangle',
    hue: 'vote1',
    says: 'The sender’s log matches the leader’s up to this slot, or does not match yet.',
    whyHarmless: 'An APPENDED names a slot, so hearing it twice does not raise matchIndex.',
    text: 'APPENDED term {term}, slot {slot}, {ok:equal}',
    card: appendedCard,
    isEmpty: ({ ok }) => !ok,
    emptyWord: 'no',
  }),
  clientReply({
    says: 'It carries the result once the entry is committed. One reply is enough if no replica lies.',
  }),
  unsigned('HEARTBEAT', heartbeat, {
    shape: 'bar',
    hue: 'neutral',
    hollow: true,
    says: 'The leader is alive, and its log is committed up to this slot.',
    text: 'HEARTBEAT term {term}, committed up to slot {commit}',
    card: { lines: { ...previous, ...committed } },
  }),
  unsigned('HEARTBEAT-REPLY', appended, {
    shape: 'bar',
    hue: 'neutral',
    small: true,
    says: 'The sender tells the leader how far their logs match, so that the leader can send the rest.',
    text: 'HEARTBEAT-REPLY term {term}, slot {slot}, {ok:equal}',
    card: appendedCard,
  }),
  unsigned('INSTALL-SNAPSHOT', installSnapshot, {
    shape: 'bar',
    hue: 'neutral',
    double: true,
    says:
      'It carries the state after this slot, for a replica that lacks entries which the ' +
      'leader has deleted.',
    text: 'INSTALL-SNAPSHOT term {term}: the state after slot {slot}',
  }),
  unsigned('CONFIRM', confirm, {
    shape: 'bar',
    hue: 'vote2',
    forReads: true,
    says: 'Before it answers a read, the leader asks whether its term is still the newest.',
    why: 'The leader may have been replaced, so it asks whether it still leads before it answers the read.',
    text: 'CONFIRM term {term}, round {round}',
  }),
  unsigned('CONFIRMED', confirm, {
    shape: 'disc',
    hue: 'vote2',
    forReads: true,
    says: 'The sender names its term. If that is the leader’s, it knows of no later one.',
    why: 'The answer names the sender’s term. The read is answered only if a quorum knows no later one.',
    text: 'CONFIRMED term {term}, round {round}',
    isEmpty: ({ round }) => round === 0,
    emptyWord: 'no',
  }),
]);

export type RaftMessage = NonNullable<typeof messages.holds>;
export type RaftMessageOf<T extends RaftMessage['type']> = Extract<RaftMessage, { readonly type: T }>;
export type RequestVote = RaftMessageOf<'REQUEST-VOTE'>;
export type Vote = RaftMessageOf<'VOTE'>;
export type AppendEntries = RaftMessageOf<'APPEND-ENTRIES' | 'HEARTBEAT'>;
/** The results of AppendEntries, and of InstallSnapshot. */
export type Appended = RaftMessageOf<'APPENDED' | 'HEARTBEAT-REPLY'>;
