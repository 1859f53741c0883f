/** `swarm --deep` as a command: its flags, its budget, its report, and the files that it saves. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { startCommand } from '../support/cli/command.ts';
import { template } from '../support/cli/custom-protocols.ts';
import { sim } from '../support/cli/fake-cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'deep-'));
afterAll(() => rmSync(folder, { recursive: true }));

const deep = (line) => sim(`swarm --deep --protocol pbft --json ${line}`.split(' '));
const reportOf = ({ out }) => ({ ...JSON.parse(out), wallMs: 0 });
const call = (line) => startCommand(line, { cwd: folder }).ended;

it.each(['--liars', '--small', '--every-fault', '--budget 0', '--budget many'])(
  'refuses %s',
  async (flag) => {
    const { code, err } = await deep(`--seeds 1..2 ${flag}`);
    expect([code, err]).toEqual([2, expect.stringContaining(flag.split(' ')[0])]);
  },
);

it('stops with the run that uses up the budget, on any number of cores', async () => {
  const flags = '--seeds 1..600 --budget 1500';
  const report = reportOf(await deep(flags));
  const shorter = reportOf(await deep(`--seeds 1..${report.runs - 1}`));
  expect(report.seeds).toBe(`1..${report.runs}`);
  expect([shorter.events < 1_500, report.events >= 1_500]).toEqual([true, true]);
  expect(reportOf(await call(`swarm --deep --protocol pbft --json ${flags} --cores 2`))).toEqual(report);
});

it('lists fewer unreached rules and refusals after more runs', async () => {
  const one = reportOf(await deep('--seeds 1..1')).neverReached;
  const many = reportOf(await deep('--seeds 1..12')).neverReached;
  for (const kind of ['rules', 'refusals']) {
    expect(one[kind]).toEqual(expect.arrayContaining(many[kind]));
    expect(many[kind].length).toBeLessThan(one[kind].length);
  }
});

it.each([
  ['certificates', 'certificate: equal', 'certificate: []', 1],
  ['error', /\/\/ MISTAKE 2.*/, "if (turn.ctx.self === 2) throw new Error('planted');", 2],
])('saves a run of a user’s protocol that fails again with %s', async (property, right, wrong, exitCode) => {
  writeFileSync(join(folder, `${property}.ts`), template.replace(right, wrong));
  const swarm = await call(
    `swarm --deep --protocol ${property}.ts --seeds 1..3 --cores 1 --json --save ${property}`,
  );
  const { violated } = reportOf(swarm);
  expect([swarm.code, violated[0].property]).toEqual([1, property]);
  const files = readdirSync(join(folder, property));
  expect(files).toHaveLength(violated.length);
  const again = await call(`run ${property}/${files[0]} --with ${property}.ts`);
  expect([again.code, again.err]).toEqual([exitCode, expect.stringMatching(/certificates|planted/)]);
});

it('only warns if a user’s protocol falls silent while a replica is behind', async () => {
  writeFileSync(join(folder, 'silent.ts'), template.replace(/'catch-up': .*/, ''));
  const { code, err } = await call('swarm --deep --protocol silent.ts --seeds 49..49 --cores 1');
  expect([code, err.match(/^Warning: /gm)?.length]).toEqual([0, 1]);
});
