/**
 * Loads and tries a protocol file in a process of its own. The file may hang there, use up the memory or end
 * the process: `try` still runs, and says so in one sentence.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { realpathSync } from 'node:fs';
import { normalize } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type { Demands } from '../../assembly/custom/demands.ts';
import { limits } from '../../assembly/custom/limits.ts';
import { accept, type Checked, refuse } from '../../core/scenario/problem.ts';
import type { SearchQuestion } from '../../explore/attack/text/progress.ts';
import type { Cli } from '../cli.ts';
import { isMemoryProblem } from '../threads/errors.ts';
import { findSpelling, NOT_A_HELPER } from './helpers.ts';
import { type Compiled, load, raiseFence, trialProblem, trialVariable } from './load.ts';
import { checkPermissions, describeMissingFence, listPermissionFlags } from './permissions.ts';
import type { Trial } from './trial.ts';

interface Countdown {
  /** Begins again with all seconds. */
  renew(): void;
  stop(): void;
}

type Modules = Readonly<Record<string, string>>;

/** @param files has the modules of the task */
type Compile = (files: Pick<Cli, 'readText'>, file: string) => Promise<Checked<Compiled>>;

interface TrialContext<Result> {
  /** The stage of the task. */
  readonly stage: string;
  onAlive(): void;
  tell(news: TrialUpdate<Result>): Promise<unknown>;
}

export interface TrialTask {
  readonly file: string;
  /** The command that the process runs, `try` by default, and its arguments. */
  readonly command?: string;
  readonly args: readonly string[];
  /** The texts of the file and its imports, by path, if the process compiles them. */
  readonly modules?: Modules;
  /** The text of the stage that judges the file. */
  readonly stage?: string | undefined;
  /** The code gets no files, programs, network or environment, and cannot change the judge. */
  readonly isFenced?: boolean;
  readonly demands?: Demands | null;
  /** The process is ended after this much processor time, even if it is at work. */
  readonly maxSeconds?: number;
  /** The processor time after which a process without news is stuck. Default: that of the limits. */
  readonly stuckMs?: number;
}

export type TrialResult<Result> = Checked<Result> & {
  /** The time or the memory ran out, or the process did not start. The code may be correct. */
  readonly isAtLimit?: boolean;
  /** The fences could not be set up, so none of the code has run. */
  readonly lacksFence?: boolean;
};

export interface Running<Result = Trial> {
  /** Resolves when the file has loaded, or has failed to. */
  readonly question: Promise<Checked<SearchQuestion>>;
  readonly result: Promise<TrialResult<Result>>;
  /** Afterwards neither promise resolves. */
  stop(): void;
}

/** Any news shows that the process is not stuck. */
interface TrialUpdate<Result> {
  /** The program has loaded, and will compile the file next. */
  readonly isReady?: true;
  readonly question?: SearchQuestion;
  readonly result?: TrialResult<Result>;
}

/** A process at work sends news this often. */
const aliveMs = 1_000;
/** This many characters are kept from the beginning of what Node says as it dies. */
const maxKept = 10_000;
/**
 * A thread of the new process writes a byte to this stream for each second of processor time. It goes on
 * while the file hangs.
 */
const meterStream = 4;
const meter = `let told = 0;
setInterval(() => {
  const { user, system } = process.cpuUsage();
  const seconds = Math.floor((user + system) / 1e6);
  if (seconds > told) require('node:fs').writeSync(${meterStream}, '.'.repeat(seconds - told));
  told = seconds;
}, 1000);`;

/** @param code null if the new process compiles the file */
export function startTrial<Result = Trial>(
  cli: Pick<Cli, 'err' | 'ownFiles'>,
  task: TrialTask,
  code: string | null,
): Running<Result> {
  const { file, args, isFenced = false, maxSeconds = Infinity, stuckMs = limits.stuckMs } = task;
  const child = fork(realpathSync(process.argv[1] ?? ''), [task.command ?? 'try', ...args], {
    env: { ...(!isFenced && process.env), [trialVariable]: '1' },
    execArgv: isFenced ? listPermissionFlags(cli.ownFiles ?? []) : process.execArgv,
    stdio: ['pipe', 'pipe', 'pipe', 'ipc', 'pipe'],
  });
  let [lastWords, timer]: [string, Countdown?] = [''];
  child.stdout?.setEncoding('utf8').on('data', (text: string) => cli.err(text));
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    lastWords = (lastWords + text).slice(0, maxKept);
  });
  function stop(): void {
    timer?.stop();
    process.off('exit', stop);
    child.removeAllListeners('message').removeAllListeners('close').kill('SIGKILL');
    // A process that the file has started may keep these open.
    for (const stream of child.stdio) stream?.destroy();
  }
  let onLoad = (_question: Checked<SearchQuestion>): void => {};
  const question = new Promise<Checked<SearchQuestion>>((resolve) => {
    onLoad = resolve;
  });
  const result = new Promise<TrialResult<Result>>((resolve) => {
    function end(checked: TrialResult<Result>): void {
      stop();
      if (!checked.ok) onLoad(checked);
      resolve(checked);
    }
    function giveUp(time: string, isAtLimit = true): void {
      end({
        ...refuse(`expected code that ends, found it still running after ${time}, at ${file}`),
        isAtLimit,
      });
    }
    let [used, total] = [0, 0];
    let isReady = false;
    let hasStarted = false;
    child.stdio[meterStream]?.on('data', ({ length }: Buffer) => {
      total += length;
      if (total >= maxSeconds) giveUp('the processor time that --seconds allows');
      else if (++used >= stuckMs / 1000) giveUp(`${used} seconds of processor time`, !hasStarted);
    });
    function explainEnd(cause: string | number | null): TrialResult<Result> {
      const isOutOfMemory = OUT_OF_MEMORY.test(lastWords);
      if (isFenced && !isReady && !isOutOfMemory && typeof cause === 'number')
        return refuseUnfenced(NODE_ERROR.exec(lastWords)?.[0] ?? `Node ended with status ${cause}`);
      const problem =
        hasStarted || isOutOfMemory
          ? describeCrash(lastWords, cause)
          : `expected a process to run the code in, found that it did not start (${cause})`;
      const isAtLimit = !hasStarted || isOutOfMemory || cause === 'SIGKILL';
      return { ...refuse(`${problem}, at ${file}`), isAtLimit };
    }
    child.on('message', (news: TrialUpdate<Result> | null) => {
      isReady = true;
      hasStarted = !news?.isReady;
      if (news?.result) return end(news.result);
      used = 0;
      timer?.renew();
      if (news?.question) onLoad(accept(news.question));
    });
    child.on('close', (status, signal) => end(explainEnd(signal ?? status)));
    child.on('error', ({ message }) => end(explainEnd(message)));
    const seconds = limits.blockedMs / 1000;
    timer = countdown(seconds, () => giveUp(`${seconds} seconds (no verdict: the machine may be too busy)`));
  });
  process.setMaxListeners(0).on('exit', stop);
  child.send({ code, file, isFenced, modules: task.modules, stage: task.stage });
  return { question, result, stop };
}

const OUT_OF_MEMORY = /out of memory|invalid (size|array length|table size)/i;

const NODE_ERROR = /\bERR_[A-Z_]+|bad option: \S+/;

function refuseUnfenced(reason: string): TrialResult<never> {
  return { ...refuse(describeMissingFence(reason)), lacksFence: true };
}

function describeCrash(lastWords: string, cause: string | number | null): string {
  return OUT_OF_MEMORY.test(lastWords)
    ? 'expected code that fits into the memory, found that it used all of it'
    : `expected code that lets its process run, found that the process ended (${cause})`;
}

/** For the new process. `try` passes the line on to its standard error. */
export function printWarning(sentence: string): void {
  process.stdout.write(`Warning: ${sentence}\n`);
}

/** The part of the new process. `try` ends it when it has the result. */
export async function serveTrial(
  compile: Compile,
  ask: (protocol: string) => Checked<SearchQuestion>,
  trial: (question: SearchQuestion, onAlive: () => void) => Promise<Checked<Trial>>,
): Promise<void> {
  await serveProcess<Trial>(compile, async (code, { onAlive, tell }) => {
    const { id, source } = load(code);
    if (source?.warning) printWarning(source.warning);
    const question = ask(id);
    // A promise that the file rejected shows only now.
    await setImmediate();
    if (!question.ok) return question;
    await tell({ question: question.value });
    return trial(question.value, onAlive);
  });
}

/** Does any work on the compiled file, and sends its result or its error to the parent process. */
export async function serveProcess<Result>(
  compile: Compile,
  work: (code: string, context: TrialContext<Result>) => Promise<Checked<Result>>,
): Promise<void> {
  const [sent] = await once(process, 'message');
  process.on('disconnect', () => process.exit());
  // Without the thread, the limit on real time still ends a process that hangs.
  new Worker(meter, { eval: true }).on('error', () => {}).unref();
  // Only this function speaks to `try`. The lines that the file logged come first.
  const send = process.send?.bind(process);
  delete process.send;
  const tell = (news: TrialUpdate<Result>) =>
    new Promise((told) => process.stdout.write('', () => send?.(news, told)));
  await tell({ isReady: true });
  const compiled: Checked<Pick<Compiled, 'code'>> =
    sent.code === null ? await compile(createReader(sent.modules), sent.file) : accept(sent);
  if (!compiled.ok) return void (await tell({ result: compiled }));
  try {
    if (sent.isFenced) checkPermissions();
    await raiseFence();
  } catch (error) {
    return void (await tell({
      result: refuseUnfenced(error instanceof Error ? error.message : String(error)),
    }));
  }
  // Only from here on can the file be the cause of a crash.
  await tell({});
  const { code } = compiled.value;
  const fail = (error: unknown) =>
    tell({
      result: { ...refuse(trialProblem(code, error)), ...(isMemoryProblem(error) && { isAtLimit: true }) },
    });
  process.on('uncaughtException', fail);
  let told = 0;
  function onAlive(): void {
    if (performance.now() < told + aliveMs) return;
    told = performance.now();
    send?.({});
  }
  try {
    await tell({ result: await work(code, { stage: sent.stage, onAlive, tell }) });
  } catch (error) {
    await fail(error);
  }
}

function createReader(modules: Modules): Pick<Cli, 'readText'> {
  return {
    readText(path, maxBytes) {
      const text = modules[findSpelling(normalize(path), Object.keys(modules)) ?? ''];
      if (text === undefined) return refuse(NOT_A_HELPER);
      return Buffer.byteLength(text) > maxBytes ? refuse(`found more than ${maxBytes} bytes`) : accept(text);
    },
  };
}

/** A time limit that counts second by second, so that a machine which sleeps does not use it up. */
export function countdown(seconds: number, onEnd: () => void): Countdown {
  let left = seconds;
  const tick = (): void => {
    left -= 1;
    if (left <= 0) onEnd();
    else timer = setTimeout(tick, 1000);
  };
  let timer = setTimeout(tick, 1000);
  return {
    renew() {
      left = seconds;
    },
    stop: () => clearTimeout(timer),
  };
}
