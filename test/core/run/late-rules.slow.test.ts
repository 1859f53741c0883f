/** A rule after the end of a run changes the verdicts only if it catches a message. */
import { expect, it } from 'vitest';
import { runWritten } from '../../support/runs/written.ts';

/** The client gets its answer after 70 s, which is 10 s after the default end. */
const delays = ['REQUEST', 'REPLY'].map((type) => ({ atMs: 0, do: 'delay-all', type, byMs: 35_000 }));
const idle = (atMs, verb = 'drop-all') => ({ atMs, do: verb, view: 987 });
const run = async (...commands) => (await runWritten({ commands: [...delays, ...commands] })).report;

it.each([[[idle(75_000)]], [[idle(0), idle(75_000, 'lift')]]])('%j changes no reason', async (rules) => {
  const [before, after] = [await run(), await run(...rules)];
  expect([after.verdicts, after.guarantees]).toEqual([before.verdicts, before.guarantees]);
  expect(after.warnings.map(({ atMs }) => atMs)).toEqual([rules[0].atMs, before.simulatedMs]);
});

const late = (atMs, verb) => ({ atMs, do: verb, from: [1] });
it.each([
  [[idle(65_000), { atMs: 66_000, do: 'lift', type: 'REPLY' }]],
  [[late(61_000, 'drop-all'), late(75_000, 'lift')]],
])('%j has an effect, so the whole run is judged', async (rules) => {
  const { verdicts } = await run(...rules);
  expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});
