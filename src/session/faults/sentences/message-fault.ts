/** Lost, delayed or duplicated messages as one description, and the way from commands to it and back. */
import { coversLink, fitsPattern, patternId } from '../../../core/kernel/commands/standing-rules.ts';
import { affects } from '../../../core/kernel/commands/traits.ts';
import type { MessagePattern } from '../../../core/kernel/commands/types.ts';
import { type Endpoint, endpointIndex } from '../../../core/kernel/ids.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { commandsInFlight, MAX_DROPS } from '../../branches/drops-in-flight.ts';
import type { Intervention, Place } from '../../branches/intervention.ts';
import type { NewAction } from '../../branches/without/replay.ts';
import type { ScriptFault } from '../../branches/without/script-faults.ts';
import type { Flight, Frame } from '../../frames/frame.ts';
import { type FaultEnd, findEnd, type Replacement, toPlace } from './sentence.ts';

/** A field that is null fits every message. */
export interface Messages {
  readonly types: readonly string[] | null;
  readonly from: readonly Endpoint[] | null;
  readonly to: readonly Endpoint[] | null;
  readonly view: number | null;
  /** The ids of messages in flight that fit, but are left alone. A standing rule ignores this. */
  readonly spared?: readonly string[];
}

export interface MessageFault extends Messages {
  /** Null if the messages are lost or duplicated. */
  readonly byMs: number | null;
  /** The messages arrive twice. No standing rule can do that. */
  readonly isCopy: boolean;
  /** It takes the messages in flight, and makes no standing rule. */
  readonly isOnce: boolean;
  readonly place: Place;
  readonly end: FaultEnd | null;
}

/** Null if no such description fits the commands. */
export function readMessageFault(fault: ScriptFault, frame: Frame): MessageFault | null {
  const [first] = fault.causes;
  const delays = new Set(fault.causes.map((cause) => ('byMs' in cause ? Number(cause.byMs) : null)));
  const [byMs = null] = delays;
  const end = findEnd(fault);
  if (delays.size > 1 || end === undefined) return null;
  const isOnce = affects(first, 'message');
  const messages = isOnce ? readSingleMessages(fault.causes, frame) : readRules(fault);
  return (
    messages && { ...messages, byMs, isCopy: first.do === 'duplicate', isOnce, place: toPlace(first), end }
  );
}

/** Null unless the commands take the messages of some types from a set of senders to a set of receivers. */
export function readSingleMessages(commands: readonly SingleCommand[], frame: Frame): Messages | null {
  const ids = new Set(commands.map((command) => ('message' in command ? command.message : null)));
  const flights = frame.inFlight.filter(({ id }) => ids.has(id));
  if (flights.length < ids.size) return null;
  const taken = new Set(flights.map(describeKind));
  const isExact = (messages: Messages): boolean =>
    matchFlights(messages, frame).every((flight) => taken.has(describeKind(flight)));
  let messages: Messages = {
    types: [...new Set(flights.map(({ summary }) => summary.type))],
    from: sortEnds(flights.map(({ from }) => from)),
    to: sortEnds(flights.map(({ to }) => to)),
    view: null,
  };
  if (!isExact(messages)) return null;
  for (const field of ['types', 'from', 'to'] as const) {
    const wider: Messages = { ...messages, [field]: null };
    if (messages[field]?.length !== 1 && isExact(wider)) messages = wider;
  }
  return { ...messages, spared: listSpared(flights, frame) };
}

/**
 * With several payments, a link can carry two messages of one type, of which the user has picked one. The
 * other one is spared, and so are its copies to other receivers, in case the user adds those.
 */
function listSpared(taken: readonly Flight[], { inFlight }: Frame): readonly string[] {
  const kinds = new Set(taken.map(describeKind));
  const others = inFlight.filter((flight) => !taken.includes(flight) && kinds.has(describeKind(flight)));
  const texts = new Set(others.map(({ summary }) => summary.text));
  for (const { summary } of taken) texts.delete(summary.text);
  const spared = inFlight.filter((flight) => others.includes(flight) || texts.has(flight.summary.text));
  return spared.map(({ id }) => id);
}

function describeKind({ from, to, summary }: Flight): string {
  return `${from} ${to} ${summary.type}`;
}

export function sortEnds(ends: readonly Endpoint[]): readonly Endpoint[] {
  return [...new Set(ends)].sort((a, b) => endpointIndex(a) - endpointIndex(b));
}

/** Null unless the rules differ only in their type, and end together. */
function readRules({ causes, cures }: ScriptFault): Messages | null {
  const rules = causes.flatMap((cause) => (cause.do === 'drop-all' || cause.do === 'delay-all' ? cause : []));
  const [first] = rules;
  const others = new Set(rules.map(({ type: _type, ...rule }) => patternId(rule)));
  const isPartlyLifted = cures.length < rules.length && cures.some((cure) => 'type' in cure);
  if (first === undefined || others.size > 1 || isPartlyLifted) return null;
  const types = rules.flatMap(({ type }) => type ?? []);
  const { from = null, to = null, view = null } = first;
  return { types: types.length < rules.length ? null : types, from, to, view };
}

/** A single message is known by its own type. A rule also fits the messages that it relays. */
export function matchFlights(
  messages: Messages & { readonly isOnce?: boolean },
  frame: Frame,
): readonly Flight[] {
  const patterns = listPatterns(messages, frame);
  return frame.inFlight.filter((flight) => {
    if (messages.isOnce && messages.spared?.includes(flight.id)) return false;
    const { type, view } = flight.summary;
    const subject = messages.isOnce === false ? flight.summary : { type, view };
    return patterns.some((pattern) => fitsPattern(pattern, flight, subject));
  });
}

function listPatterns({ types, from, to, view }: Messages, frame: Frame): readonly MessagePattern[] {
  const pattern = { ...(view !== null && { view }), ...(from && { from }), ...(to && { to }) };
  if (types !== null) return types.map((type) => ({ type, ...pattern }));
  // A rule needs at least one field.
  return [Object.keys(pattern).length > 0 ? pattern : { from: listEndpoints(frame) }];
}

/** The protocols that take inputs have no clients. */
export function listEndpoints({ replicas, clients, task }: Frame): readonly Endpoint[] {
  return [...replicas, ...(task ? [] : clients)].map(({ id }) => id);
}

/** The links of the messages in flight that fit, or else all links that a later message could fit. */
function listLinks(fault: MessageFault, frame: Frame): readonly (readonly [Endpoint, Endpoint])[] {
  const flights = matchFlights(fault, frame);
  if (flights.length > 0 || fault.isOnce) return flights.map(({ from, to }) => [from, to]);
  const replicas = frame.replicas.map(({ id }) => id);
  const [pattern = {}] = listPatterns(fault, frame);
  const ends = sortEnds([...replicas, ...(fault.from ?? []), ...(fault.to ?? [])]);
  const isLink = (from: Endpoint, to: Endpoint): boolean =>
    from !== to && (typeof from === 'number' || typeof to === 'number') && coversLink(pattern, from, to);
  return ends.flatMap((from) => ends.flatMap((to) => (isLink(from, to) ? [[from, to] as const] : [])));
}

/** Null if the fault would take no message, or more single ones than an action can hold. */
export function replaceMessages(fault: MessageFault, frame: Frame): Replacement | null {
  const links = listLinks(fault, frame);
  if (links.length === 0 || (fault.isOnce ? links.length > MAX_DROPS : fault.isCopy)) return null;
  const messages = matchFlights(fault, frame).map(({ id }) => id);
  return { actions: planMessageFault(fault, frame), affected: { messages, links, replicas: [] } };
}

function planMessageFault(fault: MessageFault, frame: Frame): readonly NewAction[] {
  const { byMs, place, end } = fault;
  const effect = byMs === null ? { do: fault.isCopy ? 'duplicate' : 'drop' } : { do: 'delay', byMs };
  if (fault.isOnce) {
    const plan: NewAction['plan'] = (run, cursor) =>
      matchFlights(fault, run.frame(cursor)).map(({ id }) => ({ ...effect, message: id }));
    return [{ place, plan }];
  }
  const patterns = listPatterns(fault, frame);
  const rules = patterns.map((pattern) => ({ ...effect, do: `${effect.do}-all`, ...pattern }));
  const lifts = patterns.map((pattern) => ({ do: 'lift', ...pattern }));
  const start = withFlights(place, rules);
  return end === null || end.isShared ? [start] : [start, withFlights(end.place, lifts)];
}

/** An action that changes links, and also takes the messages that are on them. */
export function withFlights(place: Place, commands: readonly Intervention[]): NewAction {
  // They are commands of links without their time, which `commandsInFlight` does not read.
  const checked = commands as readonly SingleCommand[];
  return { place, plan: (run, cursor) => [...commands, ...commandsInFlight(checked, run.frame(cursor))] };
}
