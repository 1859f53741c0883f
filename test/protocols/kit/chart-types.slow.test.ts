/** A chart takes its names from its machine, so the type checker refuses all others. */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { fromRoot } from '../../../scripts/run.mjs';
import { runActions } from '../../../src/protocols/kit/index.ts';
import { withChart } from '../../support/cli/custom-protocols.ts';
import { singleShot } from '../../support/slips/files.ts';
import { typeErrors } from '../../support/type-errors.ts';

const start = `import * as q from 'quorumscope/protocol';
type Times = { readonly election: number };
export const machine = q.setup({
  types: { context: {} as Times, events: {} as { type: 'elected' } },
  actions: { campaign() {}, heartbeat() {} },
}).createMachine({ context: { election: 1 }, initial: 'follower', states: { follower: {}, leader: {} } });
export const chart = q.createChart(machine);
export type Turn = q.Turn<{ readonly mode: q.ChartStateOf<typeof chart> }>;
export declare const turn: Turn;
export const driver = q.driverOf(chart, (_turn: Turn) => ({ election: 1 }));
export const actions = driver.fire(turn, 'election');
`;

/** Each line with the codes of its errors. */
const lines: readonly (readonly [string, readonly number[]])[] = [
  ['q.runActions(turn, actions, { campaign() {}, heartbeat() {} });', []],
  ['q.runActions(turn, actions, { campain() {}, heartbeat() {} });', [2561]],
  ['q.runActions(turn, actions, { heartbeat() {} });', [2345]],
  ["actions.includes('campaign');", []],
  ["actions.includes('campain');", [2345]],
  ["driver.signal(turn, 'elected');", []],
  ["driver.signal(turn, 'elekted');", [2345]],
  ["turn.state.mode.phase === 'leader';", []],
  ["turn.state.mode.phase === 'laeder';", [2367]],
  ['chart.start({});', [2345]],
  // Protocols that were written for the released kit have these forms.
  ["q.driverOf(q.createChart<object>(machine), (_: Turn) => ({})).signal(turn, String(1)).includes('');", []],
  ['export const old: q.Chart<Times> = q.createChart(machine);', []],
  ['export const old: q.Chart<object> = q.createChart(machine);', []],
  ['export const old: q.Chart<Times> = q.createChart(q.setup({}).createMachine({}));', []],
  ["q.driverOf<Turn, Times, 'elected'>(chart, () => ({ election: 1 })).fire(turn, '').includes('');", []],
  ["q.driverOf<Turn, Times, 'a'>(q.createChart<Times>(machine), () => ({ election: 1 }));", []],
  ['export const old: q.ChartState<Times> = chart.start({ election: 1 }).state;', []],
  ['export const old: q.Chart<{ view: number; routine: number }> = q.pacemakerChart();', []],
];

const programs = {
  ...withChart(),
  'plain-functions.ts': singleShot,
  'any-recheck.ts': singleShot
    .replace('q.Turn<State>', 'q.Turn<State, unknown>')
    .replace('begin(turn, []),', "q.recheck(turn, 'all'),"),
  'released.ts': readFileSync(fromRoot('test/protocols/kit/released-protocol.txt'), 'utf8'),
};
let errors: Record<string, number[]>;

beforeAll(() => {
  const files = Object.fromEntries(lines.map(([line], index) => [`line-${index}.ts`, start + line]));
  errors = typeErrors({ ...files, ...programs });
}, 120_000);

it.each(lines.map(([line, codes], index) => [line, codes, index]))('checks %s', (_line, codes, index) => {
  expect(errors[`line-${index}.ts`]).toEqual(codes);
});

it.each(Object.keys(programs))('accepts %s', (name) => {
  expect(errors[name]).toEqual([]);
});

it('performs actions in order, and stops at one that has no handler', () => {
  const handlers = { a: (log: string[]) => log.push('a'), b: (log: string[]) => log.push('b') };
  const log: string[] = [];
  expect(() => runActions(log, ['b', 'a', 'toString', 'b'], handlers)).toThrow('"toString", found a, b');
  expect(log).toEqual(['b', 'a']);
});
