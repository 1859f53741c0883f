/** A command that may take long says on a terminal how far it has got. */
import { expect, it } from 'vitest';
import { ROOT } from '../../scripts/run.mjs';
import { known } from '../../src/assembly/known.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { allCommands } from '../../src/cli/commands.ts';
import { dispatch } from '../../src/cli/dispatch.ts';
import { createNodeCli } from '../../src/cli/main-thread.ts';
import { accept } from '../../src/core/scenario/problem.ts';
import { leastScenario } from '../support/known.ts';

const FILES = {
  'situation.txt': 'protocol: pbft\nR0: prepared A\nR1: prepared A\nR2: pre-prepared A\nR3:',
  'long.json': JSON.stringify({ ...leastScenario, workload: { count: 80 } }),
};
const CALLS = [
  'run long.json',
  'ask situation.txt',
  'play pay-twice --search 2',
  'quiz pbft --count 2',
  'compare --protocols pbft --replicas 4,5',
  'compare --steady --protocols pbft --replicas 4 --clients 1,2',
  'rollup --steps 3',
];

// A feature may have been removed.
const names = (await allCommands()).map(({ name }) => name);

it.each(CALLS.filter((line) => names.includes(line.split(' ')[0])))('%s shows its progress', async (line) => {
  const shown = new Set<string>();
  const real = createNodeCli(known, runScenario, null);
  const cli = {
    ...real,
    root: ROOT,
    out() {},
    err() {},
    readText: (path, maxBytes) => (path in FILES ? accept(FILES[path]) : real.readText(path, maxBytes)),
    writeText: () => accept(null),
    showStatus: (describe: () => string) => void shown.add(describe()),
  };
  expect(await dispatch(cli, line.split(' '))).toBe(0);
  expect(shown.size).toBeGreaterThan(1);
});
