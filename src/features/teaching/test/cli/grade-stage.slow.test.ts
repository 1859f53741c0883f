/** `grade --stage` gives the verdicts of the workshop's judge, and a link that plays each attack. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { startCommand } from '../../../../../test/support/cli/command.ts';
import { unload } from '../../../../../test/support/cli/custom-protocols.ts';
import { zipOf } from '../../../../../test/support/files.ts';
import { documentedStage, judge, readStage } from '../../../../../test/support/workshop.ts';
import { decodeStageLink } from '../../../workshop/model/stage-link.ts';
import { PUBLISHED } from '../../grading/model/remarks.ts';

const cwd = mkdtempSync(join(tmpdir(), 'grade-stage-'));
afterAll(() => rmSync(cwd, { recursive: true }));
afterAll(unload);

const run = (line: string) => startCommand(line, { cwd }).ended;
const write = (name: string, text: string) => writeFileSync(join(cwd, name), text);
const open = ({ link }) => decodeStageLink(link.replace('#/workshop?file=', '')).value;

it('grades a class at a built-in stage, and at a teacher’s', async () => {
  const { start, text } = readStage(1);
  expect((await run('new ann --small')).code).toBe(0);
  write('bo.ts', start);
  write('cy.ts', start.replace('me.input', 'me.inptu'));
  const { code, out } = await run('grade . --stage 1 --json --cores 1');
  const rows = JSON.parse(out);
  expect([code, ...rows]).toMatchObject([
    1,
    { file: 'ann.ts', status: 'passed', link: null },
    { file: 'bo.ts', status: 'failed', verdict: 'agreement', because: (await judge(text, start)).summary },
    { file: 'cy.ts', status: 'not judged', because: expect.stringMatching(/8.*inptu/) },
  ]);
  expect(open(rows[1])).toEqual({ stage: '1', code: start });
  write('own.stage.txt', documentedStage);
  const [row] = JSON.parse((await run('grade ann.ts --stage own.stage.txt --json')).out);
  expect(open(row)).toEqual({ stage: documentedStage, code: readFileSync(join(cwd, 'ann.ts'), 'utf8') });
  expect(JSON.parse((await run('try ann.ts --json --goal fork --cores 1')).out).attack.verdict).toBe(
    'agreement',
  );
}, 300_000);

it('remarks on a published solution, also with other comments and names', async () => {
  const { solution } = readStage(1);
  mkdirSync(join(cwd, 'copy'));
  write('copy/ed.ts', `// My own work\n${solution.replace(/\bme\b/g, 'self')}`);
  const [row] = JSON.parse((await run('grade copy --stage 1 --json --cores 1')).out);
  expect(row).toMatchObject({ passed: true, remarks: [PUBLISHED] });
  const { tests } = JSON.parse((await run('grade copy --stage 1 --gradescope --cores 1')).out);
  expect(tests[0].output).toContain(PUBLISHED);
}, 300_000);

it('grades a file that Notepad saved, and does not take the stage’s file for a student’s', async () => {
  mkdirSync(join(cwd, 'class'));
  write('class/own.stage.txt', documentedStage);
  const grade = () => run('grade class --stage ./class/own.stage.txt');
  expect((await grade()).code).toBe(1);
  write('class/di.ts.txt', `\ufeff${readStage(1).start}const n: number = 4;`.replaceAll('\n', '\r\n'));
  const { out } = await grade();
  expect(out).toMatch(/di\.ts\.txt +failed.*Attack it.*#\/workshop/s);
  expect(out).not.toContain('own.stage.txt');
}, 300_000);

it('takes a zip to the gradebook, where a copy and code that was not judged get no grade', async () => {
  const { start, solution, text } = readStage(1);
  const copied = `${solution}// Obeying seemed plausible after drawing several diagrams.`;
  const loop = `while (true) {}\n${solution}`;
  const codes = { ann: solution, bo: start, cy: loop, di: 'const = 1;', ed: copied, fay: copied };
  const path = (name) => `Lab_${name}_attempt_2026-10-0${name === 'ann' ? 2 : 1}-10-00-00_stage-1.ts`;
  write(
    'all.zip',
    zipOf(Object.fromEntries(Object.entries(codes).map(([name, code]) => [path(name), code]))),
  );
  write('quick.stage.txt', text.replace(/budget: \d+/, 'budget: 0'));
  write(
    'in.csv',
    ['Name,Username,Lab', ...[...Object.keys(codes), 'gus'].map((id) => `${id.toUpperCase()},${id},`)].join(
      '\n',
    ),
  );
  write('decided.csv', `file,student\n${path('ed')},ed`);
  const flags = '--column Lab --points 20 --due 2026-10-01 --decisions decided.csv --json';
  const { code, out, err } = await run(
    `grade all.zip --stage quick.stage.txt --gradebook in.csv --out out.csv ${flags}`,
  );
  const cells = readFileSync(join(cwd, 'out.csv'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split(',')[2]);
  expect(cells).toEqual(['Lab', '20', '0', '', '', '20', '', '']);
  expect([code, err]).toEqual([1, expect.stringContaining('6 files')]);
  expect(JSON.parse(out)).toMatchObject([
    { late: true, remarks: [PUBLISHED, 'late'] },
    { late: false, remarks: [], verdict: 'agreement' },
    { status: 'not judged', outcome: 'needs a look' },
    { status: 'not judged', outcome: 'needs a look' },
    { equal: 1, outcome: 'graded' },
    { equal: 1, outcome: 'needs a look', remarks: [PUBLISHED, expect.stringContaining('ED')] },
    { status: 'missing' },
  ]);
}, 300_000);

it('gives no 0 to a file that was saved from another stage', async () => {
  write('stage-2.ts', readStage(1).start);
  const { code, out } = await run('grade stage-2.ts --stage 1 --gradescope');
  expect([code, JSON.parse(out).score]).toEqual([0, undefined]);
}, 300_000);

it.each([
  ['grade . --stage 9', '9'],
  ['grade . --stage 1 --budget 5', '--budget'],
  ['new x --small --from pbft', '--from'],
])(
  'refuses %s',
  async (line, word) => {
    expect(await run(line)).toMatchObject({ code: 2, err: expect.stringContaining(word) });
  },
  120_000,
);
