/**
 * The messages of Paxos Made Simple, §2.2, with the slots of §3. A ballot is the paper's proposal number.
 * No replica signs: a receiver trusts the link, and believes what a message says.
 */
import {
  clientReply,
  count,
  type Digest,
  data,
  defineMessages,
  digest,
  isRecord,
  isReplyTable,
  list,
  optionalRequest,
  type ReplyTable,
  type Request,
  record,
  requestDigest,
  type Slot,
  type Snapshot,
  slot,
  unsigned,
  type View,
  view,
} from '../kit/index.ts';

/** The paper's proposal. Its value is a request, or null for a no-op. */
export type Proposal = { readonly ballot: View; readonly slot: Slot; readonly request: Request | null };

/**
 * An acceptor holds at most this many slots after its last deleted one, so they fit into one PROMISE. A
 * laggard fetches a snapshot and the slots after it.
 */
export const maxSlots = 512;

export function digestOf({ request }: Pick<Proposal, 'request'>): Digest {
  return request === null ? '0'.repeat(64) : requestDigest(request);
}

/** For the blank of a sentence. */
export function proposalName(proposal: Proposal): string {
  return proposal.request === null ? 'a no-op' : digestOf(proposal);
}

const ballot = view(1);
const proposal = { ballot, slot: slot(), request: optionalRequest() };
const promise = { ballot, accepted: list(record(proposal), maxSlots) };
const snapshot = {
  slot: slot(),
  snapshot: data<Snapshot>(isRecord, 'it is the state of a replica'),
  replies: data<ReplyTable>(isReplyTable, 'it belongs to the state'),
};

const types = [
  unsigned(
    'PREPARE',
    { ballot, first: slot() },
    {
      shape: 'diamond',
      hue: 'change',
      says: 'A proposer asks for a promise to accept nothing below this ballot, and for what was accepted.',
      text: 'PREPARE ballot {ballot}, from slot {first} on',
      card: { lines: { 'It asks about': 'all slots from slot {first} on' } },
    },
  ),
  unsigned('PROMISE', promise, {
    shape: 'triangle',
    hue: 'change',
    says: 'The sender will accept nothing below this ballot. It reports what it has accepted last.',
    text: 'PROMISE ballot {ballot}, reports {accepted:value}',
    card: {
      lines: { 'It reports': '{accepted ?? nothing accepted}' },
      rows: { accepted: '{request} accepted for slot {slot} in ballot {ballot}' },
    },
    value: ({ accepted }) => (accepted[0] ? digestOf(accepted[0]) : null),
    slot: ({ accepted }) => accepted[0]?.slot ?? null,
    carries: ({ accepted }) => accepted.map(digestOf),
  }),
  unsigned('ACCEPT', proposal, {
    shape: 'square',
    hue: 'proposal',
    says: 'The leader of this ballot proposes a value for a slot.',
    text: 'ACCEPT ballot {ballot}, slot {slot}, {value}',
    card: { lines: { 'It proposes': '{request ?? a no-op} for slot {slot}' } },
    value: digestOf,
  }),
  unsigned(
    'ACCEPTED',
    { ballot, slot: slot(), digest: digest('value') },
    {
      shape: 'triangle',
      hue: 'vote1',
      says: 'The sender has accepted the value, and has it on its disk.',
      text: 'ACCEPTED ballot {ballot}, slot {slot}, {value}',
      card: { lines: { 'It has accepted': '{digest} for slot {slot}' } },
    },
  ),
  unsigned('DECIDE', proposal, {
    shape: 'disc',
    hue: 'vote2',
    says: 'The sender has learned that this value is chosen, and tells the receiver.',
    text: 'DECIDE slot {slot}, {value}, chosen in ballot {ballot}',
    card: { lines: { Chosen: '{request ?? a no-op} for slot {slot}' } },
    value: digestOf,
  }),
  clientReply({
    says: 'The sender reports the result once the slot is executed. One reply is enough if no replica lies.',
  }),
  unsigned(
    'NACK',
    { ballot },
    {
      shape: 'diamond',
      hue: 'change',
      hollow: true,
      says: 'The sender refuses, because it has promised this higher ballot.',
      text: 'NACK, promised ballot {ballot}',
    },
  ),
  unsigned(
    'HEARTBEAT',
    { ballot, executed: count() },
    {
      shape: 'bar',
      hue: 'neutral',
      hollow: true,
      says: 'The leader is alive, and says how many slots it has executed.',
      text: 'HEARTBEAT ballot {ballot}, executed up to slot {executed}',
      card: { lines: { Executed: 'up to slot {executed}' } },
    },
  ),
  unsigned(
    'FETCH',
    { first: slot() },
    {
      shape: 'bar',
      hue: 'neutral',
      small: true,
      says: 'The sender is behind the leader, and asks what is chosen from this slot on.',
      text: 'FETCH from slot {first} on',
      card: { lines: { 'First slot': '{first}' } },
    },
  ),
  unsigned('SNAPSHOT', snapshot, {
    shape: 'bar',
    hue: 'neutral',
    double: true,
    says:
      'It carries the state after this slot, for a replica that lacks slots which the ' +
      'sender has deleted.',
    text: 'SNAPSHOT of the state after slot {slot}',
  }),
];

export const messages = defineMessages(
  { title: 'Paxos', view: 'ballot', value: 'value', none: 'no-op' },
  types,
);

export type PaxosMessage = NonNullable<typeof messages.holds>;
export type PaxosMessageOf<T extends PaxosMessage['type']> = Extract<PaxosMessage, { readonly type: T }>;
