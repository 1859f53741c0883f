/** Swarms and searches on several cores, and on the workers of a real server. All are real processes. */

import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { fromRoot } from '../../../scripts/run.mjs';
import { readVersion } from '../../../scripts/version.mjs';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { createNodeCli } from '../../../src/cli/main-thread.ts';
import { openQueue } from '../../../src/cli/queue/queue.ts';
import { splitIntoBatches } from '../../../src/cli/swarm/plan.ts';
import { generateBatches as searchBatches } from '../../../src/explore/attack/driver/plan.ts';
import { countRuns } from '../../../src/explore/attack/text/progress.ts';
import { minimise } from '../../../src/explore/minimise/minimise.ts';
import { startCommand } from '../../support/cli/command.ts';
import { sim } from '../../support/cli/fake-cli.ts';
import { freePort, kill, lineOf, password, startServer } from '../../support/cli/queue-server.ts';
import { parseQuestion } from '../../support/search/question.ts';
import { isSoak } from '../../support/suite.ts';

const port = await freePort();
const address = `redis://:${password}@127.0.0.1:${port}`;
const folder = mkdtempSync(join(tmpdir(), 'queue-'));
const kind = { protocol: 'pbft', liars: false, colluders: false, members: false };
const small = readFileSync(fromRoot('test/support/cli/no-agreement.ts'), 'utf8');
const children: ChildProcess[] = [];
let server: ChildProcess;
let redis: Redis;

beforeAll(async () => {
  writeFileSync(join(folder, 'small.ts'), small);
  server = await startServer(port);
  redis = new Redis(address, { maxRetriesPerRequest: null }).on('error', () => {});
});
afterEach(() => Promise.all(children.splice(0).map(kill)));
afterAll(async () => {
  redis.disconnect();
  await kill(server);
  rmSync(folder, { recursive: true });
});

function start(line: string) {
  const command = startCommand(line, { cwd: folder });
  children.push(command.child);
  return command;
}

async function startWorker(more = ''): Promise<ChildProcess> {
  const { child } = start(`work --queue ${address} --cores 1${more}`);
  await lineOf(child.stderr, /working for/);
  return child;
}

async function reportOf({ ended }: ReturnType<typeof start>) {
  const { code, out } = await ended;
  return { code, ...JSON.parse(out), wallMs: 0 };
}

/** Waits until so many jobs are at work. */
async function untilActive(jobs: number): Promise<void> {
  const active = async () => {
    const lists = await redis.keys('bull:*:active');
    return (await Promise.all(lists.map((list) => redis.llen(list)))).reduce(
      (sum, length) => sum + length,
      0,
    );
  };
  await expect.poll(active, { interval: 10, timeout: 100_000 }).toBe(jobs);
}

it.each([1, 2_000, 2_001, 99_999, 1_000_000])('the batches of %i runs hold each seed once', (runs) => {
  const batches = splitIntoBatches({ ...kind, first: 7, last: 6 + runs });
  expect(batches.length).toBeLessThanOrEqual(2_000);
  expect([...batches.map(({ first }) => first), 7 + runs]).toEqual([
    7,
    ...batches.map(({ last }) => last + 1),
  ]);
});

it.each(['0', '257', 'all'])('--cores %s is refused', async (cores) => {
  const { code, err } = await sim(['swarm', '--protocol', 'pbft', '--seeds', '1..2', '--cores', cores]);
  expect([code, err]).toEqual([2, expect.stringContaining('at --cores')]);
});

describe('a swarm', { timeout: 180_000 }, () => {
  const swarm = 'swarm --protocol small.ts --seeds 1..100 --colluders --json';
  let alone: unknown;

  beforeAll(async () => {
    alone = await reportOf(start(`${swarm} --cores 1`));
    expect(alone).toMatchObject({ code: 0, runs: 100, forks: Array.from({ length: 100 }, (_, i) => i + 1) });
  }, 180_000);

  it('has the same report on two cores', async () => {
    expect(await reportOf(start(`${swarm} --cores 2`))).toEqual(alone);
  });

  it('has the same report if a worker dies, and finds its results again without any worker', async () => {
    const doomed = await startWorker(' --with small.ts');
    const command = start(`${swarm} --queue ${address}`);
    await untilActive(1);
    await kill(doomed);
    await untilActive(1);
    const other = await startWorker(' --with small.ts');
    expect(await reportOf(command)).toEqual(alone);
    await kill(other);
    expect(await reportOf(start(`${swarm} --queue ${address}`))).toEqual(alone);
  });

  it.runIf(isSoak)('has the same report with --deep and a budget', async () => {
    const deep = 'swarm --protocol small.ts --seeds 1..40 --deep --budget 50 --json';
    const local = await reportOf(start(`${deep} --cores 1`));
    expect(local.runs).toBeLessThan(40);
    await startWorker(' --with small.ts');
    expect(await reportOf(start(`${deep} --queue ${address}`))).toEqual(local);
  });

  it.runIf(isSoak)('has the same report if the server restarts and has forgotten everything', async () => {
    const worker = await startWorker(' --with small.ts');
    worker.kill('SIGSTOP');
    await redis.flushall();
    const command = start(`${swarm} --queue ${address}`);
    await lineOf(command.child.stderr, /expected a worker/);
    await Promise.all([lineOf(command.child.stderr, /trying again/), kill(server)]);
    server = await startServer(port);
    worker.kill('SIGCONT');
    expect(await reportOf(command)).toEqual(alone);
  });

  it('names the line of a mistake that a worker met', async () => {
    writeFileSync(join(folder, 'throws.ts'), small.replace('q.commit(', 'null.commit('));
    await startWorker(' --with throws.ts');
    const { code, err } = await start(`swarm --protocol throws.ts --seeds 1..2 --queue ${address}`).ended;
    expect([code, err]).toEqual([2, expect.stringMatching(/at throws\.ts:\d+\n$/)]);
  });
});

describe('with a worker', { timeout: 180_000 }, () => {
  it('a search also runs there, and leaves it when the command ends', async () => {
    await redis.flushall();
    await startWorker();
    const cli = { ...cliWith([]), version: readVersion };
    const pool = await openQueue(cli);
    const [batch] = searchBatches(parseQuestion('method=guided&budget=1'));
    const runs = [0, 0];
    const send = (changes: object, job: number) =>
      pool.start('search', [{ ...batch, runs: 1e9, ...changes }], (tally) =>
        runs.splice(job, 1, countRuns(tally)),
      );
    const [[found]] = [send({ bugs: ['short-commit-quorum'] }, 0), send({}, 1)];
    expect(await found).toMatchObject({ finding: { verdict: expect.any(String) } });
    await expect.poll(() => runs[1], { timeout: 100_000 }).toBeGreaterThan(0);
    await pool.close();
    await untilActive(0);
  });

  it('a job that always fails is given up', async () => {
    await startWorker();
    const pool = await openQueue({ ...cliWith([]), version: readVersion });
    const [result] = pool.start('swarm', [{ ...kind, protocol: 'unknown', first: 1, last: 1 }]);
    await expect(result).rejects.toMatchObject({ name: 'QueueProblem' });
    await pool.close();
  });
});

function cliWith(said: string[], text = address) {
  const cli = { ...createNodeCli(known, runScenario, minimise), queue: { text, place: '--queue' } };
  return { ...cli, version: () => 'another', err: (line: string) => said.push(line) };
}

describe('a queue that cannot be used', () => {
  it('gives up without a worker of its version, and says how to start one', async () => {
    const said: string[] = [];
    const cli = { ...cliWith(said), now: () => said.length * 1e9 };
    const pool = await openQueue(cli);
    const [result] = pool.start('swarm', [{ ...kind, first: 1, last: 1 }]);
    await expect(result).rejects.toMatchObject({ name: 'QueueProblem' });
    expect(said).toEqual([expect.stringMatching(/ work\n$/)]);
    await pool.close();
  });

  it('a search goes on alone, and takes its jobs back', async () => {
    await redis.flushall();
    const check = start(
      `check --protocol pbft --bug short-prepare-quorum --cores 1 --json --queue ${address}`,
    );
    expect(await reportOf(check)).toMatchObject({ code: 1, attack: { verdict: expect.any(String) } });
    expect(await redis.keys('bull:*:wait')).toEqual([]);
  });

  it.each([
    ['nobody listens', async () => `redis://:${password}@127.0.0.1:${await freePort()}`],
    ['the password is wrong', async () => address.replace(password, `${password}!`)],
    ['it is no address', async () => `:${password}@127.0.0.1`],
    ['the password has a sign', async () => address.replace(password, `${password}%x`)],
  ])('is named without its password: %s', async (_case, given) => {
    const error = await openQueue(cliWith([], await given())).catch(String);
    expect(error).toMatch(/^QueueProblem: expected .*, at --queue/);
    expect(error).not.toContain(password);
  });

  it('ends the command with one line', async () => {
    const { code, out, err } = await start(`work --queue redis://127.0.0.1:${await freePort()}`).ended;
    expect([code, out, err]).toEqual([2, '', expect.stringMatching(/^expected .*\n$/)]);
  });
});
