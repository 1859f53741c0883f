/** A full disk and a thread without memory give one line, and what was done stays. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { startCommand } from '../support/cli/command.ts';

const cwd = fs.mkdtempSync(join(tmpdir(), 'exhausted-'));
const read = (name: string) => fs.readFileSync(join(cwd, name), 'utf8');
const oneLine = (place: string) => expect.stringMatching(new RegExp(`^expected .*, at ${place}\\n$`));

// The first start writes the bundle, which needs room.
beforeAll(() => startCommand('--version').ended, 180_000);
afterAll(() => fs.rmSync(cwd, { recursive: true }));

describe('a full disk', { timeout: 180_000 }, () => {
  /** A file ends after so many blocks of 512 bytes, as it does when a disk fills up. */
  const call = (line: string, blocks: number, more = '') =>
    startCommand(line, { cwd, before: `ulimit -f ${blocks}${more}` }).ended;

  it('leaves the report, the whole lines of a trace, and the table that existed', async () => {
    fs.writeFileSync(join(cwd, 'old.csv'), 'old');
    const { code, out, err } = await call(
      'run fault-free --json --trace new --csv messages --out old.csv',
      16,
    );
    expect([code, err]).toEqual([2, oneLine('--trace new; .*, at --out old.csv')]);
    expect(JSON.parse(out).endedBecause).toBe('quiet');
    const lines = read('new').split('\n');
    expect([lines.pop(), JSON.parse(lines.at(-1) ?? '').index]).toEqual(['', lines.length - 1]);
    expect(read('old.csv')).toBe('old');
    expect(read(/old\.csv\.\d+\.part/.exec(err)?.[0] ?? '')).toMatch(/^\w+,.*\n$/s);
  });

  it('leaves the smallest run on standard output, and no half of a session', async () => {
    fs.mkdirSync(join(cwd, 'small'));
    fs.writeFileSync(join(cwd, 'small/old.json'), 'old');
    const { code, out, err } = await call('minimise fork-two-colluders --json --out small/old.json', 1);
    expect([code, err.replace(/^\d+ runs.*\n/gm, '')]).toEqual([2, oneLine('--out small/old.json')]);
    expect(JSON.parse(out)).toHaveProperty('session');
    expect([fs.readdirSync(join(cwd, 'small')), read('small/old.json')]).toEqual([['old.json'], 'old']);
  });

  it('is noticed when only a part of standard output fits', async () => {
    const { code, err } = await call('run first-light --json', 1, '; exec >report');
    expect([code, err]).toEqual([2, oneLine('standard output')]);
  });
});

describe('a thread without memory', { timeout: 180_000 }, () => {
  const eat = 'for (const all = []; ; ) all.push(Array(1e5).fill(0));';
  const source = fs.readFileSync(fromRoot('test/support/cli/no-agreement.ts'), 'utf8');

  function call(line: string, hungry: string) {
    fs.writeFileSync(join(cwd, 'hungry.ts'), hungry);
    const env = { NODE_OPTIONS: '--max-old-space-size=100' };
    return startCommand(`${line} --protocol hungry.ts --cores 1 --json`, { cwd, env }).ended;
  }

  it('ends a swarm with the runs before it', async () => {
    const hungry = source.replace('const digest', `if (turn.ctx.replicas === 10) ${eat}\n$&`);
    const { code, out, err } = await call('swarm --seeds 1..100 --colluders', hungry);
    const { runs } = JSON.parse(out);
    expect(runs).toBeGreaterThan(0);
    expect([code, err.replace(/^seed .*\n/gm, '')]).toEqual([2, oneLine(`seeds ${runs + 1}..${runs + 1}`)]);
  });

  it('ends a search with what it has seen', async () => {
    const hungry = source.replace('turn.ctx.self', '0').replace('REQUEST() {', `$& ${eat}`);
    const { code, out, err } = await call('check --method exhaustive', hungry);
    expect([code, err.replace(/^\d+ states.*\n/gm, '')]).toEqual([2, oneLine('--memory')]);
    expect(JSON.parse(out)).toMatchObject({ attack: null, exhaustive: { states: expect.any(Number) } });
  });
});
