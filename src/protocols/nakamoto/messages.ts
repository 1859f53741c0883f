/**
 * Nakamoto's messages (Nakamoto 2008, §5). Nobody signs a block: its digest proves the work that found it.
 * The work is real and small: a miner tries one number after the other until the digest ends in two zeros.
 */
import {
  clientReply,
  clientRequest,
  count,
  type Digest,
  defineMessages,
  digest,
  digestsAfter,
  fetchBlock,
  list,
  type MessageOf,
  type ReplicaId,
  type Request,
  remembered,
  replica,
  request,
  requestDigest,
  unsigned,
  view,
} from '../kit/index.ts';

/** The parent of the first block. It is in every chain by definition. */
export const genesisDigest: Digest = '0'.repeat(64);

/** The most requests in a block. Further requests go into the next block. */
export const maxPayload = 64;

/** A block without the number that proves its work. */
export interface Template {
  readonly height: number;
  readonly parent: Digest;
  readonly payload: readonly Request[];
  readonly replica: ReplicaId;
}

export function hasWork(found: Digest): boolean {
  return found.endsWith('00');
}

/** The digests of a template with one number after the other. */
export function createNonceHasher({
  height,
  parent,
  payload,
  replica: miner,
}: Template): (nonce: number) => Digest {
  const digestOf = digestsAfter(
    `BLOCK|${height}|${parent}|${payload.map(requestDigest).join(',')}|${miner}|`,
  );
  return (nonce) => digestOf(`${nonce}`);
}

export const blockDigest = remembered((found: Template & { readonly nonce: number }): Digest => {
  return createNonceHasher(found)(found.nonce);
});

export const block = unsigned(
  'BLOCK',
  {
    height: view(1),
    parent: digest('block'),
    payload: list(request(), maxPayload),
    replica: replica(),
    nonce: count(),
  },
  {
    shape: 'square',
    hue: 'proposal',
    says: 'A miner has found a block. The block extends the longest chain that the miner knows.',
    why: 'Whoever extends the longest chain needs no votes: the others build on it.',
    text: 'BLOCK height {height}: {value} after {parent}, {payload:request}',
    card: {
      lines: {
        'It is': '{value} · {payload ?? no payment}',
        'It builds on': '{parent}',
        'Its work': 'nonce {nonce}, found by {replica}',
      },
    },
    value: blockDigest,
    slot: ({ height }) => height,
    isEmpty: ({ payload }) => payload.length === 0,
  },
);

const status = unsigned(
  'STATUS',
  { final: count(), tip: digest('block'), length: count() },
  {
    shape: 'bar',
    hue: 'neutral',
    hollow: true,
    says: 'The sender reports the length of its chain, so that others can send what it lacks.',
    text: 'STATUS: length {length}, {final} confirmed',
  },
);

export const messages = defineMessages(
  { title: 'Nakamoto', view: 'height', value: 'block', none: 'genesis' },
  [
    clientRequest({ says: 'A client sends a signed payment to all miners.' }),
    block,
    clientReply({
      says: 'A replica reports its result once enough blocks follow. A client trusts its own replica.',
    }),
    fetchBlock,
    status,
  ],
);

export type Block = MessageOf<typeof block>;
export type NakamotoMessage = NonNullable<typeof messages.holds>;
