/**
 * `work`: does the jobs of a queue until it is stopped. The tasks run in threads, so this thread is free
 * to renew the locks of its jobs. If the process dies, the locks end and other workers take the jobs.
 */
import { setTimeout as wait } from 'node:timers/promises';
import { type Job, Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { isMistake } from '../../assembly/custom/watch.ts';
import type { SearchTotals } from '../../explore/attack/text/progress.ts';
import type { Arguments } from '../arguments.ts';
import { badInput, type Cli } from '../cli.ts';
import { limits } from '../limits.ts';
import { isHangProblem, isMemoryProblem } from '../threads/errors.ts';
import type { Pool, TaskInput, TaskName } from '../threads/tasks.ts';
import { memoryOfEach, openThreads, readCores } from '../threads/threads.ts';
import { describeError, isPermanent, noAnswer } from './errors.ts';
import { aliveKey, connect, type JobData, type JobResult, queueName } from './server.ts';

type Work = Job<JobData, JobResult, TaskName>;

/** Works until the process is stopped. Throws when the server refuses it for good. */
export async function doJobs(cli: Cli, given: Arguments): Promise<number> {
  const cores = readCores(cli, given);
  if (!cores.ok) return badInput(cli, cores.problem);
  const { redis, server, refused, notice, bull } = await connect(cli, { maxRetriesPerRequest: null });
  const name = queueName(cli);
  const worker = new Worker(name, createProcessor(redis, memoryOfEach(cores.value)), {
    ...bull,
    concurrency: cores.value,
    lockDuration: limits.lockMs,
    stalledInterval: limits.lockMs / 2,
    maxStalledCount: limits.attempts,
    runRetryDelay: limits.reportMs,
    drainDelay: limits.blockSeconds,
  });
  const say = (text: string) => cli.err(`${server}: ${text}\n`);
  let said = '';
  const complain = (error: unknown): void => {
    const reason = describeError(error);
    if (reason !== said && !isPermanent(error)) say(`found ${reason}; trying again`);
    said = reason;
  };
  redis.on('error', complain);
  worker.on('error', notice);
  // The worker waits for jobs on a second connection, whose silence may be a pause of this process.
  worker.on('error', (error) => describeError(error) !== noAnswer && complain(error));
  worker.on('failed', (_job, error) => say(`a job failed: ${error.message}`));
  say(`working for ${name} with ${cores.value} of ${cli.cores} cores; Ctrl+C stops`);
  // While the server is away, one request waits for it.
  async function stayAlive(): Promise<never> {
    for (;;) {
      const answer = await redis.set(worker.toKey(aliveKey), 1, 'PX', limits.lockMs).catch(() => null);
      if (answer !== null && said !== '') say('connected again');
      if (answer !== null) said = '';
      await wait(limits.reportMs);
    }
  }
  void stayAlive();
  return refused;
}

/** Each job has a thread of its own, which is kept for the next job if it ends well. */
function createProcessor(redis: Redis, memoryMb: number): (job: Work) => Promise<JobResult> {
  const idle: Pool[] = [];
  return async (job) => {
    const isWanted = async () => (await redis.exists(job.data.wantedKey)) > 0;
    if (!(await isWanted())) return 'unwanted';
    const thread = idle.pop() ?? openThreads(1, memoryMb);
    // A command of the same version wrote the input.
    const input = job.data.input as TaskInput<TaskName>;
    let progress: SearchTotals | null = null;
    const [running] = thread.start(job.name, [input], (now) => {
      progress = now;
    });
    const ended = Promise.resolve(running).then((value) => ({ value }), asMistake);
    try {
      for (;;) {
        const result = await Promise.race([ended, wait(limits.reportMs, null)]);
        if (progress !== null) await job.updateProgress(progress);
        if (result !== null) {
          idle.push(thread);
          return result;
        }
        if (!(await isWanted())) return 'unwanted';
      }
    } finally {
      if (!idle.includes(thread)) await thread.close();
    }
  };
}

function asMistake(error: unknown): JobResult {
  if (isMistake(error)) return { mistake: error.message };
  // The command repeats this as what it found.
  const isProblem = isMemoryProblem(error) || isHangProblem(error);
  throw isProblem ? new Error(error.message.replace(/^.*found /, '')) : error;
}
