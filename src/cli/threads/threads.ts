/** Runs tasks on the cores of this machine. Each thread runs this same program, and serves its tasks. */
import { realpathSync } from 'node:fs';
import { totalmem } from 'node:os';
import workerpool from 'workerpool';
import { accept, type Checked, refuse, show } from '../../core/scenario/problem.ts';
import type { SearchTotals } from '../../explore/attack/text/progress.ts';
import type { DeepProgress } from '../../explore/deep/run.ts';
import type { FailingCase } from '../../explore/minimise/candidates/case.ts';
import { type Arguments, wholeNumber } from '../arguments.ts';
import type { Cli } from '../cli.ts';
import { limits } from '../limits.ts';
import { hangProblem, memoryProblem } from './errors.ts';
import { type Pool, type TaskInput, type TaskName, type TaskResult, tasks } from './tasks.ts';

/** @param memoryMb what each thread may use */
export function openThreads(threads: number, memoryMb: number): Pool {
  const pool = workerpool.pool(realpathSync(process.argv[1] ?? ''), {
    maxWorkers: threads,
    workerType: 'thread',
    workerTerminateTimeout: 1,
    workerThreadOpts: { resourceLimits: { maxOldGenerationSizeMb: memoryMb } },
  });
  return {
    start: (name, inputs, onProgress) =>
      inputs.map((input, job) => {
        const result = runJob(pool, name, input, (progress) => onProgress?.(progress, job));
        result.catch(() => {});
        return result;
      }),
    close: async () => void (await pool.terminate(true)),
  };
}

/** A deep swarm announces its runs. So one that hangs can be saved, and one that fills the memory named. */
async function runJob<Name extends TaskName>(
  pool: workerpool.Pool,
  name: Name,
  input: TaskInput<Name>,
  onProgress: (progress: SearchTotals) => void,
): Promise<TaskResult<Name>> {
  let run: FailingCase | undefined;
  let watchdog: NodeJS.Timeout | undefined;
  function on(progress: SearchTotals | DeepProgress): void {
    if ('scenario' in progress) {
      run = progress;
      clearTimeout(watchdog);
      watchdog = setTimeout(() => job.cancel(), limits.hangMs);
    } else if ('commands' in progress) run &&= { ...run, commands: [...run.commands, ...progress.commands] };
    else onProgress(progress);
  }
  const job = pool.exec('run', [name, input], { on });
  return Promise.resolve(job)
    .catch((error) => {
      if (run && error instanceof workerpool.Promise.CancellationError) throw hangProblem(run);
      const place = run ? `seed ${run.scenario.seed}` : describeInput(input);
      throw error?.cause?.code === 'ERR_WORKER_OUT_OF_MEMORY' ? memoryProblem(place) : error;
    })
    .finally(() => clearTimeout(watchdog));
}

function describeInput(input: TaskInput<TaskName>): string {
  return 'memory' in input ? '--memory' : `seeds ${input.first}..${input.last}`;
}

export function serveTasks(): void {
  // What a protocol file logs must arrive before the thread is ended.
  const flushStream = (stream: NodeJS.WriteStream) => new Promise((resolve) => stream.write('', resolve));
  const flushLogs = () => Promise.all([process.stdout, process.stderr].map(flushStream));
  const run = (name: TaskName, input: never) => tasks[name](input, workerpool.workerEmit).finally(flushLogs);
  workerpool.worker({ run });
}

/** A quarter of the machine's memory, in MB. */
export function usualMemory(): number {
  return Math.floor(Math.min(totalmem(), process.constrainedMemory() || totalmem()) / 2 ** 20 / 4);
}

/** `--cores`, or else all cores. */
export function readCores(cli: Cli, given: Arguments): Checked<number> {
  const read = wholeNumber(given, '--cores');
  const cores = read.ok ? (read.value ?? Math.min(cli.cores, limits.threads)) : 0;
  if (cores >= 1 && cores <= limits.threads) return accept(cores);
  const found = show(given.value('--cores'));
  return refuse(`expected a whole number from 1 to ${limits.threads}, found ${found}, at --cores`);
}

/** The MB of each thread of a swarm or a worker. */
export function memoryOfEach(threads: number): number {
  return Math.max(limits.minMb, Math.floor(usualMemory() / threads));
}
