/**
 * Repeats an action of one run in another run that has taken a different course. Commands count the events
 * of their instant and name messages by their numbers, and both of these differ between the two runs.
 */
import { affects } from '../../../core/kernel/commands/traits.ts';
import { endpointIndex } from '../../../core/kernel/ids.ts';
import type { TraceEvent } from '../../../core/kernel/trace.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { type ScenarioCommand, toMicroseconds } from '../../../core/scenario/types.ts';
import type { Flight, Frame } from '../../frames/frame.ts';
import { cursorAt } from '../../playback/moves.ts';
import type { PageRun } from '../../run/page-run.ts';
import { commandCursor } from '../carried.ts';
import { eventEndpoint } from '../compare.ts';
import { commandsInFlight } from '../drops-in-flight.ts';
import { type Intervention, placeCommand } from '../intervention.ts';

/** Commands that were given at the same place. */
export type Action = readonly [SingleCommand, ...SingleCommand[]];

export interface RepeatedAction {
  readonly commands: readonly ScenarioCommand[];
  /** The messages that it names and that the other run does not have in flight. */
  readonly missing: readonly string[];
}

/** False if the action means the same in every run. */
export function dependsOnRun(action: Action): boolean {
  return action.some((command) => command.after !== undefined || affects(command, 'message'));
}

/** Both runs must be simulated beyond the action's instant. */
export function repeatAction(action: Action, original: PageRun, other: PageRun): RepeatedAction {
  const at = toMicroseconds(action[0].atMs);
  const originalCursor = Math.min(commandCursor(original, action[0]), cursorAt(original, at));
  const cursor = findSamePlace(action[0], original, originalCursor, other);
  const before = original.frame(originalCursor);
  const now = other.frame(cursor);
  const catchesFlights = caughtFlights(action, before);
  const parts: Intervention[] = [];
  const missing: string[] = [];
  for (const { after: _after, ...command } of action) {
    if (!affects(command, 'message')) parts.push(command);
    else if (!catchesFlights) {
      const message = findSameMessage(command.message, before, now);
      if (message === null) missing.push(command.message);
      else parts.push({ ...command, message });
    }
  }
  if (catchesFlights) parts.push(...commandsInFlight(action, now));
  return { commands: parts.map((part) => placeCommand(other.recording, cursor, part, at)), missing };
}

/** True for a cut or a rule that has also caught the messages in flight, as those of the fault tools do. */
function caughtFlights(action: Action, frame: Frame): boolean {
  const named = action.filter((command) => affects(command, 'message'));
  return (
    action.some((command) => affects(command, 'links')) &&
    named.every(({ joins }) => joins) &&
    named.length === commandsInFlight(action, frame).length
  );
}

/**
 * Within an instant, the receivers take their turns in order. The command comes before the same turn as in
 * the original run, or at the end of the instant if it came last there.
 */
function findSamePlace(command: SingleCommand, original: PageRun, cursor: number, other: PageRun): number {
  const at = toMicroseconds(command.atMs);
  const start = cursorAt(other, at - 1);
  if (command.after === undefined) return start;
  const end = cursorAt(other, at);
  const later = original.recording.slice(cursor, cursorAt(original, at));
  const next = later.find((event) => wasWaiting(event, cursor));
  if (next === undefined) return end;
  const turn = turnOf(next);
  const earlier = original.recording.slice(cursorAt(original, at - 1), cursor);
  const done = earlier.filter((event) => turnOf(event) === turn).length;
  const events = other.recording.slice(start, end);
  const sameTurn = events.filter((event) => turnOf(event) === turn);
  const following = sameTurn[done] ?? events.find((event) => turnOf(event) > turn);
  const lastCommand = events.findLast(({ kind }) => kind === 'command');
  return Math.max(following?.index ?? end, (lastCommand?.index ?? -1) + 1);
}

/** False for a command, and for an event that the commands at the cursor have brought about. */
function wasWaiting(event: TraceEvent, cursor: number): boolean {
  if (event.kind === 'client') return event.action.kind === 'received';
  return event.kind !== 'command' && (event.cause ?? -1) < cursor;
}

/** A command is nobody's turn. */
function turnOf(event: TraceEvent): number {
  const endpoint = event.kind === 'command' ? null : eventEndpoint(event);
  return endpoint === null ? -1 : endpointIndex(endpoint);
}

/** The id of the message in flight that has the same ends, type, view and slot. Null if there is none. */
function findSameMessage(id: string, before: Frame, now: Frame): string | null {
  const original = before.inFlight.find((flight) => flight.id === id);
  // The action itself may send the message.
  if (original === undefined) return id;
  const same = now.inFlight.filter((flight) => describeFlight(flight) === describeFlight(original));
  return (same.find((flight) => flight.id === id) ?? same[0])?.id ?? null;
}

function describeFlight({ from, to, summary }: Flight): string {
  return [from, to, summary.type, summary.view, summary.slot].join();
}
