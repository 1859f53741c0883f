/** "Lose COMMIT from R0 to R1 once, at 60 ms", and "Delay everything from R0 to anybody from 20 ms on". */
import type { Endpoint } from '../../../core/kernel/ids.ts';
import { listMessageStyles } from '../../../core/kernel/present.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { toMicroseconds } from '../../../core/scenario/types.ts';
import { formatCount, joinWithAnd } from '../../../core/text/names.ts';
import { HOLD_MS } from '../../frames/holding.ts';
import { viewWordFor } from '../../frames/task.ts';
import { describeSettings } from '../../open/settings-of.ts';
import type { PageRun } from '../../run/page-run.ts';
import { isBeforeStart } from '../../run/run-start.ts';
import { toolDelayMs } from '../plan.ts';
import { verbChoice } from './links.ts';
import {
  listEndpoints,
  type MessageFault,
  matchFlights,
  readMessageFault,
  replaceMessages,
} from './message-fault.ts';
import {
  atOpening,
  type Choice,
  delayEntry,
  endOfInstant,
  type FaultContext,
  hasBegun,
  listToggles,
  nameMoment,
  nameSet,
  nameStart,
  nameTime,
  type Option,
  offerIf,
  type Replacement,
  type Sentence,
} from './sentence.ts';

/** More types than this are counted instead of named. */
const MAX_TYPES = 2;

export function readMessages(context: FaultContext): Sentence | null {
  const fault = readMessageFault(context.fault, context.frame);
  if (fault === null) return null;
  const opened = atOpening(context);
  const undelayed = fault.isCopy ? 'Duplicate' : 'Lose';
  const delay = fault.byMs === null ? [] : [', ', delayChoice(fault, fault.byMs, opened)];
  return {
    tool: fault.byMs === null ? 'drop' : 'delay',
    affected: replaceMessages(fault, opened.frame)?.affected,
    parts: [
      verbChoice(fault.byMs === null ? undelayed : 'Delay', fault, opened),
      ' ',
      typeChoice(fault, opened),
      ' from ',
      endsChoice('from', fault, opened),
      ' to ',
      endsChoice('to', fault, opened),
      ' ',
      spanChoice(fault, opened),
      ...delay,
      ...describeSpared(fault, opened),
    ],
  };
}

function describeSpared(fault: MessageFault, { frame }: FaultContext): readonly string[] {
  const count = matchFlights({ ...fault, spared: [] }, frame).length - matchFlights(fault, frame).length;
  return count === 0 ? [] : [`, but not ${count === 1 ? 'the other one' : `the other ${count}`} in flight`];
}

/** Empty if the fault is not possible. */
function offer(
  label: string,
  isSelected: boolean,
  fault: MessageFault,
  context: FaultContext,
): readonly Option[] {
  return offerIf(label, isSelected, replaceMessages(fault, context.frame));
}

function typeChoice(fault: MessageFault, context: FaultContext): Choice {
  const { types } = fault;
  const styles = listMessageStyles(context.run.assembly.manifest);
  const offerTypes = (
    label: string,
    isSelected: boolean,
    chosen: MessageFault['types'],
  ): readonly Option[] => {
    const changed = { ...fault, types: chosen };
    // Only a standing rule can take a message that is not in flight yet.
    const isOnce = fault.isOnce && matchFlights(changed, context.frame).length > 0;
    return offer(label, isSelected, { ...changed, isOnce }, context);
  };
  const named = types && (types.length > MAX_TYPES ? formatCount(types.length, 'type') : joinWithAnd(types));
  return {
    name: 'Messages',
    text: named ?? 'everything',
    listOptions: () => [
      ...styles
        .filter(({ amongLiars }) => !amongLiars)
        .flatMap(({ type }) => offerTypes(type, types?.includes(type) === true, [type])),
      ...offerTypes('Everything', types === null, null),
    ],
  };
}

function endsChoice(field: 'from' | 'to', fault: MessageFault, context: FaultContext): Choice {
  const { frame } = context;
  const everybody = listEndpoints(frame);
  const chosen = fault[field];
  const isAll = chosen === null || chosen.length === everybody.length;
  const withEnds = (ends: readonly Endpoint[] | null): MessageFault => ({ ...fault, [field]: ends });
  const listOptions = (): readonly Option[] => {
    const inFlight = new Set(matchFlights(withEnds(null), frame).map((flight) => flight[field]));
    const candidates = fault.isOnce ? everybody.filter((end) => inFlight.has(end)) : everybody;
    // After "All", a click on one replica means that replica alone.
    const members = isAll ? [] : chosen;
    const others = candidates.filter((end) => typeof end === 'number' && !members.includes(end));
    return [
      ...listToggles(candidates, members, (ends) =>
        ends.length > 0 ? replaceMessages(withEnds(ends), frame) : null,
      ),
      ...offer('All', isAll, withEnds(null), context),
      ...(isAll || others.length === 0 ? [] : offer('The others', false, withEnds(others), context)),
    ];
  };
  return {
    name: field === 'from' ? 'Senders' : 'Receivers',
    text: isAll ? 'anybody' : nameSet(chosen),
    listOptions,
  };
}

function spanChoice(fault: MessageFault, context: FaultContext): Choice {
  const { isOnce, view, place, end } = fault;
  const viewWord = viewWordFor(context.run.assembly.manifest) ?? 'view';
  const rule = { ...fault, isOnce: false, end: end?.isShared ? end : null };
  const listOptions = (): readonly Option[] => {
    const oncePlace = isBeforeStart(place) ? endOfInstant(0) : place;
    const once = { ...fault, isOnce: true, view: null, end: null, place: oncePlace };
    const views = viewWord === '' ? [] : listViews(fault, context);
    const inViews = views.flatMap((number, index) => {
      const label = index === 0 ? `in this ${viewWord}` : `in ${viewWord} ${number}`;
      return offer(label, view === number && end === null, { ...rule, view: number }, context);
    });
    return [
      ...offer('once', isOnce, once, context),
      ...inViews,
      ...offer(nameStart(place), !isOnce && view === null && end === null, { ...rule, view: null }, context),
      ...(isOnce ? [] : offerEnd('until now', fault, context)),
    ];
  };
  return { name: 'How long', text: describeSpan(fault, viewWord), listOptions };
}

function describeSpan({ isOnce, view, place, end }: MessageFault, viewWord: string): string {
  if (isOnce) return `once, ${nameMoment(place)}`;
  const inView = view === null ? '' : `in ${viewWord || 'view'} ${view} `;
  return inView + (end === null ? nameStart(place) : `from ${nameTime(place)} to ${nameTime(end.place)}`);
}

/** The view of the fault's moment comes first. Empty if its messages belong to no view. */
function listViews(fault: MessageFault, { frame }: FaultContext): readonly number[] {
  const flights = matchFlights({ ...fault, view: null }, frame);
  const sent = flights.flatMap(({ summary }) => summary.view ?? []);
  if (flights.length > 0 && sent.length === 0 && fault.types !== null) return [];
  const held = frame.replicas.flatMap(({ glyph }) => glyph?.view ?? []);
  const current = (sent.length > 0 ? sent : held).reduce((max, view) => Math.max(max, view), 0);
  return [...new Set([current, current + 1, fault.view ?? current])];
}

function offerEnd(label: string, fault: MessageFault, context: FaultContext): readonly Option[] {
  if (!hasBegun(context) || fault.end?.isShared) return [];
  return offer(label, false, { ...fault, end: { place: context.now, isShared: false } }, context);
}

function delayChoice(fault: MessageFault, byMs: number, context: FaultContext): Choice {
  const { run } = context;
  const timeoutMs = delayPastTimeout(run);
  const describe = (ms: number): string => {
    if (ms === HOLD_MS) return fault.end === null ? 'until I release it' : 'until then';
    return ms === timeoutMs ? 'until after the timeout' : `by ${inMs(toMicroseconds(ms))}`;
  };
  const listOptions = (): readonly Option[] => {
    const delays = [...new Set([toolDelayMs(run), timeoutMs ?? byMs, byMs, HOLD_MS])].sort((a, b) => a - b);
    return [
      ...delays.flatMap((ms) => offer(describe(ms), ms === byMs, { ...fault, byMs: ms }, context)),
      ...(byMs === HOLD_MS && fault.end === null ? offerRelease(fault, context) : []),
    ];
  };
  const enter = (ms: number): Replacement | null => replaceMessages({ ...fault, byMs: ms }, context.frame);
  return { name: 'Delay', text: describe(byMs), listOptions, entry: delayEntry(byMs), enter };
}

/** A single message is released by shortening its delay, so that it arrives just after the playhead. */
function offerRelease(fault: MessageFault, context: FaultContext): readonly Option[] {
  const label = 'Release it now';
  if (!fault.isOnce) return offerEnd(label, fault, context);
  if (!hasBegun(context)) return [];
  const byMs = Math.max(1, Math.ceil(context.now.atMs - fault.place.atMs));
  return offer(label, false, { ...fault, byMs }, context);
}

/**
 * A replica may start its timer only when the client asks again, so the delay outlasts both. Null if the
 * replicas have no timeout.
 */
function delayPastTimeout(run: PageRun): number | null {
  const { timing, timeouts = [] } = describeSettings(run);
  const [own] = timeouts;
  if (own === undefined || timing === 'asynchronous' || run.assembly.manifest.cluster.work) return null;
  const retry = run.assembly.manifest.spec?.values ? 0 : run.session.scenario.protocol.options.clientRetryMs;
  const longest = Math.max(...own.ranges.map(({ max }) => max));
  return Math.min(HOLD_MS / 2, Math.ceil(retry + longest + toolDelayMs(run)));
}
