/** Every protocol's statecharts on the page: their labels, the arrows taken, and their definitions. */
import { describe, expect, it } from 'vitest';
import { createMachine, transition } from 'xstate';
import { packs } from '../../../src/assembly/protocols.ts';
import { describeChart, machineOf } from '../../../src/core/replica/describe-chart.ts';
import { collectCalls, createSession, firstServices } from '../../../src/engine/first-calls.ts';
import { sessionServices } from '../../../src/engine/session-calls.ts';
import { initialLeaf, isSameMove, isWithin, listRegions } from '../../../src/session/frames/charts.ts';
import { listTransitions } from '../../../src/session/inspection/transitions.ts';
import { chartsOfRun, fillLabel } from '../../../src/session/run/run-charts.ts';
import { good } from '../../support/pages.ts';
import { everyNth } from '../../support/suite.ts';

async function open(id: string, target: number) {
  const session = createSession(null);
  const engine = collectCalls(session, [...firstServices, ...sessionServices]);
  good(await engine.open({ kind: 'catalogue', id }, 'inline'));
  const { frame, info } = good(await engine.move(0, { kind: 'event', target }));
  return { engine, info, run: session.run, end: frame.cursor };
}

/** Runs the copied module, with nothing in its scope but XState's `createMachine`. */
function load(code: string) {
  const body = code
    .replace("import { createMachine } from 'xstate';", '')
    .replace('export const machine =', 'return');
  return new Function('createMachine', body)(createMachine);
}

/** Every phase that a machine can reach, with the phase and the actions that each event leads to. */
function listOutcomes(machine) {
  const withDelays = machine.provide({
    delays: Object.fromEntries(Object.keys(machine.implementations.delays).map((name) => [name, 1])),
  });
  const phases = new Set([JSON.stringify(withDelays.resolveState({ value: {}, context: {} }).value)]);
  const outcomes = [];
  for (const phase of phases)
    for (const type of withDelays.events) {
      const snapshot = withDelays.resolveState({ value: JSON.parse(phase), context: {} });
      const [next, actions] = transition(withDelays, snapshot, { type });
      phases.add(JSON.stringify(next.value));
      outcomes.push([phase, type, next.value, actions.map((action) => action.type)]);
    }
  return outcomes;
}

describe.each(everyNth(packs, 3))('the charts of $definition.id', ({ definition, scenarios }) => {
  it('have a label on every state and arrow, and every blank is filled', async () => {
    const { info } = await open(scenarios[0].id, 20);
    expect(info.protocol.charts.length).toBeGreaterThan(0);
    for (const { states, moves } of info.protocol.charts) {
      expect([...states, ...moves].filter(({ label }) => label === undefined)).toEqual([]);
      for (const { label } of [...states, ...moves])
        expect(label).not.toMatch(/[{}]|undefined|NaN|[a-z][A-Z]/);
    }
  });

  it('can be copied, and plain XState then takes the same transitions', async () => {
    const { engine, run, end } = await open(scenarios[0].id, 20);
    const { sources } = good(await engine.chartSources(end, 1));
    expect(sources.map(({ of }) => of)).toEqual(definition.charts.map(({ of }) => of));
    for (const [index, { of, code }] of sources.entries()) {
      const machine = load(code);
      expect(describeChart({ machine }, of)).toEqual(chartsOfRun(run)[index]);
      expect(listOutcomes(machine)).toEqual(listOutcomes(machineOf(definition.charts[index])));
      for (const ms of Object.values(machine.implementations.delays)) expect(ms).toBeGreaterThan(0.01);
    }
  });

  it('mark arrows that lead from the state before a step to the state after it', async () => {
    const hasLiar = ({ commands = [] }) => commands.some((command) => 'as' in command);
    let marked = 0;
    for (const { id } of [...scenarios.slice(0, 2), ...scenarios.filter(hasLiar).slice(0, 3)]) {
      const { run, end } = await open(id, 250);
      const regions = listRegions(chartsOfRun(run));
      for (let replica = 0; replica < Math.min(3, run.assembly.plan.replicas); replica++)
        for (const { cursor, region: name, slot, from, to, moves } of listTransitions(run, end, replica)) {
          const { input } = run.recording.event(cursor - 1);
          if (input === undefined || input.kind === 'recover') continue;
          const region = regions.find((found) => found.name === name);
          const where = `${id}, event ${cursor}, ${name}: ${from} to ${to}`;
          for (const move of moves) expect(region.moves.some((drawn) => isSameMove(drawn, move))).toBe(true);
          // A slot can come to show another block, or be shown further than its chart is.
          if (slot !== null && moves.length === 0) continue;
          let state = slot === null ? from : initialLeaf(region, moves[0].from);
          for (const move of moves) {
            expect(isWithin(state, move.from), where).toBe(true);
            state = initialLeaf(region, move.to);
          }
          expect(state, where).toBe(to);
          marked += moves.length;
        }
    }
    expect(marked).toBeGreaterThan(0);
  });
});

it('names the number that the replicas use, also where a rule is removed', async () => {
  const { run } = await open('first-light', 1);
  const labelWith = (bugs) => {
    const assembly = { ...run.assembly, plan: { ...run.assembly.plan, bugs } };
    const [slot] = chartsOfRun(Object.create(run, { assembly: { value: assembly } }));
    return slot.moves.find(({ on }) => on === 'committed').label;
  };
  expect(labelWith([])).toMatch(/^3 /);
  expect(labelWith(['short-commit-quorum'])).toMatch(/^2 /);
});

it.each([
  ['{n:matching VOTE}', { n: 3 }, '3 matching VOTEs'],
  ['{n:VOTE}', { n: 1 }, '1 VOTE'],
  ['{quorum:VOTE}', { quorum: 'a quorum of' }, 'a quorum of VOTEs'],
  ['{constructor:VOTE}', {}, '{constructor:VOTE}'],
])('fills the label %s', (label, numbers, filled) => {
  expect(fillLabel(label, numbers)).toBe(filled);
});
