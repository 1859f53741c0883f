/**
 * Finds a message by its id in the log of the run: among messages in flight, finished ones, and those that
 * commands changed. It reads a full event only after it has found the message.
 */
import { type Envelope, envelopeId, parseEnvelopeId, type TraceEvent } from '../../core/kernel/trace.ts';
import type { Recording } from './recording.ts';
import { receivedMessage } from './taken-in.ts';

export interface FoundEnvelope {
  readonly envelope: Envelope;
  /** The event that ended the message, if it lies before the cursor. */
  readonly end: TraceEvent | null;
}

interface SentEnvelope {
  readonly index: number;
  readonly envelope: Envelope;
}

/** The latest message with this id that was sent before the cursor; null for none. */
export function findEnvelope(recording: Recording, cursor: number, id: string): FoundEnvelope | null {
  const ended = recording.log.arrows
    .cursorsOf(parseEnvelopeId(id), cursor)
    .map((end) => recording.event(end - 1) as TraceEvent)
    .filter((event) => carriesMessage(event, id));
  const sent = findSending(recording, cursor, id, ended);
  if (sent === null) return null;
  const end = ended.findLast((event) => event.index > sent.index && endsWith(event, id)) ?? null;
  return { envelope: sent.envelope, end };
}

function findSending(
  recording: Recording,
  cursor: number,
  id: string,
  ended: readonly TraceEvent[],
): SentEnvelope | null {
  const flying = recording.pictureAt(cursor).flights.get(id);
  const causes = ended.map((event) =>
    endsWith(event, id) ? (receivedMessage(event)?.cause ?? -1) : event.index,
  );
  if (flying !== undefined) causes.push(flying.cause);
  let latest: SentEnvelope | null = null;
  const consider = (event: TraceEvent | undefined): void => {
    const envelope = event?.sent.find((copy) => envelopeId(copy) === id);
    if (event === undefined || envelope === undefined || event.index < (latest?.index ?? 0)) return;
    latest = { index: event.index, envelope };
  };
  for (const command of recording.log.commands) {
    if (command.index >= cursor) break;
    if (command.refused !== null) continue;
    // A command can send a second copy. It can also drop a message, which then is neither in flight nor
    // finished.
    consider(command);
    if (command.command.do === 'drop' && command.command.message === id)
      causes.push(recording.pictureAt(command.index).flights.get(id)?.cause ?? -1);
  }
  for (const cause of causes) consider(recording.event(cause));
  return latest;
}

function carriesMessage(event: TraceEvent, id: string): boolean {
  return endsWith(event, id) || event.sent.some((copy) => envelopeId(copy) === id);
}

function endsWith(event: TraceEvent, id: string): boolean {
  const envelope = receivedMessage(event);
  return envelope !== null && envelopeId(envelope) === id;
}
