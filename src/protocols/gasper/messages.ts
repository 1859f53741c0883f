/** The messages of Gasper (Buterin et al. 2020, §4.3), and those that spread evidence and missed blocks. */
import {
  clientReply,
  clientRequest,
  count,
  type Digest,
  defineMessages,
  digest,
  digestText,
  list,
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

export const genesisDigest: Digest = '0'.repeat(64);

/** The most requests in a block. Further requests go into the next block. */
export const maxPayload = 64;
/** The most ATTESTs in a block, which needs those of two epochs. */
export const maxVotes = 256;
/**
 * The most blocks in a CHAIN. The oldest come first, and a full answer leads to the next FETCH, unless it
 * ends with the old head.
 */
export const maxChain = 32;

const linkWords = 'slot {slot}: link from epoch {source} to {target}';

/** `source` and `target` are epochs. With their blocks, they are two checkpoints. */
export const ATTEST = signed(
  'ATTEST',
  {
    slot: view(1),
    head: digest('block'),
    source: view(),
    sourceBlock: digest('block'),
    target: view(),
    targetBlock: digest('block'),
  },
  {
    shape: 'triangle',
    hue: 'vote1',
    says: 'The sender votes both for its head and for a link from one checkpoint to a later one.',
    text: 'ATTEST slot {slot}: head {head}, link from epoch {source} to {target}',
    card: {
      lines: {
        Head: '{head}',
        Source: 'epoch {source}: {sourceBlock}',
        Target: 'epoch {target}: {targetBlock}',
      },
    },
    carries: ({ head }) => [head],
  },
);

export type Attest = MessageOf<typeof ATTEST>;

/** An ATTEST without its signature. */
export type Vote = Omit<Attest, 'type' | 'signature'>;

export interface BlockContent {
  readonly slot: number;
  readonly parent: Digest;
  readonly votes: readonly Vote[];
  readonly payload: readonly Request[];
}

/** Equal for two ATTESTs that say the same, and for no others. */
export const voteText = remembered((vote: Vote): string => {
  const { replica, slot, head, source, sourceBlock, target, targetBlock } = vote;
  return `${replica} ${slot} ${head} ${source} ${sourceBlock} ${target} ${targetBlock}`;
});

export const blockDigest = remembered(({ slot, parent, votes, payload }: BlockContent): Digest => {
  return digestText(`BLOCK|${slot}|${parent}|${votes.map(voteText)}|${payload.map(requestDigest)}`);
});

export const BLOCK = signed(
  'BLOCK',
  {
    slot: view(1),
    parent: digest('block'),
    votes: list(message(ATTEST), maxVotes),
    payload: list(request(), maxPayload),
  },
  {
    shape: 'square',
    hue: 'proposal',
    says: 'The leader of this slot extends its head. The block carries payments and the ATTESTs of others.',
    text: 'BLOCK slot {slot}: {value} after {parent}, {votes:vote}, {payload:request}',
    card: {
      lines: {
        'It proposes': '{value} · {payload ?? no payment}',
        'It builds on': '{parent}',
        'It carries': '{votes ?? }',
      },
      rows: { votes: linkWords },
    },
    vote: true,
    value: blockDigest,
    covers: (block) => [block.slot, blockDigest(block)],
    isEmpty: ({ payload }) => payload.length === 0,
  },
);

const EVIDENCE = unsigned(
  'EVIDENCE',
  { first: message(ATTEST, BLOCK), second: message(ATTEST, BLOCK) },
  {
    shape: 'diamond',
    hue: 'change',
    says: 'It carries two messages that one validator signed. An honest validator never signs both.',
    text: 'EVIDENCE: two messages of one signer',
    carries: ({ first, second }) =>
      [first, second].map((part) => (part.type === 'BLOCK' ? blockDigest(part) : part.head)),
  },
);

/** The sender has the chain of `known`, and needs no block up to slot `after`. */
const FETCH = unsigned(
  'FETCH',
  { wanted: digest('block'), known: digest('block'), after: count() },
  {
    shape: 'bar',
    hue: 'neutral',
    hollow: true,
    says: 'The sender lacks this block, or one before it.',
    text: 'FETCH the chain of {wanted}',
  },
);

const CHAIN = unsigned(
  'CHAIN',
  { wanted: digest('block'), blocks: list(message(BLOCK), maxChain) },
  {
    shape: 'bar',
    hue: 'neutral',
    small: true,
    relays: ['BLOCK'],
    says: 'The sender answers a FETCH with blocks of one chain, oldest first.',
    text: 'CHAIN towards {wanted}: {blocks:block}',
    carries: ({ blocks }) => blocks.map(blockDigest),
  },
);

export const messages = defineMessages({ title: 'Gasper', view: 'slot', value: 'block', none: 'genesis' }, [
  clientRequest({ says: 'A client sends a signed request to all validators.' }),
  BLOCK,
  ATTEST,
  clientReply({
    says: 'A validator reports its result once the block is final. A client accepts f + 1 matching replies.',
  }),
  EVIDENCE,
  FETCH,
  CHAIN,
]);

export type SignedBlock = MessageOf<typeof BLOCK>;
export type Fetch = MessageOf<typeof FETCH>;
export type ChainMessage = MessageOf<typeof CHAIN>;
export type GasperMessage = NonNullable<typeof messages.holds>;
