/**
 * The messages of Mysticeti (Babel et al. 2025, §II-C). Without faults, replicas send each other only BLOCKs.
 */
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
  type ReplicaId,
  type Request,
  record,
  remembered,
  replica,
  request,
  requestDigest,
  signed,
  unsigned,
  view,
} from '../kit/index.ts';

/** Rounds count from 1. */
export type Round = number;

/** The most requests in a block. Further requests go into the next block. */
export const maxPayload = 64;
/**
 * The most blocks in a FETCH or a HISTORY. An answer includes the missing ancestors, and the next FETCH
 * continues below them.
 */
export const maxBlocks = 256;

/** A liar can sign two blocks in one round, so a reference needs the digest too. */
export interface Reference {
  readonly replica: ReplicaId;
  readonly round: Round;
  readonly digest: Digest;
}

interface BlockContent {
  readonly replica: ReplicaId;
  readonly round: Round;
  readonly parents: readonly Reference[];
  readonly payload: readonly Request[];
}

export const blockDigest = remembered(({ replica, round, parents, payload }: BlockContent): Digest => {
  const references = parents.map((parent) => `${parent.replica}.${parent.round}.${parent.digest}`).join(',');
  return digestText(`BLOCK|${replica}|${round}|${references}|${payload.map(requestDigest).join(',')}`);
});

const reference = record({ replica: replica(), round: view(1), digest: digest('block') });

export const BLOCK = signed(
  'BLOCK',
  { round: view(1), parents: list(reference, 'replicas'), payload: list(request(), maxPayload) },
  {
    shape: 'square',
    hue: 'proposal',
    says: 'Each replica sends one block in every round. Its references to earlier blocks are its votes.',
    text: 'BLOCK round {round}: {value}, {parents:reference}, {payload:request}',
    card: {
      lines: { 'It is': '{value} · {payload ?? no payment}', 'It references': '{parents}' },
      rows: { parents: '{replica} round {round}: {digest}' },
    },
    vote: true,
    fromEach: true,
    value: blockDigest,
    covers: (block) => [block.round, blockDigest(block)],
    isEmpty: ({ payload }) => payload.length === 0,
  },
);

/** By author: the highest round of which the sender holds a block. */
const newest = list(count(), 'replicas');

const FETCH = unsigned(
  'FETCH',
  { wanted: list(reference, maxBlocks), newest },
  {
    shape: 'diamond',
    hue: 'neutral',
    hollow: true,
    says: 'The sender has a block with references that it cannot follow, and asks for the missing blocks.',
    why: 'A block joins the graph only after all blocks that it references, so missing ones are fetched.',
    text: 'FETCH {wanted:block}',
  },
);

const HISTORY = unsigned(
  'HISTORY',
  { blocks: list(message(BLOCK), maxBlocks) },
  {
    shape: 'bar',
    hue: 'neutral',
    relays: ['BLOCK'],
    says: 'It carries blocks that the receiver lacks, oldest first. Each has the signature of its author.',
    text: 'HISTORY: {blocks:block}',
    carries: ({ blocks }) => blocks.map(blockDigest),
  },
);

const STATUS = unsigned(
  'STATUS',
  { newest },
  {
    shape: 'bar',
    hue: 'neutral',
    hollow: true,
    says: 'The sender reports how far its graph goes, so that others can send what it lacks.',
    text: 'STATUS: the newest rounds of {newest:author}',
  },
);

export const messages = defineMessages({ title: 'Mysticeti', view: 'round', value: 'block', none: 'none' }, [
  clientRequest({ says: 'A client sends a signed request to all replicas. One of them carries it.' }),
  BLOCK,
  FETCH,
  HISTORY,
  clientReply({
    says:
      'A replica reports its result once the block is in the log. A client accepts f + ' +
      '1 matching replies.',
  }),
  STATUS,
]);

export type Block = MessageOf<typeof BLOCK>;
export type Fetch = MessageOf<typeof FETCH>;
export type History = MessageOf<typeof HISTORY>;
export type Status = MessageOf<typeof STATUS>;
export type MysticetiMessage = NonNullable<typeof messages.holds>;
