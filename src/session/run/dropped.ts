/** Finds the messages that commands have just dropped, so that the picture can mark them. */
import { type Envelope, envelopeId, type TraceEvent } from '../../core/kernel/trace.ts';
import type { FrameSource } from '../frames/frame-of.ts';
import type { Recording } from '../history/recording.ts';

/** A round of the largest ring has fewer messages than this. */
const MAX_COMMANDS = 1_000;

/** The drops among the commands that were given at the same moment, just before the cursor. */
export function findDropped(
  recording: Recording,
  cursor: number,
): Pick<FrameSource, 'dropped' | 'droppedEarlier'> {
  const events = listLastCommands(recording, cursor);
  const [first] = events;
  if (first === undefined || !events.some((event) => droppedId(event) !== null)) return {};
  const sentMeanwhile = events.flatMap(({ sent }) => sent);
  const flights = new Map(sentMeanwhile.map((envelope) => [envelopeId(envelope), envelope]));
  const before = recording.pictureAt(first.index).flights;
  const envelopes = events.map((event): Envelope | undefined => {
    const id = droppedId(event);
    return id === null ? undefined : (before.get(id) ?? flights.get(id));
  });
  const dropped = envelopes.pop();
  return { ...(dropped && { dropped }), droppedEarlier: envelopes.flatMap((envelope) => envelope ?? []) };
}

function listLastCommands(recording: Recording, cursor: number): readonly TraceEvent[] {
  const at = recording.event(cursor - 1)?.at;
  const events: TraceEvent[] = [];
  for (let index = cursor - 1; index >= 0 && events.length < MAX_COMMANDS; index -= 1) {
    const event = recording.event(index);
    if (event?.kind !== 'command' || event.at !== at) break;
    events.push(event);
  }
  return events.reverse();
}

function droppedId(event: TraceEvent): string | null {
  if (event.kind !== 'command' || event.refused !== null) return null;
  return event.command.do === 'drop' ? event.command.message : null;
}
