/** Some mistakes of a teacher show only when a protocol file is loaded. They still give no 0. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { fromRoot } from '../../../../../scripts/run.mjs';
import { startCommand } from '../../../../../test/support/cli/command.ts';
import { withOpenDemands } from '../../../../../test/support/cli/demands.ts';
import { everyNth, oneOfEach } from '../../../../../test/support/suite.ts';
import { readStage } from '../../../../../test/support/workshop.ts';

const cwd = mkdtempSync(join(tmpdir(), 'grade-blame-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const { start, solution, text } = readStage(1);
const files = {
  'small.ts': solution.replace('protocol({', "protocol({ tolerates: 'crashes',"),
  'start.ts': start,
  'exits.ts': `${start}\nprocess.exit(1);`,
  'log.ts': readFileSync(fromRoot('test/support/cli/no-agreement.ts'), 'utf8'),
  'bad.stage.txt': text.replace(solution, start),
};
for (const [name, content] of Object.entries(files)) writeFileSync(join(cwd, name), content);

const run = (line: string) =>
  startCommand(`grade ${withOpenDemands(line)} --cores 1 --gradescope`, { cwd }).ended;

const mistakes = [
  ['small.ts --must agreement,progress', '--must'],
  ['small.ts --must certificates --solves decision', '--must'],
  ['small.ts --must agreement --assumes reliable-links', '--assumes'],
  ['start.ts --must agreement --tolerates liars:2f+1', '--tolerates'],
  ['start.ts --must agreement --replicas 3', '--replicas'],
  ['small.ts --must agreement --tolerates crashes --replicas 4 --liars 1', '--liars'],
  ['small.ts --must agreement --replicas 4 --liars 2', '--liars'],
  ['start.ts --stage bad.stage.txt', '--stage'],
];

it.each(everyNth(mistakes, 3))(
  'grades nobody for %s',
  async (line, flag) => {
    const { code, out, err } = await run(line);
    expect([code, out]).toEqual([2, '']);
    expect(err).toMatch(new RegExp(`^expected .*, at ${flag}`, 'm'));
  },
  120_000,
);

it('warns about a file that the flags do not fit, and grades the others', async () => {
  const line = 'grade small.ts log.ts --must agreement,progress --budget 5 --runs 0 --cores 1 --json';
  const { code, out, err } = await startCommand(withOpenDemands(line), { cwd }).ended;
  const ungraded = JSON.parse(out).filter(({ status }) => status === 'not judged');
  expect([code, ungraded]).toMatchObject([1, [{ file: 'small.ts', isMismatch: true }]]);
  expect(err).toMatch(/^Warning: .*, at --must/m);
}, 120_000);

const scores = [
  ['small.ts --must agreement --solves decision --budget 5 --runs 0', 1],
  ['small.ts --must agreement --tolerates crashes:3f+1 --replicas 3 --budget 5 --runs 0', 1],
  ['exits.ts --must agreement', 0],
  ['small.ts --must agreement --tolerates liars', 0],
  ['small.ts --must progress --solves log --assumes none', 0],
  ['log.ts --must certificates --solves log', 0],
];

it.each(oneOfEach(scores, ([, score]) => score))(
  'grades %s with the score %i',
  async (line, score) => {
    const { code, out } = await run(line);
    expect([code, JSON.parse(out).score]).toEqual([0, score]);
  },
  120_000,
);
