/**
 * Lists the latest statechart transitions of one replica before a moment, newest first, each with its event.
 * It compares the replica's state before and after its events. A transition is named only when the chart has
 * exactly one that fits.
 */
import type { ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import type { ChartMove } from '../../core/kernel/present.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { type ChartRegion, initialLeaf, listRegions, movesTaken } from '../frames/charts.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';

export interface Transition {
  /** The cursor just after the event that caused it. */
  readonly cursor: number;
  readonly at: TimeUs;
  readonly region: string;
  /** Null for the chart of the whole replica. */
  readonly slot: number | null;
  readonly from: string;
  readonly to: string;
  /** The transitions of the chart that explain it. */
  readonly moves: readonly ChartMove[];
  /** The signal or timer that triggered it; null when several transitions lead there. */
  readonly on: string | null;
  readonly says: string;
}

/** @param events how many of the replica's events are examined */
export function listTransitions(
  run: PageRun,
  cursor: number,
  replica: ReplicaId,
  events: number = limits.transitionEvents,
): readonly Transition[] {
  const regions = listRegions(run.assembly.manifest.charts);
  const found: Transition[] = [];
  let before: Phases | null = null;
  // In forward order, because each version is computed from the one before it.
  for (const event of recentEvents(run, cursor, replica, events)) {
    before ??= phasesAt(run, event.index, replica);
    const now = phasesAt(run, event.index + 1, replica);
    if (before !== null && now !== null) found.push(...movesBetween(before, now, event, regions));
    before = now;
  }
  return found.slice(-limits.transitions).reverse();
}

/** The replica's last events up to the cursor, in order, with commands that changed it from outside. */
function recentEvents(
  { recording }: PageRun,
  cursor: number,
  replica: ReplicaId,
  count: number,
): readonly TraceEvent[] {
  const found: TraceEvent[] = [];
  const end = Math.max(0, cursor - limits.transitionsWithin);
  for (let at = cursor - 1; at >= end && found.length < count; at--) {
    const event = recording.glance(at);
    if (event !== undefined && concerns(event, replica)) found.push(event);
  }
  return found.reverse();
}

function concerns(event: TraceEvent, replica: ReplicaId): boolean {
  if (event.kind === 'replica') return event.replica === replica;
  return event.kind === 'command' && 'replica' in event.command && event.command.replica === replica;
}

/** The active state of each region of the replica's chart, and the phase of each slot. */
interface Phases {
  readonly whole: readonly string[];
  readonly slots: ReadonlyMap<number, string>;
}

/** Null while the replica is down. */
export function phasesAt(run: PageRun, cursor: number, self: ReplicaId): Phases | null {
  const { manifest } = run.assembly;
  const state = run.recording.stateAt(self, cursor);
  if (state === null) return null;
  const context = run.contextOf(self);
  const { slots } = manifest.glyph(state.protocol, context);
  return {
    whole: manifest.describe(state.protocol, context).chart.split(' + '),
    slots: new Map(slots.map(({ slot, phase }) => [slot, phase])),
  };
}

function movesBetween(
  before: Phases,
  now: Phases,
  event: TraceEvent,
  regions: readonly ChartRegion[],
): Transition[] {
  const input = event.kind === 'replica' ? event.input : null;
  const timer = input?.kind === 'timer' ? input.timer : null;
  return regions.toReversed().flatMap((region) => {
    const between = (slot: number | null, from: string | null, to: string | null): Transition[] => {
      if (from === null || to === null || from === to) return [];
      const moves = input === null || input.kind === 'recover' ? [] : movesTaken(region, from, to, timer);
      return [
        {
          cursor: event.index + 1,
          at: event.at,
          region: region.name,
          slot,
          from,
          to,
          moves,
          ...namedMove(moves),
        },
      ];
    };
    if (region.of === 'replica') return between(null, activeState(region, before), activeState(region, now));
    return [...now.slots].flatMap(([slot, to]) =>
      between(slot, before.slots.get(slot) ?? initialLeaf(region, null), to),
    );
  });
}

/** The active state in a region of the replica's own chart. */
export function activeState({ states }: ChartRegion, { whole }: Phases): string | null {
  return states.find(({ path }) => whole.includes(path))?.path ?? null;
}

/** The trigger of a transition and its meaning, when exactly one transition fits. */
function namedMove([only, ...others]: readonly ChartMove[]): Pick<Transition, 'on' | 'says'> {
  return only === undefined || others.length > 0
    ? { on: null, says: '' }
    : { on: only.timer ? `timer ${only.on}` : only.on, says: only.says };
}
