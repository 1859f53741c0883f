/** The command line as a process, as scripts call it: real streams and exit codes. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findSource } from '../../src/assembly/on-demand/catalogue.ts';
import { simulate } from '../../src/cli/simulate.ts';
import { leastScenario } from '../support/known.ts';

const program = fileURLToPath(new URL('../../scripts/sim.mjs', import.meta.url));

function call(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...args], { encoding: 'utf8' });
  return { status, stdout, stderr };
}

describe('sim', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'sim-'));
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  it('finds an attack in its threads, and plays the file', () => {
    const file = join(folder, 'attack.json');
    const found = call(
      'check',
      '--protocol=pbft',
      '--bug=short-prepare-quorum',
      '--memory=700',
      '--json',
      '--out',
      file,
    );
    const { verdict: property, event } = JSON.parse(found.stdout).attack;
    const played = call('run', file, '--json');
    rmSync(file);
    expect([found.status, played.status]).toEqual([1, 0]);
    expect(JSON.parse(played.stdout).verdicts).toContainEqual(expect.objectContaining({ property, event }));
  });

  it('runs a scenario of the catalogue, the same each time', () => {
    const trace = join(folder, 'trace.jsonl');
    const first = call('run', 'first-light', '--json', '--trace', trace);
    expect([first.status, first.stderr]).toEqual([0, '']);
    const report = JSON.parse(first.stdout);
    expect(report).toMatchObject({ scenario: 'first-light', n: 4, f: 1, endedBecause: 'quiet' });
    expect(readFileSync(trace, 'utf8').trimEnd().split('\n')).toHaveLength(report.events);
    expect(JSON.parse(call('run', 'first-light', '--json').stdout).traceHash).toBe(report.traceHash);
  });

  it('loads what a file needs besides its protocol, and names all protocols in a refusal', async () => {
    const file = join(folder, 'cities.json');
    const regions = [
      { name: 'west', city: 'London', replicas: [0, 1] },
      { name: 'east', city: 'Tokyo', replicas: [2, 3] },
    ];
    const scenario = { ...leastScenario, network: { regions }, workload: { count: 1 } };
    writeFileSync(file, JSON.stringify(scenario));
    const { traceHash } = await simulate(scenario);
    expect(JSON.parse(call('run', file, '--json').stdout)).toMatchObject({ traceHash });
    writeFileSync(file, JSON.stringify({ ...scenario, protocol: { id: 'unknown', replicas: 4 } }));
    expect(call('run', file).stderr).toContain('pbft');
  });

  it('excuses the expectations of a session that plays a built-in scenario with another protocol', () => {
    const file = join(folder, 'other-protocol.json');
    const protocol = { id: 'hotstuff', replicas: 4 };
    const scenario = { ...findSource('primary-crash', {}), protocol };
    writeFileSync(file, JSON.stringify({ version: 1, session: { scenario, commands: [] } }));
    expect(call('run', file).status).toBe(0);
  });

  it('ends with 1 when expectations fail', () => {
    const { status, stdout, stderr } = call('run', 'fault-free', '--until-ms', '100', '--json');
    expect(status).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({ endedBecause: 'time', simulatedMs: 100 });
    expect(stderr).toMatch(/20 commits.*1/);
  });

  it('ends quietly when nobody reads its output any more', async () => {
    const child = spawn(process.execPath, [program, 'list'], { stdio: ['ignore', 'pipe', 'pipe'] });
    child.stdout.destroy();
    const said = child.stderr.setEncoding('utf8').toArray();
    const [status] = await once(child, 'exit');
    expect([status, (await said).join('')]).toEqual([0, '']);
  });

  it('keeps its exit code when nobody reads its problems', async () => {
    const args = [program, 'run', join(folder, 'none.json')];
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'pipe'] });
    child.stderr.destroy();
    expect(await once(child, 'exit')).toEqual([2, null]);
  });

  it('writes out the codes that a terminal would obey', () => {
    const rows = join(folder, 'red\x1b[31m.csv');
    writeFileSync(rows, 'kind,account,asset,amount,\x1b]0;title\x07\ndeposit,1,USD,1,x\n');
    const { status, stderr } = call('run', 'fault-free', '--commands', rows);
    expect([status, stderr]).toEqual([0, expect.stringMatching(/^red\\u001b.*title\\u0007"\n$/)]);
  });

  it('ends with 2 on bad input, with one line on standard error', () => {
    const { status, stdout, stderr } = call('run', join(folder, 'none.json'), '--json');
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/^expected.*none\.json\n$/);
  });

  it('runs a swarm that finds nothing and saves nothing', () => {
    const { status, stdout } = call(
      'swarm',
      '--protocol',
      'pbft',
      '--seeds',
      '1..2',
      '--json',
      '--save',
      folder,
    );
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ runs: 2, violated: [], stalled: [] });
    expect(readdirSync(folder).filter((name) => name.startsWith('swarm'))).toEqual([]);
  });
});
