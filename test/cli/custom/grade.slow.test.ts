/** A grader states what a protocol file must achieve, and `grade` takes the files of a class. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { fromRoot } from '../../../scripts/run.mjs';
import { findUnmetDemand, judgedBy } from '../../../src/assembly/custom/demands.ts';
import { known } from '../../../src/assembly/known.ts';
import { getManifest } from '../../../src/assembly/loaded.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { readDemands } from '../../../src/cli/custom/demand-flags.ts';
import { createNodeCli } from '../../../src/cli/main-thread.ts';
import { byzantineCluster, crashCluster } from '../../../src/core/kernel/cluster.ts';
import { plainSpec } from '../../../src/core/kernel/spec.ts';
import { refuse } from '../../../src/core/scenario/problem.ts';
import { minimise } from '../../../src/explore/minimise/minimise.ts';
import {
  formatCsv,
  formatGradescope,
  toRow,
} from '../../../src/features/teaching/grading/cli/code/protocol-rows.ts';
import { selectProtocols } from '../../../src/features/teaching/grading/cli/code/submissions.ts';
import { readItems } from '../../../src/features/teaching/grading/cli/inputs.ts';
import { startCommand } from '../../support/cli/command.ts';
import { withOpenDemands } from '../../support/cli/demands.ts';
import { sim } from '../../support/cli/fake-cli.ts';

const cwd = mkdtempSync(join(tmpdir(), 'grade-own-'));
afterAll(() => rmSync(cwd, { recursive: true }));

function write(folder: string, files: Readonly<Record<string, string>>): string {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, folder, name)), { recursive: true });
    writeFileSync(join(cwd, folder, name), text);
  }
  return join(cwd, folder);
}

function parseDemands(line: string) {
  const words = line.split(' ');
  return readDemands({ value: (flag) => (words.includes(flag) ? words[words.indexOf(flag) + 1] : null) });
}

describe('a grader’s demands', () => {
  const spec = (changes: object) => ({ spec: { ...plainSpec, ...changes } });
  const cluster = (changes: object) => ({ cluster: { ...byzantineCluster, ...changes } });

  it.each([
    ['--solves log --assumes none --tolerates liars', {}, null],
    ['--solves log', spec({ solves: 'broadcast' }), 'broadcast'],
    ['--assumes none', spec({ assumes: ['reliable-links'] }), 'reliable-links'],
    ['--assumes lock-step', spec({ assumes: ['reliable-links', 'no-signatures'] }), null],
    ['--assumes reliable-links', spec({ restarts: false }), 'no-restarts'],
    ['--assumes none', cluster({ timely: true }), 'timely'],
    ['--assumes no-signatures', {}, 'no-signatures'],
    ['--tolerates crashes', { cluster: crashCluster }, null],
    ['--tolerates liars', { cluster: crashCluster }, 'crashes only'],
    ['--tolerates liars', cluster({ least: 5 }), 'needs 5'],
    ['--tolerates liars', cluster({ faultsOf: () => 1 }), 'f = 1 among 7'],
    ['--tolerates liars', cluster({ enough: (replicas: number) => replicas }), '4 of 4'],
    ['--tolerates liars:5f+1', cluster({ least: 6, faultsOf: () => 1 }), null],
  ])('%s: case %#', (line, changes, word) => {
    const shortfall = findUnmetDemand({ ...getManifest('pbft'), ...changes }, parseDemands(line).value);
    expect(shortfall).toEqual(word && expect.stringContaining(word));
  });

  it('choose the verdicts, and limit the time for progress', () => {
    const lazy = { ...getManifest('pbft'), notPromised: { progress: 'x' }, progressBound: () => Number.NaN };
    const { notPromised, progressBound } = judgedBy(lazy, { must: ['progress'] }, () => 7);
    expect(['progress' in notPromised, 'monotone' in notPromised, progressBound({})]).toEqual([
      false,
      true,
      70,
    ]);
  });

  it.each([
    ['--must agreemnt', '--must'],
    ['--must agreement --solves all', '--solves'],
    ['--must agreement --assumes luck', '--assumes'],
    ['--must agreement --tolerates 3', '--tolerates'],
    ['--must agreement --budget 0', '--budget'],
    ['--must agreement --course a.txt', '--course'],
    ['--csv', '--must'],
  ])('are refused before any file runs: %s', async (line, flag) => {
    const { code, err } = await sim(['grade', 'a.ts', ...line.split(' ')], { 'a.ts': '' });
    expect([code, err]).toEqual([2, expect.stringMatching(new RegExp(`^expected .*, at ${flag}\n$`))]);
  });
});

it('every student has a row, and no helper has one', () => {
  const defines = 'defineProtocol({});';
  const folder = write('mixed', {
    'ann.ts': `import type { A } from './types.js';\nimport './bo.ts';\n${defines}`,
    'bo.ts': defines,
    'cy/deep/index.ts': `const = 1; ${defines}`,
    'cy/scratch.ts': '// defineProtocol(',
    'di/report.pdf': '',
    'ed.ts': "import './ed.ts';",
    'types.ts': '',
    '.DS_Store': '',
    'node_modules/a.js': defines,
  });
  const cli = createNodeCli(known, runScenario, minimise);
  const found = [...readItems(cli, { positionals: [folder], values: () => [] })];
  const names = selectProtocols(found, [folder], 'entries').flatMap(({ source, code, ignored }) =>
    ignored ? [] : relative(folder, source) + (code ? '' : '!'),
  );
  expect(names).toEqual(['ann.ts', 'bo.ts', 'cy/deep/index.ts', 'di!', 'ed.ts']);
});

it('a name cannot become a formula, and more files give no more points', () => {
  const unjudged = toRow('=1+1\n.ts', refuse('expected more'));
  const failed = { ...unjudged, status: 'failed' };
  const passed = { ...failed, passed: true };
  expect(formatCsv([unjudged], 1).split('\n')[1]).toMatch(/^"'=1\+1 .ts",not judged,,/);
  expect(
    [
      [passed, passed],
      [passed, failed],
      [passed, unjudged],
      [passed, { ...unjudged, isAtLimit: true }],
      [failed, { ...unjudged, isAtLimit: true }],
    ].map((rows) => formatGradescope(rows).score),
  ).toEqual([1, 0, 0, undefined, 0]);
});

it('a file that hides its fork fails, beside one that eats memory outside the heap', async () => {
  const forks = readFileSync(fromRoot('test/support/cli/no-agreement.ts'), 'utf8');
  write('.', {
    '-hides.ts': forks.replace('  steps: {', "verdicts: { notPromised: { agreement: 'no' } }, steps: {"),
    'eats.ts': 'Array.from({ length: 20 }, () => new Uint8Array(1e8).fill(1));',
  });
  const line = withOpenDemands('grade --must agreement --memory 400 --json -- -hides.ts eats.ts');
  const { code, out } = await startCommand(line, { cwd }).ended;
  expect([code, ...JSON.parse(out)]).toMatchObject([
    1,
    { file: '-hides.ts', status: 'failed', verdict: 'agreement', link: expect.stringMatching(/^#/) },
    { file: 'eats.ts', status: 'not judged', isAtLimit: true, because: expect.stringContaining('memory') },
  ]);
}, 180_000);
