/**
 * Tendermint's messages (Buchman, Kwon and Milosevic 2018, Algorithm 1). The paper's height is a slot here,
 * and a value is one request.
 */

import {
  clientReply,
  clientRequest,
  type Digest,
  defineMessages,
  digest,
  list,
  type MessageOf,
  message,
  request,
  requestDigest,
  signed,
  slot,
  unsigned,
  view,
} from '../kit/index.ts';

/** The digest in a vote for no value. */
export const nil: Digest = '0'.repeat(64);

const place = { slot: slot(), round: view() };
const value = { ...place, validRound: view(-1), request: request() };
const vote = { ...place, digest: digest('value') };

export const proposal = signed('PROPOSAL', value, {
  shape: 'square',
  hue: 'proposal',
  says: 'The leader of this round proposes a request. It names the earlier round that backed it.',
  text: 'PROPOSAL slot {slot}, round {round}, {value}, valid round {validRound}',
  card: { lines: { 'It proposes': '{request} for slot {slot}', 'Round of its polka': '{validRound}' } },
  vote: true,
  value: (proposed) => requestDigest(proposed.request),
  covers: (proposed) => [proposed.slot, proposed.round, proposed.validRound, requestDigest(proposed.request)],
});

export const prevote = signed('PREVOTE', vote, {
  shape: 'triangle',
  hue: 'vote1',
  says: 'The sender accepts this value in this round, or votes for no value (nil).',
  text: 'PREVOTE slot {slot}, round {round}, {value}',
  card: { lines: { 'It votes for': '{digest} in slot {slot}' } },
  vote: true,
});

export const precommit = signed('PRECOMMIT', vote, {
  shape: 'disc',
  hue: 'vote2',
  says: 'The sender is locked on this value, because a quorum prevoted it, or it gives up and votes nil.',
  text: 'PRECOMMIT slot {slot}, round {round}, {value}',
  card: { lines: { 'It votes for': '{digest} in slot {slot}' } },
  vote: true,
});

export const votes = { PREVOTE: prevote, PRECOMMIT: precommit } as const;

/** Not in the paper, like STATUS: at most one proposal, and votes for it. See `gossip.ts`. */
const relay = unsigned(
  'RELAY',
  { ...place, proposals: list(message(proposal), 1), votes: list(message(prevote, precommit), 'replicas') },
  {
    shape: 'bar',
    hue: 'neutral',
    double: true,
    relays: ['PROPOSAL', 'PREVOTE', 'PRECOMMIT'],
    says: 'The sender forwards a proposal and its votes. A quorum of the last votes proves a decision.',
    text: 'RELAY slot {slot}, round {round}, {votes:vote}',
    carries: (relayed): readonly Digest[] => [...relayed.proposals, ...relayed.votes].map(id),
  },
);

const status = unsigned('STATUS', place, {
  shape: 'bar',
  hue: 'neutral',
  hollow: true,
  says: 'The sender reports its slot and round, so that others can send what it lacks.',
  text: 'STATUS slot {slot}, round {round}',
});

export const messages = defineMessages(
  { title: 'Tendermint', view: 'round', value: 'value', none: 'nil', noneIsNoValue: true },
  [
    clientRequest({ says: 'A client sends a signed request to all replicas.' }),
    proposal,
    prevote,
    precommit,
    clientReply({ says: 'A replica reports its result. A client accepts f + 1 matching replies.' }),
    relay,
    status,
  ],
);

export type Proposal = MessageOf<typeof proposal>;
export type Prevote = MessageOf<typeof prevote>;
export type Precommit = MessageOf<typeof precommit>;
export type Vote = Prevote | Precommit;
/** What Algorithm 1 counts. */
export type Signed = Proposal | Vote;
export type Relay = MessageOf<typeof relay>;
export type Status = MessageOf<typeof status>;
export type TendermintMessage = NonNullable<typeof messages.holds>;

/** The paper's id(v) of the value that a message speaks for, or {@link nil}. */
export function id(statement: Signed): Digest {
  return statement.type === 'PROPOSAL' ? requestDigest(statement.request) : statement.digest;
}

/** A value in a sentence. */
export function valueName(digest: Digest): string {
  return digest === nil ? 'nil' : digest;
}
