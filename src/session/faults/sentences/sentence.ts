/**
 * A fault as a sentence whose choices know the actions that would take the fault's place. Each kind of fault
 * has a file that reads such a sentence from the commands, so a sentence is stored nowhere.
 */
import type { Endpoint } from '../../../core/kernel/ids.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { toMicroseconds } from '../../../core/scenario/types.ts';
import { endpointName, endpointNames, formatCount } from '../../../core/text/names.ts';
import { type Intervention, isBefore, type Place } from '../../branches/intervention.ts';
import type { NewAction } from '../../branches/without/replay.ts';
import type { ScriptFault } from '../../branches/without/script-faults.ts';
import type { Affected, NumberEntry, SentenceChoice, SentenceOption } from '../../frames/fault-sentence.ts';
import type { Fault, FaultTool } from '../../frames/fault-tools.ts';
import type { Frame } from '../../frames/frame.ts';
import type { FaultEdge } from '../../frames/gesture.ts';
import { HOLD_MS } from '../../frames/holding.ts';
import type { PageRun } from '../../run/page-run.ts';
import { isBeforeStart, startCursor } from '../../run/run-start.ts';

export interface FaultContext {
  readonly fault: ScriptFault;
  /** It is simulated up to the fault. */
  readonly run: PageRun;
  /** The moment just before the fault. */
  readonly frame: Frame;
  /** The place of the playhead. */
  readonly now: Place;
  /** True if the fault is part of the scenario. */
  readonly isPrepared: boolean;
  /** Simulates the run without this fault. */
  runWithout(): Promise<PageRun>;
  /** The commands that a tool would add to a run, with their places. */
  useTool(run: PageRun, cursor: number, fault: Fault): Promise<readonly Intervention[]>;
}

export interface Sentence {
  readonly tool: FaultTool | null;
  readonly parts: readonly (string | Choice)[];
  readonly affected?: Affected | undefined;
  /** Its moments that can be moved in time. */
  readonly edges?: readonly Edge[];
}

export interface Edge extends Pick<FaultEdge, 'edge' | 'replicas' | 'at' | 'min' | 'max'> {
  /** @param place null leaves this moment out, and with a start the whole fault */
  moveTo(place: Place | null): readonly NewAction[];
}

export interface Choice extends SentenceChoice {
  listOptions(): readonly Option[] | Promise<readonly Option[]>;
  readonly entry?: NumberEntry;
  /** Null if the fault is not possible with this typed number. */
  enter?(value: number): Replacement | null;
}

export interface Option extends SentenceOption, Replacement {}

export interface Replacement {
  readonly actions: readonly NewAction[];
  /** The commands that go, if the rest of the fault stays. Absent: the whole fault goes. */
  readonly replaces?: readonly SingleCommand[];
  readonly affected: Affected;
}

export const NOTHING_AFFECTED: Affected = { messages: [], links: [], replicas: [] };

/** More endpoints than this are counted instead of named. */
const MAX_NAMED = 4;

export function createOption(label: string, isSelected: boolean, replacement: Replacement): Option {
  return { label, isSelected, isToggle: false, ...replacement };
}

/** Empty if the fault is not possible. */
export function offerIf(label: string, isSelected: boolean, replacement: Replacement | null): Option[] {
  return replacement === null ? [] : [createOption(label, isSelected, replacement)];
}

export function numberChoice(
  name: string,
  entry: NumberEntry,
  enter: (value: number) => Replacement | null,
): Choice {
  const number = entry.value.toLocaleString('en', { maximumFractionDigits: entry.decimals });
  return { name, text: `${number} ${entry.unit}`.trim(), listOptions: () => [], entry, enter };
}

export function delayEntry(ms: number): NumberEntry {
  return { value: ms, min: 0.001, max: HOLD_MS, decimals: 3, unit: 'ms' };
}

/** If a sentence repeats some parts, the names of their choices are counted: "Amount", "Amount 2". */
export function numberedParts(parts: Sentence['parts'], index: number): Sentence['parts'] {
  return parts.map((part) =>
    typeof part === 'string' || index === 0 ? part : { ...part, name: `${part.name} ${index + 1}` },
  );
}

/** A fault that stands before the first event also concerns the messages with which the run opens. */
export function atOpening(context: FaultContext): FaultContext {
  const { fault, run } = context;
  return isBeforeStart(fault.causes[0]) ? { ...context, frame: run.frame(startCursor(run)) } : context;
}

/**
 * One option for each candidate, which adds it to the set or takes it away.
 * @param replace returns null for a set that is not possible
 */
export function listToggles<Member extends string | number>(
  candidates: readonly Member[],
  members: readonly Member[],
  replace: (members: readonly Member[]) => Replacement | null,
): readonly Option[] {
  return candidates.flatMap((candidate) => {
    const isSelected = members.includes(candidate);
    const toggled = candidates.filter((other) => members.includes(other) !== (other === candidate));
    // The last member stays in sight, although it cannot be taken away.
    const replacement = replace(toggled) ?? (isSelected ? replace(members) : null);
    if (replacement === null) return [];
    const label = typeof candidate === 'number' ? endpointName(candidate) : String(candidate);
    return { label, isSelected, isToggle: true, ...replacement };
  });
}

/** "R0 and R2", "6 replicas" */
export function nameSet(members: readonly Endpoint[]): string {
  if (members.length <= MAX_NAMED) return endpointNames(members);
  const replicas = members.filter((member) => typeof member === 'number').length;
  const clients = members.length - replicas;
  const counts = [replicas && formatCount(replicas, 'replica'), clients && formatCount(clients, 'client')];
  return counts.filter(Boolean).join(' and ');
}

/** Random timeouts give times with decimals, which say nothing in a sentence. */
export function nameTime({ atMs }: Place): string {
  return inMs(toMicroseconds(atMs < 10 ? atMs : Math.round(atMs)));
}

/** "at the start", "at 20 ms" */
export function nameMoment(place: Place): string {
  return place.atMs === 0 ? 'at the start' : `at ${nameTime(place)}`;
}

/** "from the start", "from 20 ms on" */
export function nameStart(place: Place): string {
  return place.atMs === 0 ? 'from the start' : `from ${nameTime(place)} on`;
}

export function toPlace({ atMs, after }: Place): Place {
  return { atMs, ...(after !== undefined && { after }) };
}

/** The place after all events of an instant. */
export function endOfInstant(atMs: number): Place {
  return { atMs, after: Number.MAX_SAFE_INTEGER };
}

/** True if the fault has begun by the playhead, so that it can end there. */
export function hasBegun({ fault, now }: FaultContext): boolean {
  return isBefore(fault.causes[0], now);
}

export interface FaultEnd {
  readonly place: Place;
  /** The same command ends another fault. It stays as it is, whatever becomes of this one. */
  readonly isShared: boolean;
}

/** Null for a fault without an end, and undefined if its parts end at different times. */
export function findEnd({ cures, dependents }: ScriptFault): FaultEnd | null | undefined {
  const [first] = cures;
  if (first === undefined) return null;
  if (cures.some(({ atMs }) => atMs !== first.atMs)) return undefined;
  return { place: toPlace(first), isShared: cures.some((cure) => !dependents.includes(cure)) };
}

/** How long a cut lasts. An end that other faults share stays as it is. */
export function endChoice(
  end: FaultEnd | null,
  context: FaultContext,
  replace: (end: FaultEnd | null) => Replacement | null,
): Choice | string {
  const endless = context.isPrepared ? 'for good' : 'until I heal it';
  const text = end === null ? endless : `until ${nameTime(end.place)}`;
  if (end?.isShared) return text;
  return {
    name: 'How long',
    text,
    listOptions: () => [
      ...offerIf(endless, end === null, replace(null)),
      ...(end === null ? [] : offerIf(text, true, replace(end))),
      ...(hasBegun(context)
        ? offerIf('until now', false, replace({ place: context.now, isShared: false }))
        : []),
    ],
  };
}
