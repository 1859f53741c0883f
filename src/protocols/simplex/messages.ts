/**
 * The messages of Simplex (Chan and Pass 2023, §2.1). A SKIP is the paper's vote for the dummy block. It has
 * a type of its own, because an honest replica may send both a VOTE and a SKIP in one height.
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
  type Request,
  record,
  remembered,
  request,
  requestDigest,
  signed,
  unsigned,
  view,
} from '../kit/index.ts';

/** Heights count from 1. The paper also calls them iterations. Genesis has height 0. */
export type Height = number;

export const genesisDigest: Digest = '0'.repeat(64);

/** The most requests in a block. Further requests go into the next block. */
export const maxPayload = 64;
/**
 * The most certificates in a CERT. An answer fits the laggard's window, and ends at the first final block
 * after two windows. Without one, it has five windows, and the next answers take the other heights in turn. A
 * full answer leads to the next STATUS.
 */
export const maxCertificates = 64;

interface BlockContent {
  readonly height: Height;
  readonly parent: Digest;
  readonly payload: readonly Request[];
}

export const blockDigest = remembered(({ height, parent, payload }: BlockContent): Digest => {
  return digestText(`BLOCK|${height}|${parent}|${payload.map(requestDigest).join(',')}`);
});

/** `parent` is the last real block. The heights in between are those that the block passes over. */
export const PROPOSE = signed(
  'PROPOSE',
  { height: view(1), parent: digest('block'), payload: list(request(), maxPayload) },
  {
    shape: 'square',
    hue: 'proposal',
    says: 'The leader of this height proposes a block.',
    text: 'PROPOSE height {height}: {value} after {parent}, {payload:request}',
    card: { lines: { 'It proposes': '{value} · {payload ?? no payment}', 'It builds on': '{parent}' } },
    vote: true,
    value: blockDigest,
    covers: (block) => [block.height, blockDigest(block)],
    isEmpty: ({ payload }) => payload.length === 0,
  },
);

export const VOTE = signed(
  'VOTE',
  { height: view(1), digest: digest('block') },
  {
    shape: 'triangle',
    hue: 'vote1',
    says: 'The sender votes for this block, and for no other of its height. A quorum notarises the block.',
    text: 'VOTE height {height}, {value}',
    card: { lines: { 'It votes for': '{digest}' } },
    vote: true,
  },
);

export const SKIP = signed(
  'SKIP',
  { height: view(1) },
  {
    shape: 'diamond',
    hue: 'change',
    says: 'The sender’s timer ran out in this height. It will never send a FINALIZE for it.',
    text: 'SKIP height {height}',
    vote: true,
  },
);

export const FINALIZE = signed(
  'FINALIZE',
  { height: view(1) },
  {
    shape: 'disc',
    hue: 'vote2',
    says: 'The sender left this height before its timer ran out. It will never send a SKIP for it.',
    text: 'FINALIZE height {height}',
    vote: true,
  },
);

/** A quorum of equal votes. VOTEs come with their block. */
const certificate = record({
  block: list(message(PROPOSE), 1),
  votes: list(message(VOTE, SKIP, FINALIZE), 'replicas'),
});

/** `height` is that of the last certificate. */
const CERT = unsigned(
  'CERT',
  { height: view(1), certificates: list(certificate, maxCertificates) },
  {
    shape: 'bar',
    hue: 'neutral',
    double: true,
    small: true,
    // Forwarding the other certificates is a step of the protocol itself.
    relays: ['FINALIZE'],
    says: 'The sender forwards certificates. Each is a quorum of matching votes.',
    text: 'CERT up to height {height}: {certificates:certificate}',
    carries: ({ certificates }) => certificates.flatMap(({ block }) => block.map(blockDigest)),
  },
);

/** `final` and `tip` are the heights of the sender's last final block and of its last notarised one. */
const STATUS = unsigned(
  'STATUS',
  { height: count(), tip: count(), final: count() },
  {
    shape: 'bar',
    hue: 'neutral',
    hollow: true,
    says: 'The sender reports its progress, so that others can send what it lacks.',
    text: 'STATUS: in height {height}, final up to height {final}',
    card: { lines: { 'Last notarised height': '{tip}', 'Last final height': '{final}' } },
  },
);

export const messages = defineMessages(
  { title: 'Simplex', view: 'height', value: 'block', none: 'genesis' },
  [
    clientRequest({ says: 'A client sends a signed request to all replicas.' }),
    PROPOSE,
    VOTE,
    FINALIZE,
    SKIP,
    CERT,
    clientReply({
      says: 'A replica reports its result once the block is final. A client accepts f + 1 matching replies.',
    }),
    STATUS,
  ],
);

export type Propose = MessageOf<typeof PROPOSE>;
/** What replicas count: a VOTE, a SKIP or a FINALIZE. */
export type Counted = MessageOf<typeof VOTE | typeof SKIP | typeof FINALIZE>;
export type Cert = MessageOf<typeof CERT>;
export type Certificate = Cert['certificates'][number];
export type Status = MessageOf<typeof STATUS>;
export type SimplexMessage = NonNullable<typeof messages.holds>;

/** A SKIP and a FINALIZE name no block. */
export function digestOf(vote: Counted): Digest {
  return vote.type === 'VOTE' ? vote.digest : genesisDigest;
}
