import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type AnyStateMachine,
  assign,
  createActor,
  emit,
  enqueueActions,
  initialTransition,
  raise,
  sendTo,
  setup,
  spawnChild,
  transition,
} from 'xstate';
import {
  type Chart,
  type ChartState,
  chartPath,
  createChart,
} from '../../../src/core/replica/chart-runner.ts';
import { chartNodes } from '../../../src/core/replica/chart-shape.ts';

/** Parallel and nested states, entry and exit actions, eventless moves, and delays of both kinds. */
const lamp = createChart<{ readonly timeout: number }>(
  setup({
    types: { context: {} as { timeout: number } },
    actions: { tell: () => {}, leave: () => {} },
    delays: { glow: ({ context }) => context.timeout, rest: 5, tick: ({ context }) => 2 * context.timeout },
  }).createMachine({
    id: 'lamp',
    type: 'parallel',
    context: { timeout: 1 },
    on: { reset: { target: '.light.off' } },
    states: {
      light: {
        initial: 'off',
        states: {
          off: { on: { pressed: 'on', tapped: 'flash' } },
          flash: { after: { rest: 'off' }, always: 'on' },
          on: {
            entry: 'tell',
            exit: 'leave',
            after: { glow: 'off' },
            on: { pressed: { target: 'on', reenter: true }, released: 'off', tapped: { actions: 'tell' } },
          },
        },
      },
      clock: { initial: 'runs', states: { runs: { after: { tick: { target: 'runs', reenter: true } } } } },
    },
  }),
);

interface Seen {
  readonly phase: unknown;
  readonly variables: unknown;
  readonly actions: readonly string[];
  readonly timers: readonly string[];
}

/** The same events through XState's public function, its delayed raises read as timers. */
function publicRun(machine: AnyStateMachine, variables: object, events: readonly string[]): readonly Seen[] {
  let [snapshot, actions] = initialTransition(machine);
  snapshot = { ...snapshot, context: variables };
  const seen: Seen[] = [];
  for (const type of events) {
    [snapshot, actions] = transition(machine, snapshot, { type } as never);
    seen.push(read(snapshot, actions as readonly { type: string; params: unknown }[]));
  }
  return seen;
}

function read(
  snapshot: { value: unknown; context: unknown },
  actions: readonly { type: string; params: unknown }[],
): Seen {
  const timers = new Map<string, string>();
  const names: string[] = [];
  for (const { type, params } of actions) {
    const { delay, id, sendId } = (params ?? {}) as { delay?: number; id?: string; sendId?: string };
    if (type === 'xstate.cancel' && timers.get(sendId ?? '')?.startsWith('arm')) timers.delete(sendId ?? '');
    else if (type === 'xstate.cancel') timers.set(sendId ?? '', 'disarm');
    else if (type === 'xstate.raise' && delay !== undefined) timers.set(id ?? '', `arm ${delay}`);
    else names.push(type);
  }
  return { phase: snapshot.value, variables: snapshot.context, actions: names, timers: sortTimers(timers) };
}

function sortTimers(timers: ReadonlyMap<string, string>): string[] {
  return [...timers].map(([event, what]) => `${event.split('.')[2]} ${what}`).sort();
}

function runnerRun<V extends object>(
  chart: Chart<V>,
  variables: V,
  events: readonly string[],
): readonly Seen[] {
  let state: ChartState<V> = { phase: chart.start(variables).state.phase, variables };
  return events.map((type) => {
    /** Every state must survive the way into a worker. */
    const step = chart.send(structuredClone(state), { type });
    state = step.state;
    const timers = step.timers.map((timer) =>
      timer.kind === 'arm' ? `${timer.timer} arm ${timer.after}` : `${timer.timer} disarm`,
    );
    return { phase: state.phase, variables: state.variables, actions: step.actions, timers: timers.sort() };
  });
}

function eventNames(machine: AnyStateMachine): string[] {
  return [...new Set(chartNodes(machine).flatMap((node) => [...node.transitions.keys()]))].concat('unknown');
}

async function expectEqual<V extends object>(chart: Chart<V>, variables: V): Promise<void> {
  const events = fc.array(fc.constantFrom(...eventNames(chart.machine)), { maxLength: 40 });
  await fc.assert(
    fc.property(events, (sequence) => {
      expect(runnerRun(chart, variables, sequence)).toEqual(publicRun(chart.machine, variables, sequence));
    }),
    { numRuns: 50 },
  );
}

it('the runner gives what transition() gives, on random sequences of events', async () => {
  await expectEqual(lamp, { timeout: 400_000 });
});

describe('timers', () => {
  it('of the initial states are armed at the start', () => {
    expect(lamp.start({ timeout: 7 }).timers).toEqual([{ kind: 'arm', timer: 'tick', after: 14 }]);
    expect(lamp.start({ timeout: 9 }).timers).toEqual([{ kind: 'arm', timer: 'tick', after: 18 }]);
  });
  it('last what the variables say at that moment, also when the move is in the table', () => {
    const { phase } = lamp.start({ timeout: 1 }).state;
    for (const timeout of [7, 9])
      expect(lamp.send({ phase, variables: { timeout } }, { type: 'pressed' }).timers).toEqual([
        { kind: 'arm', timer: 'glow', after: timeout },
      ]);
  });
  it('are only armed again when the same state is entered again', () => {
    const on = lamp.send(lamp.start({ timeout: 7 }).state, { type: 'pressed' }).state;
    expect(lamp.send(on, { type: 'pressed' }).timers).toEqual([{ kind: 'arm', timer: 'glow', after: 7 }]);
    expect(lamp.send(on, { type: 'released' }).timers).toEqual([{ kind: 'disarm', timer: 'glow' }]);
  });
  it('move nothing when stale', () => {
    const idle = lamp.start({ timeout: 7 }).state;
    const step = lamp.fire(idle, 'glow');
    expect(step).toEqual({ state: idle, actions: [], timers: [], moved: false });
    expect(step.state).toBe(idle);
  });
  it('of no state of the chart are our own mistake', () => {
    expect(() => lamp.fire(lamp.start({ timeout: 7 }).state, 'other')).toThrow('found other');
  });
  it.each([0, -1, 1.5, Number.NaN])('lasting %d µs are our own mistake', (timeout) => {
    const idle = { ...lamp.start({ timeout: 1 }).state, variables: { timeout } };
    expect(() => lamp.send(idle, { type: 'pressed' })).toThrow('microseconds');
  });
});

describe('what charts may not do', () => {
  const types = { events: {} as { type: 'go' } };
  const other = setup({}).createMachine({});
  it.each([
    [
      'spawn',
      setup({ types, actors: { other } }).createMachine({ on: { go: { actions: spawnChild('other') } } }),
    ],
    [
      'send',
      setup({ types }).createMachine({ on: { go: { actions: sendTo(({ self }) => self, { type: 'go' }) } } }),
    ],
    ['emit', setup({ types }).createMachine({ on: { go: { actions: emit({ type: 'went' }) } } })],
    ['raise', setup({ types }).createMachine({ on: { go: { actions: raise({ type: 'gone' } as never) } } })],
    ['assign', setup({ types }).createMachine({ on: { go: { actions: assign({ count: 1 }) } } })],
    [
      'an action that reads variables',
      setup({ types }).createMachine({
        on: { go: { actions: enqueueActions(({ context }) => context.count) } },
      }),
    ],
  ])('%s throws when it happens', (_, machine) => {
    const chart = createChart(machine);
    expect(() => chart.send(chart.start({}).state, { type: 'go' })).toThrow('invariant broken');
  });
  it.each([
    ['an invocation', setup({ actors: { other } }).createMachine({ invoke: { src: 'other' } })],
    ['a guard', setup({ types }).createMachine({ on: { go: { guard: () => true } } })],
    ['a history state', setup({}).createMachine({ initial: 'a', states: { a: { type: 'history' }, b: {} } })],
    [
      'a delay in figures',
      setup({}).createMachine({ initial: 'a', states: { a: { after: { 10: 'b' } }, b: {} } }),
    ],
    [
      'a delay without a length',
      setup({}).createMachine({ initial: 'a', states: { a: { after: { some: 'b' } }, b: {} } } as never),
    ],
    [
      'one delay in two states',
      setup({ delays: { d: 1 } }).createMachine({
        initial: 'a',
        states: { a: { after: { d: 'b' } }, b: { after: { d: 'a' } } },
      }),
    ],
  ])('%s is refused when the chart is made', (_, machine) => {
    expect(() => createChart(machine as AnyStateMachine)).toThrow('invariant broken');
  });
});

it('a phase reads as a path', () => {
  expect(chartPath('idle')).toBe('idle');
  expect(chartPath(lamp.start({ timeout: 1 }).state.phase)).toBe('light.off + clock.runs');
});

it.each([
  ['a final state', { initial: 'on', states: { on: { on: { ended: 'over' } }, over: { type: 'final' } } }],
  [
    'final states in all regions',
    {
      type: 'parallel',
      states: {
        left: { initial: 'on', states: { on: { on: { ended: 'over' } }, over: { type: 'final' } } },
        right: { initial: 'over', states: { over: { type: 'final' } } },
      },
    },
  ],
])('a chart that has reached %s ignores signals, as an actor does', (_, config) => {
  const target = 'initial' in config ? '.on' : '.left.on';
  const machine = setup({}).createMachine({ id: 'once', on: { reset: target }, ...config });
  const actor = createActor(machine).start();
  actor.send({ type: 'ended' });
  const chart = createChart(machine);
  const { state } = chart.send(chart.start({}).state, { type: 'ended' });
  expect(actor.getSnapshot()).toMatchObject({ status: 'done', value: state.phase });
  expect(chart.send(state, { type: 'reset' })).toEqual({ state, actions: [], timers: [], moved: false });
});
