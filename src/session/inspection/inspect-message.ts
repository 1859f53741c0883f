/** One message in full, for the Inspector: its fields, its fate, its causes and its consequences. */

import { canonicalText } from '../../core/kernel/crypto/canonical.ts';
import { fingerprint } from '../../core/kernel/crypto/hash.ts';
import type { Digest, Endpoint, ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import type { Message } from '../../core/kernel/message.ts';
import { type MessageSummary, stylesOf } from '../../core/kernel/present.ts';
import { type Envelope, envelopeId, type TraceEvent } from '../../core/kernel/trace.ts';
import type { FeedLine } from '../frames/frame.ts';
import type { MessageFate } from '../frames/message-fate.ts';
import { explain } from '../frames/text/explain.ts';
import { findEnvelope } from '../history/find-envelope.ts';
import type { Problem } from '../open/call.ts';
import type { LocalView } from '../open/open-session.ts';
import type { PageRun } from '../run/page-run.ts';
import { type EvidenceVote, evidenceVote } from './inspect-certificate.ts';
import { causesOf, consequencesOf } from './inspect-event.ts';
import { absentWords } from './text/absent.ts';

export interface MessageInspection {
  readonly id: string;
  readonly from: Endpoint;
  readonly to: Endpoint;
  /** The replicas that pass it on. */
  readonly via?: readonly ReplicaId[];
  readonly type: string;
  readonly says: string;
  readonly text: MessageSummary['text'];
  readonly sentAt: TimeUs;
  readonly dueAt: TimeUs | null;
  readonly fate: MessageFate;
  readonly bytes: number;
  readonly digest: Digest;
  /** Every field; nested values as indented JSON. */
  readonly fields: readonly { readonly name: string; readonly value: string }[];
  /** The signed statements in the message, each verified again. */
  readonly votes: readonly EvidenceVote[];
  /** The chain of causes, nearest first, up to a limit. */
  readonly causes: readonly FeedLine[];
  /** The event that received the message, and its direct consequences; empty while in flight. */
  readonly consequences: readonly FeedLine[];
}

export function inspectMessage(run: PageRun, cursor: number, id: string): MessageInspection | Problem {
  const found = findEnvelope(run.recording, cursor, id);
  if (found === null) return notSent(run, id);
  const { end } = found;
  // A command may have delayed or changed the message since it was sent.
  const flying = run.recording.pictureAt(cursor).flights.get(id);
  const envelope = (end === null ? flying : undefined) ?? found.envelope;
  const { manifest } = run.assembly;
  const { message } = envelope;
  const { digest, bytes } = fingerprint(message);
  const summary = manifest.summary(message);
  const style = stylesOf(manifest).find(({ type }) => type === summary.type);
  return {
    id,
    from: envelope.from,
    to: envelope.to,
    ...(envelope.via && { via: envelope.via.map(({ replica }) => replica) }),
    type: summary.type,
    says: style?.says ?? '',
    text: summary.text,
    sentAt: envelope.sentAt,
    dueAt: dueAt(envelope, end !== null || flying !== undefined),
    fate:
      end === null && flying === undefined
        ? lostFate(run, cursor, envelope)
        : fateOf(run, cursor, envelope, end),
    bytes,
    digest,
    fields: fieldsOf(message),
    votes: manifest.votes(message).map((vote) => evidenceVote(vote, manifest)),
    causes: causesOf(run, envelope.cause),
    consequences: end === null ? [] : [explain(end, run.wording), ...consequencesOf(run, end)],
  };
}

/** The answer for a message that was not sent before the playhead. */
export function notSent(run: PageRun, id: string): Problem {
  return { problem: absentWords.message(findEnvelope(run.recording, run.length, id) !== null) };
}

function dueAt({ lost, held, dueAt: due }: Envelope, arrives: boolean): TimeUs | null {
  return lost === null && !held && arrives ? due : null;
}

/** The fate of a message that is neither in flight nor received. */
function lostFate({ recording }: PageRun, cursor: number, envelope: Envelope): MessageFate {
  if (envelope.transmissions === 0) return { kind: 'no-route' };
  if (envelope.lost !== null) return { kind: envelope.lost === 'cut' ? 'cut' : 'lost' };
  const id = envelopeId(envelope);
  const drop = recording.log.commands
    .slice()
    .findLast(
      ({ index, command, refused }) =>
        index < cursor && refused === null && command.do === 'drop' && command.message === id,
    );
  return drop === undefined ? { kind: 'gone' } : { kind: 'dropped', at: drop.at };
}

function fateOf(run: PageRun, cursor: number, envelope: Envelope, end: TraceEvent | null): MessageFate {
  if (end === null && envelope.held) return { kind: 'kept-back' };
  if (end === null) {
    const isLate = run.recording.pictureAt(cursor).held.has(envelopeId(envelope));
    return { kind: isLate ? 'held' : 'flying', dueAt: envelope.dueAt };
  }
  if (end.kind === 'lost')
    return end.relay === undefined ? { kind: 'receiver-down' } : { kind: 'not-relayed', relay: end.relay };
  return { kind: 'taken', at: end.at, sentence: explain(end, run.wording).sentence };
}

function fieldsOf(message: Message): readonly { name: string; value: string }[] {
  return Object.entries(message).map(([name, value]) => ({
    name,
    value:
      typeof value === 'object' && value !== null ? JSON.stringify(value, null, 2) : canonicalText(value),
  }));
}

/** A message as its sender or its receiver knows it. Other replicas know nothing of it. */
export function localMessage(
  { replica, hidesLiar }: LocalView,
  found: MessageInspection,
  cursor: number,
): MessageInspection | Problem {
  const arrived = found.to === replica && found.consequences.length > 0;
  const own = found.from === replica && !hidesLiar;
  if (!own && !arrived) return { problem: `R${replica} knows nothing of this message` };
  const causes = found.causes.filter(({ where }) => where === replica);
  const consequences = found.consequences.filter(({ where }) => where === replica);
  const fate = own ? fateAtSender(found, consequences, cursor) : found.fate;
  return { ...found, causes, consequences, fate, via: [], dueAt: arrived ? found.dueAt : null };
}

/** The sender does not know a message's fate, unless an answer shows that it was received. */
function fateAtSender(
  { from, to }: Pick<MessageInspection, 'from' | 'to'>,
  answers: readonly FeedLine[],
  cursor: number,
): MessageInspection['fate'] {
  return { kind: 'sent', from, to, isAnswered: answers.some(({ event }) => event < cursor) };
}
