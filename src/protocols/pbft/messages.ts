/**
 * PBFT's messages (OSDI'99 §4, the version with signatures). The paper's v, n, d and i are `view`, `slot`,
 * `digest` and `replica`. One slot orders one request. Signed messages can be shown to third parties; the
 * receiver of any other message verifies what it carries.
 */

import {
  attached,
  choice,
  clientReply,
  clientRequest,
  count,
  type Digest,
  data,
  defineMessages,
  digest,
  flag,
  isRecord,
  isReplyTable,
  list,
  type MessageOf,
  message,
  optionalRequest,
  type ReplyTable,
  record,
  replicas,
  request,
  requestDigest,
  signed,
  slot,
  unsigned,
  view,
} from '../kit/index.ts';
import { cards } from './view/cards.ts';

/** The digest of a null request, which fills a gap in a NEW-VIEW. No other request has this digest. */
export const nullDigest: Digest = '0'.repeat(64);

const place = { view: view(), slot: slot(), digest: digest('value') };

const proposed = {
  shape: 'square',
  hue: 'proposal',
  says: 'The leader gives a request its slot in this view.',
  why: 'The leader gives the request a slot, and tells each follower.',
  text: 'PRE-PREPARE view {view}, slot {slot}, {digest}',
  card: cards.prePrepare,
  vote: true,
} as const;

/** A PRE-PREPARE without its request. This part is signed by the primary and carried by certificates. */
export const proposal = signed('PRE-PREPARE', place, proposed);

export const prePrepare = signed('PRE-PREPARE', { ...place, request: attached(optionalRequest()) }, proposed);

export const prepare = signed('PREPARE', place, {
  shape: 'triangle',
  hue: 'vote1',
  says: 'A follower accepts this request, and no other, for this slot in this view.',
  why:
    'First round of votes: each follower tells all others which request it was given. Enough equal votes ' +
    'are a quorum: then no other request can get this slot.',
  text: 'PREPARE view {view}, slot {slot}, {digest}',
  card: cards.prepare,
  vote: true,
});

export const commit = signed('COMMIT', place, {
  shape: 'disc',
  hue: 'vote2',
  says: 'The sender holds a prepared certificate, so nothing else can be prepared here in this view.',
  asks: 'Why a second round of votes?',
  why:
    'Each says that it saw enough votes. Without this round, one replica could pay and then fail. ' +
    'The next leader would not know of that payment and could choose another one.',
  text: 'COMMIT view {view}, slot {slot}, {digest}',
  card: cards.commit,
  vote: true,
});

/** The digest covers the last-reply table too, so that a state transfer preserves exactly-once execution. */
export const checkpoint = signed(
  'CHECKPOINT',
  { slot: slot(), digest: digest('state') },
  {
    shape: 'bar',
    hue: 'neutral',
    says: 'The sender’s state after this slot has this digest.',
    text: 'CHECKPOINT slot {slot}, {digest}',
    vote: true,
  },
);

/** P_m: a PRE-PREPARE and at least q − 1 matching PREPAREs from different backups. */
const certificate = record({
  proposal: message(proposal),
  prepares: list(message(prepare), 'replicas'),
});

/**
 * `view` is the new view, v + 1 in the paper, and `stableSlot` is h. `checkpoints` is C, the q CHECKPOINTs
 * that prove it; none if h = 0. `prepared` is P: the prepared certificates above h, at most one per slot.
 */
export const viewChange = signed(
  'VIEW-CHANGE',
  {
    view: view(),
    stableSlot: count(),
    checkpoints: list(message(checkpoint), 'replicas'),
    prepared: list(certificate, 'window'),
  },
  {
    shape: 'diamond',
    hue: 'change',
    says: 'The sender leaves the old view, and proves what was prepared there.',
    text: 'VIEW-CHANGE to view {view}: checkpoint {stableSlot}, {prepared} prepared',
    card: cards.viewChange,
    pips: 'prepared',
    carries: ({ prepared }) => prepared.map((report) => report.proposal.digest),
  },
);

/**
 * `changes` is V: q VIEW-CHANGEs for this view, including the sender's own. `proposals` is O: one new
 * PRE-PREPARE for each slot from min-s + 1 to max-s.
 */
export const newView = signed(
  'NEW-VIEW',
  {
    view: view(),
    changes: list(message(viewChange), 'replicas'),
    proposals: list(message(proposal), 'window'),
  },
  {
    shape: 'diamond',
    hue: 'change',
    double: true,
    says: 'The new leader proposes again what may have been decided, with the proof.',
    text: 'NEW-VIEW for view {view}: {changes} VIEW-CHANGEs, {proposals} proposed again',
    card: cards.newView,
    pips: 'proposals',
    carries: ({ proposals }) => proposals.map((again) => again.digest),
  },
);

/** Asks for the state of a certified checkpoint, or for a request whose digest is known. */
const fetch = unsigned(
  'FETCH',
  { what: choice('state', 'request'), slot: slot(), digest: digest('digest') },
  {
    shape: 'bar',
    hue: 'neutral',
    hollow: true,
    says: 'The sender lacks a state or a request.',
    text: 'FETCH of the {what} of slot {slot}, {digest}',
  },
);

/** The snapshot is not interpreted here. The receiver recomputes its root. */
const state = unsigned(
  'STATE',
  {
    slot: slot(),
    digest: digest('state'),
    snapshot: data<unknown>(isRecord, 'the certified root covers it: a changed state has another root'),
    replies: data<ReplyTable>(isReplyTable, 'the certified digest covers it'),
  },
  {
    shape: 'bar',
    hue: 'neutral',
    double: true,
    says: 'It carries the state of a certified checkpoint.',
    text: 'STATE slot {slot}, {digest}',
  },
);

const body = unsigned(
  'BODY',
  { request: request() },
  {
    shape: 'bar',
    hue: 'neutral',
    relays: ['REQUEST'],
    says: 'It carries a request that was known only by its digest.',
    text: 'BODY of {value}',
    value: ({ request }) => requestDigest(request),
  },
);

/** q COMMITs for one (v, n, d), and the request. A receiver may execute it in any mode. */
const commitCertificate = unsigned(
  'COMMIT-CERTIFICATE',
  {
    ...place,
    request: optionalRequest(),
    commits: list(message(commit), 'replicas'),
  },
  {
    shape: 'disc',
    hue: 'vote2',
    double: true,
    relays: ['COMMIT'],
    carries: (decided) => [decided.digest],
    says: 'It carries the request and a quorum of COMMITs, which prove that the slot is decided.',
    text: 'COMMIT-CERTIFICATE view {view}, slot {slot}, {digest}',
  },
);

const checkpointCertificate = unsigned(
  'CHECKPOINT-CERTIFICATE',
  {
    slot: slot(),
    digest: digest('state'),
    checkpoints: list(message(checkpoint), 'replicas'),
  },
  {
    shape: 'bar',
    hue: 'neutral',
    double: true,
    relays: ['CHECKPOINT'],
    says: 'A quorum of CHECKPOINTs proves that the state at this slot is agreed.',
    text: 'CHECKPOINT-CERTIFICATE slot {slot}, {digest}',
  },
);

/** One slot above the last executed one: what the sender has, and whose votes. */
const report = record({
  slot: slot(),
  committed: flag(),
  proposal: flag(),
  prepares: replicas(),
  commits: replicas(),
});

/**
 * `active` is false during a view change. `changes` names the signers of VIEW-CHANGEs that the sender has.
 */
const status = unsigned(
  'STATUS',
  {
    view: view(),
    active: flag(),
    stableSlot: count(),
    executedSlot: count(),
    slots: list(report, 'window'),
    changes: replicas(),
  },
  {
    shape: 'bar',
    hue: 'neutral',
    hollow: true,
    says: 'The sender reports its progress, so that others can send what it lacks.',
    text: 'STATUS: view {view}, {active:active}, executed slot {executedSlot}',
  },
);

export const messages = defineMessages(
  { title: 'PBFT', view: 'view', value: 'value', none: 'null' },
  [
    clientRequest({ says: 'A client sends a signed request.' }),
    prePrepare,
    prepare,
    commit,
    clientReply({
      says: 'A replica reports its result. A client normally needs f + 1 matching replies.',
      why: 'Each replica answers on its own. If f + 1 answers are equal, at least one of them is honest.',
    }),
    checkpoint,
    viewChange,
    newView,
    fetch,
    state,
    body,
    commitCertificate,
    checkpointCertificate,
    status,
  ],
  [proposal],
);

export type Proposal = MessageOf<typeof proposal>;
export type PrePrepare = MessageOf<typeof prePrepare>;
export type Prepare = MessageOf<typeof prepare>;
export type Commit = MessageOf<typeof commit>;
export type Checkpoint = MessageOf<typeof checkpoint>;
export type ViewChange = MessageOf<typeof viewChange>;
export type PreparedCertificate = ViewChange['prepared'][number];
export type NewView = MessageOf<typeof newView>;
export type Fetch = MessageOf<typeof fetch>;
export type State = MessageOf<typeof state>;
export type Body = MessageOf<typeof body>;
export type CommitCertificate = MessageOf<typeof commitCertificate>;
export type CheckpointCertificate = MessageOf<typeof checkpointCertificate>;
export type Status = MessageOf<typeof status>;
export type SlotReport = Status['slots'][number];
export type PbftMessage = NonNullable<typeof messages.holds>;
