/**
 * The transition table of a statechart: what each event does in each phase. XState's `initialTransition()`
 * and `transition()` compute an entry when it is first asked for. After that it is looked up, because they
 * are too slow to call for every message.
 */
import {
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type ExecutableActionObject,
  initialTransition,
  type StateValue,
  transition,
} from 'xstate';
import { broken, invariant } from '../kernel/assert.ts';
import type { TimerName } from '../kernel/ids.ts';

/** What one event does in one phase. */
export interface ChartTransition {
  /** The next phase. Equal phases are one object. */
  readonly to: StateValue;
  readonly actions: readonly string[];
  readonly disarm: readonly TimerName[];
  /** A timer that starts again is only armed. */
  readonly arm: readonly TimerName[];
}

export interface ChartTable {
  start(): ChartTransition;
  /** Null if the event changes nothing in this phase. */
  move(phase: StateValue, event: string): ChartTransition | null;
}

interface Row {
  readonly snapshot: AnyMachineSnapshot;
  readonly moves: Map<string, ChartTransition | null>;
}

/** @param eventOf the event that XState raises for each timer */
export function createTable(chart: AnyStateMachine, eventOf: ReadonlyMap<TimerName, string>): ChartTable {
  const timerOf = new Map([...eventOf].map(([timer, event]) => [event, timer]));
  // An entry has to hold whatever the variables are. So it is computed without them, and without durations.
  const machine = chart.provide({ delays: Object.fromEntries([...eventOf.keys()].map((name) => [name, 1])) });
  const context = new Proxy(
    {},
    { get: () => broken(`expected only delays of ${chart.id} to read variables`) },
  );
  /** By phase, and by its JSON for a phase that was copied from another thread. */
  const rows = new Map<StateValue, Row>();
  let first: ChartTransition | undefined;

  function rowOf(phase: StateValue): Row {
    return rows.get(phase) ?? rows.get(JSON.stringify(phase)) ?? addRow(phase);
  }

  function addRow(phase: StateValue): Row {
    const row: Row = { snapshot: machine.resolveState({ value: phase, context }), moves: new Map() };
    rows.set(row.snapshot.value, row).set(JSON.stringify(phase), row);
    return row;
  }

  function moveTo(next: AnyMachineSnapshot, actions: readonly ExecutableActionObject[]): ChartTransition {
    return { to: rowOf(next.value).snapshot.value, ...sortActions(chart.id, actions, timerOf) };
  }

  function addMove({ snapshot, moves }: Row, type: string): ChartTransition | null {
    // An actor stops at a top-level final state, but `transition()` would still take the root's transitions.
    if (snapshot.status === 'done') return null;
    const [next, actions] = transition(machine, snapshot, { type });
    invariant(next.context === context, `expected no assignment in chart ${chart.id}`);
    const found = moveTo(next, actions);
    const move = actions.length === 0 && found.to === snapshot.value ? null : found;
    moves.set(type, move);
    return move;
  }

  return {
    start: () => (first ??= moveTo(...initialTransition(machine))),
    move(phase, event) {
      const row = rowOf(phase);
      const known = row.moves.get(event);
      return known === undefined ? addMove(row, event) : known;
    },
  };
}

/** XState starts a timer with a delayed `raise`, and stops it with `cancel`. Other actions are only names. */
function sortActions(
  chart: string,
  executed: readonly ExecutableActionObject[],
  timerOf: ReadonlyMap<string, TimerName>,
): Omit<ChartTransition, 'to'> {
  const actions: string[] = [];
  const armed = new Set<TimerName>();
  const disarmed = new Set<TimerName>();
  for (const { type, params } of executed) {
    if (!type.startsWith('xstate.')) {
      actions.push(type);
      continue;
    }
    const { id, sendId } = (params ?? {}) as { id?: string; sendId?: string }; // of `raise` and of `cancel`
    const timer = timerOf.get(id ?? sendId ?? '');
    invariant(timer !== undefined, `expected no ${type} in chart ${chart}: charts only name actions`);
    if (type === 'xstate.raise') armed.add(timer);
    else if (!armed.delete(timer)) disarmed.add(timer);
  }
  return { actions, arm: [...armed], disarm: [...disarmed].filter((timer) => !armed.has(timer)) };
}
