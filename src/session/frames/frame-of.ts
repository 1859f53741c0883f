/** Makes a frame from a picture: adds the protocol's description of each replica, and texts. */

import type { Application, Snapshot } from '../../core/kernel/application.ts';
import { createElectorate } from '../../core/kernel/cluster.ts';
import { isReply } from '../../core/kernel/crypto/signed.ts';
import { findRefusal } from '../../core/kernel/effect.ts';
import { type Digest, endpointIndex, type ReplicaId, type Slot, type TimeUs } from '../../core/kernel/ids.ts';
import { firstMembers } from '../../core/kernel/members.ts';
import type { Message } from '../../core/kernel/message.ts';
import type { MessageSummary, ReplicaGlyph, Ring } from '../../core/kernel/present.ts';
import type { Manifest, PropertyConfig } from '../../core/kernel/protocol.ts';
import { balanceIn, isRead, readAccount } from '../../core/kernel/reads.ts';
import { type Envelope, envelopeId, type TraceEvent } from '../../core/kernel/trace.ts';
import { type Faults, summariseFaults } from '../../core/kernel/verdicts/tolerance.ts';
import { repliesHeld } from '../../core/sim/world/replies-held.ts';
import { isAway, isCutOff, listCutLinks } from './cut-links.ts';
import type {
  Broken,
  ClientFrame,
  ContestedValue,
  Flight,
  FlightEnd,
  Frame,
  LinkFrame,
  MembersFrame,
  ReplicaFrame,
} from './frame.ts';
import { withHoldingPartition } from './holding.ts';
import type { ClientPicture, LinkPicture, Picture, ReplicaPicture } from './picture.ts';
import { findMissing, type ReplySource, tallyReplies } from './reply-tally.ts';
import { isMouthpiece, taskOf, viewWordFor } from './task.ts';
import { describeOutcome, explainEvent, resultWords, shortResult, type Wording } from './text/explain.ts';

/** Everything that a frame needs besides the picture. */
export interface FrameSource extends ReplySource {
  readonly manifest: Manifest;
  readonly application: Application;
  readonly config: PropertyConfig;
  readonly bugs: ReadonlySet<string>;
  /** A replica's state at the picture's cursor; null while it is down. */
  stateOf(replica: ReplicaId): { readonly protocol: unknown; readonly application: Snapshot } | null;
  /** What a crashed replica would know after recovery; null when its disk holds nothing. */
  onDisk?(replica: ReplicaId): { readonly protocol: unknown } | null;
  /** What has gone wrong up to the cursor. */
  readonly faults: Faults;
  /** True if commands send messages in this replica's name. */
  isScripted(replica: ReplicaId): boolean;
  readonly members: MembersFrame;
  /** The letters of contested values at the cursor. */
  readonly contested: readonly ContestedValue[];
  /** The communication step of an event. */
  stepOf(event: number): number;
  /** A slot's value in words; null when no message contained its request. */
  paymentOf(slot: Slot, digest: Digest): string | null;
  letterOfRequest(client: ClientFrame['id'], timestamp: number): string | null;
  /** The name of a replica's decision, in a protocol with inputs. */
  decisionOf?(replica: ReplicaId): string | undefined;
  readonly last: TraceEvent | null;
  readonly next: TraceEvent | null;
  /** The message that the last event dropped, if that event is a command. */
  readonly dropped?: Envelope;
  /** The messages that the commands just before it dropped, at the same moment. */
  readonly droppedEarlier?: readonly Envelope[];
  /** The latest violation up to the cursor; absent: none. */
  readonly broken?: Broken;
  readonly violated?: string;
}

export function buildFrame(recorded: Picture, source: FrameSource): Frame {
  const picture = withHoldingPartition(recorded);
  const { last, next, config } = source;
  const idle = new Set(source.manifest.idleTypes);
  const inFlight = [...picture.flights.values()]
    .map((envelope) =>
      toFlight(
        envelope,
        source,
        idle,
        hasMessage(picture.held, envelope),
        hasMessage(picture.altered, envelope),
      ),
    )
    .sort(byArrival);
  const replicas = picture.replicas.map((replica, id) => buildReplicaFrame(picture, replica, id, source));
  const clients = [...picture.clients].map(([id, client]) =>
    withTallies(buildClientFrame(id, client, source), picture, replicas, source),
  );
  const task = taskOf(source.manifest);
  const earlierDrops = (source.droppedEarlier ?? []).map((envelope) =>
    asDropped(toFlight(envelope, source, idle), picture.at),
  );
  return {
    cursor: picture.cursor,
    ...(task && { task }),
    at: picture.at,
    nextAt: next?.at ?? null,
    replicas,
    clients,
    inFlight,
    sent: picture.sent,
    fates: last === null ? [] : messageFates(last, source, idle),
    ...(earlierDrops.length > 0 && { earlierDrops }),
    cuts: listCutLinks(picture, config.replicas),
    links: [...picture.links.values()].map(linkFrame),
    ...(picture.rules?.[0] && { rules: picture.rules }),
    groups: picture.groups,
    contested: source.contested,
    payments: describePayments(replicas, source),
    ...(source.manifest.cluster.members && { members: source.members }),
    faulty: summariseFaults(source.manifest, source.members.now, source.faults),
    line: last === null ? null : explainEvent(last, source.wording),
    blocked: task || clients.some(isWaiting) ? findBlockedReplicas(replicas, inFlight) : [],
    ...(source.broken && { broken: source.broken }),
    ...(source.violated && { violated: source.violated }),
  };
}

function describePayments(replicas: readonly ReplicaFrame[], source: FrameSource): Frame['payments'] {
  const payments: Record<Digest, string> = {};
  // Contested values have texts that tell them apart, so these come first.
  for (const { digest, asks } of source.contested) if (asks !== undefined) payments[digest] = asks;
  for (const { slot, digest } of replicas.flatMap(({ glyph }) => glyph?.slots ?? [])) {
    if (digest === null || digest in payments) continue;
    const text = source.paymentOf(slot, digest);
    if (text !== null) payments[digest] = text;
  }
  return payments;
}

/** The order of arrival: by time, receiver and sender, with clients after replicas. */
function byArrival(a: Flight, b: Flight): number {
  return (
    a.dueAt - b.dueAt ||
    endpointIndex(a.to) - endpointIndex(b.to) ||
    endpointIndex(a.from) - endpointIndex(b.from)
  );
}

/** The set is usually empty. The check then avoids building the message's id. */
function hasMessage(messages: ReadonlySet<string>, envelope: Envelope): boolean {
  return messages.size > 0 && messages.has(envelopeId(envelope));
}

export function toFlight(
  envelope: Envelope,
  { manifest, stepOf, wording }: Pick<FrameSource, 'manifest' | 'stepOf'> & { readonly wording?: Wording },
  idle: ReadonlySet<string>,
  held = false,
  altered = false,
): Flight {
  const { from, to, sentAt, cause, dueAt, resend, duplicate, message, upload, via = [] } = envelope;
  const summary = cachedSummary(message, manifest);
  return {
    id: envelopeId(envelope),
    from,
    to,
    summary,
    ...(wording &&
      typeof to !== 'number' &&
      isReply(message) && { says: shortResult(message.result, wording) }),
    sentAt: upload?.start ?? sentAt,
    sentStep: stepOf(cause),
    dueAt,
    resend,
    duplicate,
    held,
    ...(envelope.held && { atSender: envelope.held }),
    ...(via.length > 0 && { via }),
    ...(altered && { altered }),
    idle: idle.has(message.type),
  };
}

/** Cached per message: the n − 1 copies of a broadcast share one summary, which is sent to the page once. */
export function cachedSummary(message: Message, manifest: Manifest): MessageSummary {
  const known = summaries.get(message) ?? manifest.summary(message);
  summaries.set(message, known);
  return known;
}

const summaries = new WeakMap<Message, MessageSummary>();

/** What the event did to messages: received, dropped, or lost on sending. */
function messageFates(
  event: TraceEvent,
  source: FrameSource,
  idle: ReadonlySet<string>,
): readonly FlightEnd[] {
  const fates: FlightEnd[] = [];
  const add = (envelope: Envelope, fate: FlightEnd['fate'], why: string | null): void => {
    fates.push({ ...toFlight(envelope, source, idle), fate, why });
  };
  if (event.kind === 'replica' && event.input.kind === 'message') {
    const refusal = findRefusal(event.effects);
    add(event.input.envelope, refusal === undefined ? 'taken' : 'refused', refusal?.why ?? null);
  } else if (event.kind === 'client' && event.action.kind === 'received') {
    const { envelope, refused } = event.action;
    // A reply after the accepted result is late, not wrong.
    const late = refused === 'not-waiting';
    add(envelope, refused === null || late ? 'taken' : 'refused', refused);
  } else if (event.kind === 'lost' && event.why === 'relay') {
    fates.push({
      ...toFlight(event.envelope, source, idle),
      fate: 'dropped',
      why: 'not passed on',
      share: 1,
      endedAt: event.at,
    });
  } else if (event.kind === 'lost' && event.why === 'unsent') {
    const flight = toFlight(event.envelope, source, idle);
    fates.push({ ...flight, fate: 'dropped', why: 'sender crashed', share: shareAt(flight, event.at) });
  } else if (event.kind === 'lost') add(event.envelope, 'crashed', 'crashed');
  if (source.dropped !== undefined) fates.push(asDropped(toFlight(source.dropped, source, idle), event.at));
  for (const envelope of event.sent)
    if (envelope.lost !== null)
      add(
        envelope,
        'dropped',
        envelope.transmissions === 0 && envelope.lost === 'cut' ? 'no route' : envelope.lost,
      );
  return fates;
}

function asDropped(flight: Flight, at: TimeUs): FlightEnd {
  return { ...flight, fate: 'dropped', why: 'by hand', share: shareAt(flight, at) };
}

/** How far a message had travelled, from 0 to 1. */
function shareAt({ sentAt, dueAt }: Flight, at: TimeUs): number {
  return Math.min(1, Math.max(0, (at - sentAt) / Math.max(1, dueAt - sentAt)));
}

function buildReplicaFrame(
  picture: Picture,
  replica: ReplicaPicture,
  id: ReplicaId,
  source: FrameSource,
): ReplicaFrame {
  const { manifest, application, config } = source;
  const state = replica.status === 'crashed' ? null : source.stateOf(id);
  const idle = new Set(manifest.idleTimers);
  const timers = [...replica.timers].map(([name, times]) => ({ name, ...times, idle: idle.has(name) }));
  const here = { ...config, self: id, bugs: source.bugs };
  const decided = isMouthpiece(taskOf(manifest), replica) ? undefined : source.decisionOf?.(id);
  return {
    id,
    status: replica.status,
    behaviour: replica.behaviour === 'silent' && source.isScripted(id) ? 'scripted' : replica.behaviour,
    ...(replica.also && { also: replica.also }),
    corrupted: source.faults.damaged.includes(id) && !source.faults.lied.includes(id),
    cutOff: isCutOff(picture, id, config.replicas),
    ...(isAway(picture, id, config.replicas) && { away: true }),
    glyph: state && withViewWord(manifest.glyph(state.protocol, here), source),
    ...(decided !== undefined && { decided }),
    ...describeDisk(replica, id, source),
    root: state && application.root(state.application),
    timers: timers.sort((a, b) => a.dueAt - b.dueAt),
    waiting: state && manifest.waitingFor(state.protocol, here),
  };
}

function describeDisk(
  { status }: ReplicaPicture,
  id: ReplicaId,
  source: FrameSource,
): Pick<ReplicaFrame, 'onDisk'> {
  const state = status === 'crashed' ? (source.onDisk?.(id) ?? null) : null;
  const glyph = state && source.manifest.glyph(state.protocol, { ...source.config, self: id });
  return glyph === null ? {} : { onDisk: withViewWord(glyph, source) };
}

/** Adds the protocol's word for a view. */
function withViewWord(glyph: ReplicaGlyph, { manifest, config }: FrameSource): ReplicaGlyph {
  const viewWord = viewWordFor(manifest);
  const own = withoutSegments(glyph, config.replicas);
  return viewWord === undefined ? own : { ...own, viewWord };
}

/** With more replicas than this, rings have no segments: n² of them would be most of a frame. */
const RINGS_SHOWN = 31;

function withoutSegments(glyph: ReplicaGlyph, replicas: number): ReplicaGlyph {
  if (replicas <= RINGS_SHOWN) return glyph;
  const bare = (ring: Ring): Ring => ({ ...ring, segments: [] });
  return {
    ...glyph,
    slots: glyph.slots.map((slot) => ({ ...slot, rings: slot.rings.map(bare) })),
    change: glyph.change && { ...glyph.change, ring: bare(glyph.change.ring) },
  };
}

function buildClientFrame(id: ClientFrame['id'], client: ClientPicture, source: FrameSource): ClientFrame {
  const { submitted, accepted, rejected, timestamp, operation, result, onlyAccount, onlyReplica } = client;
  const { manifest, config } = source;
  const members = createElectorate(manifest.cluster, client.trusted ?? firstMembers(config), config.faults);
  const held = repliesHeld(client.replies, members, manifest.cluster);
  const read = result === null ? null : source.application.readReceipt(result);
  const refused = read !== null && read.code !== 0;
  const balance = balanceIn(result ?? '');
  const reading = source.application.readOperation(operation);
  const account = isRead(operation) ? readAccount(operation) : reading?.account;
  const letter = result === null && source.letterOfRequest(id, timestamp);
  const request = {
    timestamp,
    ...(account !== undefined && { account }),
    ...(onlyReplica !== undefined && { onlyReplica }),
    ...(letter && { letter }),
    ...(balance !== null && { balance }),
    text: source.application.describeOperation(operation),
    operation: reading,
    state: result === null ? ('waiting' as const) : refused ? ('rejected' as const) : ('accepted' as const),
    ...held,
    ...(result !== null && { result: resultWords(result, source.wording) }),
    outcome: result === null ? null : describeOutcome(result, held.equal.length, source.wording),
  };
  const owner = onlyAccount !== undefined && { onlyAccount };
  return { id, submitted, accepted, rejected, ...owner, request: timestamp === 0 ? null : request };
}

function withTallies(
  client: ClientFrame,
  picture: Picture,
  replicas: readonly ReplicaFrame[],
  source: FrameSource,
): ClientFrame {
  const { id, request } = client;
  const tallies = (picture.replyLogs.get(id) ?? []).map((log) => {
    const missing = findMissing(client, log, picture, replicas, source.manifest.cluster);
    return { ...tallyReplies(id, log, request?.equal ?? [], source), ...(missing && { missing }) };
  });
  return { ...client, tallies };
}

const isWaiting = ({ request }: ClientFrame): boolean => request?.state === 'waiting';

function findBlockedReplicas(
  replicas: readonly ReplicaFrame[],
  inFlight: readonly Flight[],
): readonly ReplicaId[] {
  if (inFlight.some((flight) => !flight.idle)) return [];
  return replicas.filter((replica) => replica.waiting !== null).map(({ id }) => id);
}

function linkFrame({ from, to, delay, lossRate, duplicateRate }: LinkPicture): LinkFrame {
  const own = { delay: delay ?? null, lossRate: lossRate ?? null, duplicateRate: duplicateRate ?? null };
  return { from, to, ...own };
}
