/**
 * Streamlet's messages (Chan and Shi 2020, §1). Only PROPOSE and VOTE are signed. The other messages carry
 * them or ask for them. Votes name the epoch of their block, because its place in the chain is not known yet.
 */
import {
  clientReply,
  clientRequest,
  count,
  type Digest,
  defineMessages,
  digest,
  digestText,
  fetchBlock,
  list,
  type Message,
  type MessageOf,
  message,
  type Request,
  remembered,
  request,
  requestDigest,
  signed,
  unsigned,
  view,
} from '../kit/index.ts';

/** Epochs count from 1. Genesis has epoch 0. */
export type Epoch = number;

/** The digest of genesis, the parent of the first block. Genesis is notarised and final by definition. */
export const genesisDigest: Digest = '0'.repeat(64);

/** Requests in one block. The option `batch` cannot exceed this. Further requests go into the next block. */
export const maxPayload = 64;

interface BlockContent {
  readonly epoch: Epoch;
  readonly parent: Digest;
  readonly payload: readonly Request[];
}

/** The digest of a block, which votes refer to. */
export const blockDigest = remembered(({ epoch, parent, payload }: BlockContent): Digest => {
  return digestText(`BLOCK|${epoch}|${parent}|${payload.map(requestDigest).join(',')}`);
});

export const propose = signed(
  'PROPOSE',
  { epoch: view(1), parent: digest('block'), payload: list(request(), maxPayload) },
  {
    shape: 'square',
    hue: 'proposal',
    says: 'The leader of this epoch proposes a child of the longest notarised chain that it knows.',
    text: 'PROPOSE epoch {epoch}: {value} after {parent}, {payload:request}',
    card: { lines: { 'It proposes': '{value} · {payload ?? no payment}', 'It builds on': '{parent}' } },
    vote: true,
    value: blockDigest,
    covers: (block) => [block.epoch, blockDigest(block)],
    isEmpty: ({ payload }) => payload.length === 0,
  },
);

export const vote = signed(
  'VOTE',
  { epoch: view(1), digest: digest('block') },
  {
    shape: 'triangle',
    hue: 'vote1',
    says: 'The sender votes for this block, and for no other in this epoch; two thirds notarise it.',
    text: 'VOTE epoch {epoch}, {value}',
    card: { lines: { 'It votes for': '{digest}' } },
    vote: true,
  },
);

/** A message that the sender saw for the first time and passes on unchanged, as the paper requires. */
const echo = unsigned(
  'ECHO',
  { of: message(propose, vote) },
  {
    shape: 'triangle',
    hue: 'vote1',
    small: true,
    relays: ['PROPOSE', 'VOTE'],
    says: 'The sender forwards, unchanged, a vote or proposal that it has just seen for the first time.',
    text: 'ECHO of {of}',
    view: ({ of }) => of.epoch,
    value: ({ of }) => (of.type === 'VOTE' ? of.digest : blockDigest(of)),
    isEmpty: ({ of }) => of.type === 'PROPOSE' && of.payload.length === 0,
  },
);

const block = unsigned(
  'BLOCK',
  { proposal: message(propose), votes: list(message(vote), 'replicas') },
  {
    shape: 'bar',
    hue: 'neutral',
    double: true,
    relays: ['PROPOSE', 'VOTE'],
    says: 'It carries a block with its votes. The receiver checks each of them.',
    text: 'BLOCK: {value} with {votes:vote}',
    view: ({ proposal }) => proposal.epoch,
    value: ({ proposal }) => blockDigest(proposal),
  },
);

/** `final` is the length of the final chain, `tip` the last block of the longest notarised one. */
const status = unsigned(
  'STATUS',
  { epoch: count(), final: count(), tip: digest('block'), length: count() },
  {
    shape: 'bar',
    hue: 'neutral',
    hollow: true,
    says: 'The sender reports its progress, so that others can send what it lacks.',
    text: 'STATUS: epoch {epoch}, {final} final, {length} notarised',
  },
);

export const messages = defineMessages(
  { title: 'Streamlet', view: 'epoch', value: 'block', none: 'genesis' },
  [
    clientRequest({ says: 'A client sends a signed request to all replicas.' }),
    propose,
    vote,
    echo,
    clientReply({
      says: 'A replica reports its result once the block is final. A client accepts f + 1 matching replies.',
    }),
    fetchBlock,
    block,
    status,
  ],
);

export type Propose = MessageOf<typeof propose>;
export type Vote = MessageOf<typeof vote>;
export type Echo = MessageOf<typeof echo>;
export type Block = MessageOf<typeof block>;
export type Status = MessageOf<typeof status>;
export type StreamletMessage = NonNullable<typeof messages.holds>;

/** One ECHO object per message, which all replicas of a host share. */
export const echoOf = remembered((of: Propose | Vote): Echo => ({ type: 'ECHO', of }));

/** The blocks that a message proposes or carries, each with its parent. */
export const listBlocks = remembered((message: Message) =>
  messages.statements(message).flatMap(({ phase, message: part }) => {
    if (phase !== 'PROPOSE') return [];
    const { parent } = part as Propose;
    return [{ digest: blockDigest(part as Propose), parent: parent === genesisDigest ? null : parent }];
  }),
);
