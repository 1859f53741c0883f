/** Searches events by message type, endpoints, slot, refusal code and text. */

import type { Endpoint } from '../../core/kernel/ids.ts';
import { listMessageStyles } from '../../core/kernel/present.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { applyNames } from '../../core/text/display-names.ts';
import { explainEvent, type Wording } from '../frames/text/explain.ts';
import { maxSlot } from '../history/arrows.ts';
import { receivedMessage } from '../history/taken-in.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';

/** An event must match every given field. */
export interface EventQuery {
  readonly type?: string;
  readonly sender?: Endpoint;
  readonly receiver?: Endpoint;
  /** Matches the sender or the receiver. */
  readonly end?: Endpoint;
  readonly slot?: number;
  /** False excludes routine messages, and all events that received no message. */
  readonly routine?: false;
  /** A refusal code; `*` matches any refusal. */
  readonly code?: string;
  /** Text within the event's sentence; case does not matter. */
  readonly words?: string;
}

/** The cursors just after matching events, in ascending order, at most {@link limits.searchResults}. */
export async function searchEvents(
  run: PageRun,
  query: EventQuery,
  wording: Wording = run.wording,
): Promise<readonly number[]> {
  const words = query.words?.toLowerCase();
  const names = words === undefined ? undefined : run.frame(run.length).names;
  const says = (event: TraceEvent): boolean =>
    words === undefined ||
    applyNames(explainEvent(event, wording).sentence, names).toLowerCase().includes(words);
  const candidates = findCandidates(run, query);
  const isSure = candidates !== null && words === undefined && isNamed(run, query);
  const found: number[] = [];
  let passed = 0;
  for (const cursor of candidates ?? listCursors(run)) {
    if (found.length >= limits.searchResults) break;
    // A forgotten range is simulated again, also for one of its events.
    if (!isSure && cursor - passed >= limits.eventsPerPart) {
      await run.pace(cursor - passed);
      passed = cursor;
    }
    const event = isSure ? null : run.recording.glance(cursor - 1);
    if (event === null || (event !== undefined && matches(event, query, run) && says(event)))
      found.push(cursor);
  }
  return found;
}

/** The cursors whose events the rest of the query must check; null for all events. */
function findCandidates(run: PageRun, query: EventQuery): Iterable<number> | null {
  const { arrows, work } = run.recording.log;
  const { code } = query;
  const except = query.routine === false ? run.assembly.manifest.idleTypes : [];
  const ofMessages = asksForMessage(query) ? arrows.cursorsWhere({ ...query, except }) : null;
  if (code === undefined) return ofMessages;
  const refused = work.refusals(code);
  if (ofMessages === null) return refused;
  const both = new Set(ofMessages);
  return refused.filter((cursor) => both.has(cursor));
}

function* listCursors({ length }: PageRun): Iterable<number> {
  for (let cursor = 1; cursor <= length; cursor++) yield cursor;
}

/** True when the rows of the diagram can decide all message fields of the query. */
function isNamed({ assembly }: PageRun, { type, slot }: EventQuery): boolean {
  if (slot !== undefined && (slot <= 0 || slot >= maxSlot)) return false;
  return type === undefined || listMessageStyles(assembly.manifest).some((style) => style.type === type);
}

function asksForMessage({ type, sender, receiver, end, slot, routine }: EventQuery): boolean {
  return [type, sender, receiver, end, slot, routine].some((part) => part !== undefined);
}

function matches(event: TraceEvent, query: EventQuery, run: PageRun): boolean {
  const { type, sender, receiver, end, slot, code, routine } = query;
  if (code !== undefined && !isRefusedWith(event, code)) return false;
  if (!asksForMessage(query)) return true;
  const envelope = receivedMessage(event);
  if (envelope === null) return false;
  if (sender !== undefined && envelope.from !== sender) return false;
  if (receiver !== undefined && envelope.to !== receiver) return false;
  if (end !== undefined && envelope.from !== end && envelope.to !== end) return false;
  const { manifest } = run.assembly;
  const summary = manifest.summary(envelope.message);
  if (routine === false && manifest.idleTypes.includes(summary.type)) return false;
  return (type === undefined || summary.type === type) && (slot === undefined || summary.slot === slot);
}

function isRefusedWith(event: TraceEvent, code: string): boolean {
  if (event.kind === 'client' && event.action.kind === 'received') {
    const { refused } = event.action;
    return refused !== null && (code === '*' || refused === code);
  }
  if (event.kind !== 'replica') return false;
  return event.effects.some((effect) => effect.kind === 'refuse' && (code === '*' || effect.why === code));
}
