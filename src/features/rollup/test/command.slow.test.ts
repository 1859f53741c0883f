/** `sim rollup`: two tables, or a scenario file that the product accepts. */
import { expect, it } from 'vitest';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { known } from '../../../assembly/known.ts';
import { parseFile } from '../../../core/scenario/parse.ts';

it('prints what each lie costs, with the batch that was asked for', async () => {
  const { code, out, err } = await sim(['rollup', '--steps', '100', '--json']);
  expect([code, err]).toEqual([0, '']);
  const { stories, costs } = JSON.parse(out);
  expect(stories).toContainEqual(expect.objectContaining({ story: 'false-root', burned: '5000' }));
  const [direct, optimistic, validity] = costs;
  expect(direct.measured).toEqual({ messages: 24, bytes: 354, executions: 4 });
  expect(direct).toMatchObject({ formula: direct.measured, inBlocks: { square: 1.2 } });
  expect(optimistic).toMatchObject({
    measured: { messages: 0.48, bytes: 229.92 },
    formula: { bytes: 228.6 },
  });
  expect(validity).toMatchObject({ measured: { bytes: 44.28 }, formula: { bytes: 36.6 } });
  const table = await sim(['rollup']);
  expect(table.out).toMatch(/^false-root +-10000 +5000 +0 +0 +5000 +\d+$/m);
  expect(table.out).toContain('SIMULATED PROOF');
});

it('writes a scenario file', async () => {
  const { code, out } = await sim(['rollup', 'silence']);
  expect(code).toBe(0);
  const checked = parseFile(out, known);
  expect(checked.ok && checked.value.workload.commands.map(({ kind }) => kind)).toContain('escape');
});

it.each([
  [['rollup', 'theft'], /false-root.*found "theft", at argument 1/],
  [['rollup', '--steps', '2'], /3 to 1000 transactions, found 2, at --steps/],
  [['rollup', 'honest', 'more'], /"more"/],
])('%j is refused', async (args, why) => {
  const { code, err, out } = await sim(args);
  expect([code, out]).toEqual([2, '']);
  expect(err).toMatch(why);
});
