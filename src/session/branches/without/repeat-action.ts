/**
 * Repeats an action of one run in another run that has taken a different course. Commands count the events
 * of their instant and name messages by their numbers, and both of these differ between the two runs.
 */
import { affects } from '../../../core/kernel/commands/traits.ts';
import { endpointIndex } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { TraceEvent } from '../../../core/kernel/trace.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { type ScenarioCommand, toMicroseconds } from '../../../core/scenario/types.ts';
import type { Flight, Frame } from '../../frames/frame.ts';
import { cursorAt } from '../../playback/moves.ts';
import type { PageRun } from '../../run/page-run.ts';
import { commandCursor } from '../carried.ts';
import { eventEndpoint } from '../compare.ts';
import { commandsInFlight } from '../drops-in-flight.ts';
import { type Intervention, isBefore, type Place, placeCommand } from '../intervention.ts';

/** Commands that were given at the same place. */
export type Action = readonly [SingleCommand, ...SingleCommand[]];

export interface RepeatedAction {
  readonly commands: readonly ScenarioCommand[];
  /** The messages that it names and that the other run does not have in flight. */
  readonly missing: readonly string[];
}

/** Two faults at the same place are repeated one after the other, so that each keeps its own messages. */
export function continuesAction(action: Action, command: SingleCommand): boolean {
  const [first] = action;
  const maySend = action.some((part) => part.do === 'say' || part.do === 'duplicate');
  return !isBefore(first, command) && (command.joins === true || command.do === first.do || maySend);
}

/** False if the action means the same in every run. */
export function dependsOnRun(action: Action): boolean {
  return action.some((command) => command.after !== undefined || affects(command, 'message'));
}

/** Both runs must be simulated beyond the action's instant. */
export function repeatAction(action: Action, original: PageRun, other: PageRun): RepeatedAction {
  const at = toMicroseconds(action[0].atMs);
  const cursor = findSamePlace(action[0], original, other);
  // Frames take time, and a long run repeats many payments.
  if (action.every((command) => command.do === 'submit')) {
    const payments = action.map(({ after: _after, ...part }) =>
      placeCommand(other.recording, cursor, part, at),
    );
    return { commands: payments, missing: [] };
  }
  const before = original.frame(cursorOfPlace(original, action[0]));
  const now = other.frame(cursor);
  const catchesFlights = caughtFlights(action, before);
  const parts: Intervention[] = [];
  const missing: string[] = [];
  const sends = action.some((command) => command.do === 'say' || command.do === 'duplicate');
  const findSame = createMatcher(before, now, sends);
  for (const { after: _after, ...command } of action) {
    if (!affects(command, 'message')) parts.push(command);
    else if (!catchesFlights) {
      const message = findSame(command.message);
      if (message === null) missing.push(command.message);
      else parts.push({ ...command, message });
    }
  }
  if (catchesFlights) {
    const caught = commandsInFlight(action, now).map((part) => ({ ...part, joins: true }));
    parts.splice(parts.findLastIndex((part) => affects(part, 'links')) + 1, 0, ...caught);
  }
  return { commands: parts.map((part) => placeCommand(other.recording, cursor, part, at)), missing };
}

/** A place may lie beyond the last event of its instant. */
export function cursorOfPlace(run: PageRun, place: Place): number {
  return Math.min(commandCursor(run, place), cursorAt(run, toMicroseconds(place.atMs)));
}

/** True for a cut or a rule that has also caught the messages in flight, as those of the fault tools do. */
export function caughtFlights(action: Action, frame: Frame): boolean {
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
export function findSamePlace(place: Place, original: PageRun, other: PageRun): number {
  const at = toMicroseconds(place.atMs);
  const start = cursorAt(other, at - 1);
  if (place.after === undefined) return start;
  const cursor = cursorOfPlace(original, place);
  const end = cursorAt(other, at);
  const next = findNextWaiting(place, original);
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

/** The first event of the instant that was still to come at this place. */
export function findNextWaiting(place: Place, run: PageRun): TraceEvent | undefined {
  const cursor = cursorOfPlace(run, place);
  const later = run.recording.slice(cursor, cursorAt(run, toMicroseconds(place.atMs)));
  return later.find((event) => wasWaiting(event, cursor));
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

/**
 * Returns a function that finds the id of the same message in the other run, or null if it is not in flight.
 * No two messages get the same one.
 * @param sends true if the action itself may send a message that it names
 */
function createMatcher(before: Frame, now: Frame, sends: boolean): (id: string) => string | null {
  const found = new Map<string, string>();
  const left = groupBy(now.inFlight, describeFlight);
  return (id) => {
    const original = before.inFlight.find((flight) => flight.id === id);
    if (original === undefined) return sends ? id : null;
    const taken = [...found.values()];
    const same = left.get(describeFlight(original))?.filter((flight) => !taken.includes(flight.id));
    const match = found.get(id) ?? (same?.find((flight) => flight.id === id) ?? same?.[0])?.id;
    if (match !== undefined) found.set(id, match);
    return match ?? null;
  };
}

/** A message without a view and a slot, such as a request, is known by its value. */
function describeFlight({ from, to, summary: { type, view, slot, digest } }: Flight): string {
  return [from, to, type, view, slot, (view ?? slot) === null ? digest : null].join();
}
