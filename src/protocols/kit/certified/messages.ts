/**
 * The messages of a certified chain. A quorum certificate (QC) is a list of VOTEs for one block, and the
 * empty list is that of genesis. A timeout certificate (TC) is a list of TIMEOUTs for one view.
 */
import { digestText } from '../../../core/kernel/crypto/hash.ts';
import { requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Digest, View } from '../../../core/kernel/ids.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import type { Request } from '../../../core/kernel/message.ts';
import { type FetchBlock, fetchBlock } from '../chain/orphans.ts';
import { clientReply, clientRequest } from '../messages/clients.ts';
import { defineMessages, type MessageTable } from '../messages/define.ts';
import { type MessageOf, signed, unsigned } from '../messages/definition.ts';
import { attached, count, digest, list, message, request, view } from '../messages/fields.ts';

export const genesisDigest: Digest = '0'.repeat(64);

/** Requests in one block. Further requests go into the next block. */
export const maxPayload = 64;

interface BlockContent {
  readonly view: View;
  readonly parent: Digest;
  readonly payload: readonly Request[];
}

export const blockDigest = remembered(
  (block: BlockContent): Digest =>
    digestText(`BLOCK|${block.view}|${block.parent}|${block.payload.map(requestDigest).join(',')}`),
);

export const vote = signed(
  'VOTE',
  { view: view(1), digest: digest('block') },
  {
    shape: 'triangle',
    hue: 'vote1',
    says:
      'The sender votes for this block, and for no other in this view. ' +
      'Only the next leader gets the vote.',
    text: 'VOTE view {view}, {value}',
    card: { lines: { 'It votes for': '{digest}' } },
    vote: true,
  },
);

const cardRows = { justify: 'for {digest}', votes: 'for {digest}', timeouts: 'highest QC: view {high}' };

const certificate = list(message(vote), 'replicas');

/** `high` is the view of the sender's highest QC. Inside a TC, the QC itself is left out. */
export const timeout = signed(
  'TIMEOUT',
  { view: view(1), high: view(), justify: attached(certificate) },
  {
    shape: 'diamond',
    hue: 'change',
    says: 'The sender gives up on this view, and shows the highest certificate that it holds.',
    text: 'TIMEOUT view {view}, with the QC of view {high}',
    card: { lines: { 'Its highest QC': 'that of view {high}', 'That QC': '{justify ?? }' }, rows: cardRows },
    carries: certifiedBlock,
  },
);

const timeouts = list(message(timeout), 'replicas');

export const propose = signed(
  'PROPOSE',
  {
    view: view(1),
    parent: digest('block'),
    payload: list(request(), maxPayload),
    justify: certificate,
    timeouts,
  },
  {
    shape: 'square',
    hue: 'proposal',
    says: 'The leader of this view proposes a block. The block carries the certificate of its parent.',
    text: 'PROPOSE view {view}: {value} after {parent}, {payload:request}, {justify:vote}',
    card: {
      lines: {
        'It proposes': '{value} · {payload ?? no payment}',
        'It builds on': '{parent}',
        'Its QC': '{justify ?? none, the start needs none}',
        'Its TC': '{timeouts ?? }',
      },
      rows: cardRows,
    },
    vote: true,
    value: blockDigest,
    pips: 'timeouts',
    // Every block carries the QC of its parent, but that is news only after a view has failed.
    carries: (block) => (certifiedBy(block.justify).view < block.view - 1 ? certifiedBlock(block) : []),
    isEmpty: ({ payload }) => payload.length === 0,
  },
);

const timeoutCertificate = unsigned(
  'TC',
  { view: view(1), timeouts, justify: certificate },
  {
    shape: 'diamond',
    hue: 'change',
    double: true,
    says: 'A quorum has given up on this view. This timeout certificate opens the next one.',
    text: 'TC of view {view}: {timeouts:TIMEOUT}',
    card: { lines: { 'It holds': '{timeouts}', 'The highest QC': '{justify ?? none}' }, rows: cardRows },
    carries: certifiedBlock,
  },
);

const block = unsigned(
  'BLOCK',
  { proposal: message(propose), votes: certificate },
  {
    shape: 'bar',
    hue: 'neutral',
    double: true,
    relays: ['PROPOSE', 'VOTE'],
    says:
      'It carries a block that the receiver lacks. Blocks are fetched backwards, and can be trusted ' +
      'because each names its parent’s hash.',
    text: 'BLOCK: {value} with {votes:vote}',
    view: ({ proposal }) => proposal.view,
    value: ({ proposal }) => blockDigest(proposal),
  },
);

const status = unsigned(
  'STATUS',
  { view: view(1), high: view(), final: count() },
  {
    shape: 'bar',
    hue: 'neutral',
    hollow: true,
    says: 'The sender reports its progress, so that others can send what it lacks.',
    text: 'STATUS: view {view}, QC of view {high}, {final} committed',
  },
);

export type Propose = MessageOf<typeof propose>;
export type CertifiedVote = MessageOf<typeof vote>;
export type Timeout = MessageOf<typeof timeout>;
export type TimeoutCertificate = MessageOf<typeof timeoutCertificate>;
export type Block = MessageOf<typeof block>;
export type Status = MessageOf<typeof status>;
export type CertifiedMessage =
  Request | Propose | CertifiedVote | Timeout | TimeoutCertificate | FetchBlock | Block | Status;

export type QC = readonly CertifiedVote[];

/** The block that a QC certifies. */
export function certifiedBy([first]: QC): { readonly view: View; readonly digest: Digest } {
  return first ?? { view: 0, digest: genesisDigest };
}

function certifiedBlock({ justify }: { readonly justify: QC }): readonly Digest[] {
  return [certifiedBy(justify).digest];
}

/** The view of the highest QC that these TIMEOUTs name. */
export function highestQcView(all: readonly Timeout[]): View {
  return Math.max(0, ...all.map(({ high }) => high));
}

export function createMessages(title: string): MessageTable<CertifiedMessage> {
  return defineMessages({ title, view: 'view', value: 'block', none: 'genesis' }, [
    clientRequest({ says: 'A client sends a signed request to all replicas.' }),
    propose,
    vote,
    clientReply({ says: 'A replica reports its result once the block is committed.' }),
    timeout,
    timeoutCertificate,
    fetchBlock,
    block,
    status,
  ]);
}
