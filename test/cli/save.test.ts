/** `run --save` writes a file that repeats the run, wherever its parts came from. */
import { expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { inProject } from '../../src/cli/cli.ts';
import { dispatch } from '../../src/cli/dispatch.ts';
import { encodeLink } from '../../src/core/scenario/links/encoding.ts';
import { accept, refuse } from '../../src/core/scenario/problem.ts';

const session = { scenario: 'first-light', seed: 5, commands: [{ atMs: 1, do: 'crash', replica: 0 }] };
const rows = (count: number) => `kind,account,to,asset,amount\n${'transfer,1,2,USD,5\n'.repeat(count)}`;

/** @param input the text of the only file that the command can read */
async function run(line: string, input: string) {
  const result = { saved: '', traceHash: '' };
  const cli = {
    ...inProject,
    known,
    runScenario,
    now: () => 0,
    readText: () => accept(input),
    writeText(path: string, text: string) {
      if (path === '/') return refuse('found a folder');
      result.saved = text;
      return accept(null);
    },
    out(text: string) {
      result.traceHash = JSON.parse(text).traceHash;
    },
    err() {},
  };
  const code = await dispatch(cli, ['run', '--json', ...line.split(' ')]);
  return { code, ...result };
}

it.each([
  ['flags', 'first-light --seed 9 --until-ms 300 --commands rows.csv'],
  ['a link', `#${encodeLink({ version: 1, session })}`],
])('repeats a run from %s', async (_, line) => {
  const { code, saved, traceHash } = await run(`${line} --save run.json`, rows(2));
  expect(traceHash).toHaveLength(64);
  expect(await run('run.json', saved)).toMatchObject({ code, traceHash });
});

it.each(['--save /', '--commands rows.csv --save run.json'])('refuses %s before it runs', async (flags) => {
  expect(await run(`first-light ${flags}`, rows(8000))).toEqual({ code: 2, saved: '', traceHash: '' });
});
