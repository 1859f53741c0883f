/**
 * Lists the latest statechart transitions of one replica before a moment, newest first, each with its event.
 * It compares the replica's state before and after its events. A transition is named only when the chart has
 * exactly one that fits.
 */
import type { ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import type { ChartGraph, ChartMove } from '../../core/kernel/present.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';

export interface Transition {
  /** The cursor just after the event that caused it. */
  readonly cursor: number;
  readonly at: TimeUs;
  /** Null for the chart of the whole replica. */
  readonly slot: number | null;
  readonly from: string;
  readonly to: string;
  /** The signal or timer that triggered it; null when several transitions lead there. */
  readonly on: string | null;
  readonly says: string;
}

export function listTransitions(run: PageRun, cursor: number, replica: ReplicaId): readonly Transition[] {
  const { manifest } = run.assembly;
  const found: Transition[] = [];
  let before: Phases | null = null;
  // In forward order, because each version is computed from the one before it.
  for (const event of recentEvents(run, cursor, replica)) {
    before ??= phasesAt(run, event.index, replica);
    const now = phasesAt(run, event.index + 1, replica);
    if (before !== null && now !== null) found.push(...movesBetween(before, now, event, manifest));
    before = now;
  }
  return found.slice(-limits.transitions).reverse();
}

/** The replica's last events up to the cursor, in order, with commands that changed it from outside. */
function recentEvents({ recording }: PageRun, cursor: number, replica: ReplicaId): readonly TraceEvent[] {
  const found: TraceEvent[] = [];
  const end = Math.max(0, cursor - limits.transitionsWithin);
  for (let at = cursor - 1; at >= end && found.length < limits.transitionEvents; at--) {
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
function phasesAt(run: PageRun, cursor: number, self: ReplicaId): Phases | null {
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

function movesBetween(before: Phases, now: Phases, event: TraceEvent, manifest: Manifest): Transition[] {
  const base = { cursor: event.index + 1, at: event.at };
  const byTimer = event.kind === 'replica' && event.input.kind === 'timer';
  const graphOf = (of: ChartGraph['of']) => manifest.charts?.find((chart) => chart.of === of);
  const transitionsBetween = (
    of: ChartGraph['of'],
    slot: number | null,
    from: string,
    to: string,
  ): Transition[] =>
    from === to ? [] : [{ ...base, slot, from, to, ...namedMove(graphOf(of), from, to, byTimer) }];
  const whole = now.whole.flatMap((to, region) =>
    transitionsBetween('replica', null, before.whole[region] ?? to, to),
  );
  const start = graphOf('slot')?.states.find(({ initial, parent }) => initial && parent === null)?.path;
  // Without a chart of a slot, the phases of slots are only derived, and make no moves.
  if (start === undefined) return whole;
  const slots = [...now.slots].flatMap(([slot, to]) =>
    transitionsBetween('slot', slot, before.slots.get(slot) ?? start, to),
  );
  return [...whole, ...slots];
}

/** The trigger of a transition and its meaning, when exactly one transition fits. */
function namedMove(
  graph: ChartGraph | undefined,
  from: string,
  to: string,
  byTimer: boolean,
): Pick<Transition, 'on' | 'says'> {
  const ways = (graph?.moves ?? []).filter(
    (move) => within(from, move.from) && (to === move.to || to.startsWith(`${move.to}.`)),
  );
  const timed = ways.filter(({ timer }) => timer === byTimer);
  const [only, ...others] = innermostTransitions(timed.length > 0 ? timed : ways);
  return only === undefined || others.length > 0
    ? { on: null, says: '' }
    : { on: only.timer ? `timer ${only.on}` : only.on, says: only.says };
}

function within(path: string, outer: string | null): boolean {
  return outer === null || path === outer || path.startsWith(`${outer}.`);
}

/** The innermost transitions, because a chart handles a signal in the innermost state that knows it. */
function innermostTransitions(moves: readonly ChartMove[]): readonly ChartMove[] {
  const depth = ({ from, to }: ChartMove) => [from?.length ?? 0, to.length] as const;
  const deepest = Math.max(...moves.map((move) => depth(move)[1]));
  const reached = moves.filter((move) => depth(move)[1] === deepest);
  const inner = Math.max(...reached.map((move) => depth(move)[0]));
  return reached.filter((move) => depth(move)[0] === inner);
}
