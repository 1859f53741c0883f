/** Rows that turn out to be empty get a notice, and the exit code stays as it is. */
import { expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { load } from '../../src/cli/load.ts';
import { simulate } from '../../src/cli/simulate.ts';
import { accept } from '../../src/core/scenario/problem.ts';
import { sim } from '../support/cli/fake-cli.ts';
import { leastScenario } from '../support/known.ts';

const scenario = JSON.stringify(leastScenario);

it.each([
  ['kind,account,to,asset,amount\n', 0],
  ['\ufeffMarch\r\nkind;account;to;asset;amount\r\n;;;;\r\n\r\n', 0],
  ['[\n]', 0],
  ['', 2],
  [' \n,,,\n', 2],
  ['Date,Text,Sum\n', 2],
])('the command line says that %j has no rows, and exits with %d', async (text, exitCode) => {
  const { code, err } = await sim(['run', 'x.json', '--commands', 'day.csv'], {
    'x.json': scenario,
    'day.csv': text,
  });
  expect(code).toBe(exitCode);
  expect(err).toMatch(/^day\.csv: .*no rows/);
});

it('a table replaces the report, but not its warnings', async () => {
  const warnings = [{ event: 0, atMs: 0, text: 'A warning.' }];
  const { out, err } = await sim(['run', 'x.json', '--csv'], { 'x.json': scenario }, () => ({ warnings }));
  expect([out.includes('A warning.'), err.includes('A warning.')]).toEqual([false, true]);
});

it.each([
  [{ source: 'file:day.csv' }, 'day.csv'],
  [{ commands: [] }, '/workload/commands'],
])('the report of a file with the workload %j names %s', async (workload, named) => {
  const written = JSON.stringify({ ...leastScenario, workload });
  const readText = (path: string) => accept(path === 'x.json' ? written : '[]');
  const { scenario, rows, rowsNotice } = (await load({ known, readText, err() {} }, 'x.json', null)).value;
  const { warnings } = await runScenario(scenario, rows, { rowsNotice });
  expect(warnings).toMatchObject([{ text: expect.stringContaining(named) }]);
});

it.each([
  [{ workload: { source: 'inline', commands: [] } }, 1],
  [{ workload: { commands: [], count: 1 } }, 1],
  [{ workload: { count: 0 } }, 0],
  [{ workload: { source: 'inline' }, commands: [{ atMs: 0, do: 'read', account: 0 }] }, 0],
])('simulate() with %j gives %d warnings', async (changes, count) => {
  const { warnings = [] } = await simulate({ ...leastScenario, ...changes });
  expect(warnings).toHaveLength(count);
});
