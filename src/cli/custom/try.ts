/** `try FILE`: shows a protocol file on the page and attacks it, or attacks it once without a page. */

import { Worker } from 'node:worker_threads';
import { limits } from '../../assembly/custom/limits.ts';
import { accept, type Checked, refuse, show } from '../../core/scenario/problem.ts';
import { limits as searchLimits } from '../../explore/attack/limits.ts';
import { type Arguments, wholeNumber } from '../arguments.ts';
import { parseSearchFlags, saveAttack } from '../check.ts';
import { badInput, type Cli, exit, warn } from '../cli.ts';
import { DEFAULT_RUNS, DEFAULT_TRY_PORT } from '../flags.ts';
import { MAX_PORT } from '../serve.ts';
import { readCores, usualMemory } from '../threads/threads.ts';
import { describeUnusedFlags } from '../unused-flags.ts';
import { readDemands } from './demand-flags.ts';
import { watchProtocolFiles } from './follow.ts';
import { compileTask, trialVariable } from './load.ts';
import { formatTrialReport } from './report.ts';
import { runTrial } from './trial.ts';
import { printWarning, type Running, serveTrial, startTrial } from './trial-process.ts';

const lookMs = 50;

export async function tryFile(cli: Cli, given: Arguments): Promise<number> {
  const [file = ''] = given.positionals;
  const runs = readSwarm(given);
  if (!runs.ok) return badInput(cli, runs.problem);
  const port = upTo(given, '--port', MAX_PORT, DEFAULT_TRY_PORT);
  if (!port.ok) return badInput(cli, port.problem);
  const isOnce = given.has('--once') || given.has('--json');
  const cores = readCores(cli, given);
  if (!cores.ok) return badInput(cli, cores.problem);
  const read = readDemands(given);
  if (!read.ok) return badInput(cli, read.problem);
  const task = { file, args: given.all, demands: read.value, isFenced: read.value !== null };
  const compile = (files: Pick<Cli, 'readText'> = cli) => compileTask(files, task);
  if (trialVariable in process.env) {
    guardProcess(Math.max(searchLimits.minMb, Number(given.value('--memory')) || usualMemory()));
    const ask = (protocol: string) =>
      parseSearchFlags(given, { protocol, budget: searchLimits.usualBudget, swarm: runs.value });
    const demands = task.demands ?? {};
    await serveTrial(compile, ask, (question, onAlive) => {
      for (const sentence of describeUnusedFlags(given, question, demands)) printWarning(sentence);
      return runTrial(question, { cores: cores.value, demands, onAlive, onWarning: printWarning });
    });
    return exit.asExpected;
  }
  const compiled = await compile();
  if (!compiled.ok) return badInput(cli, compiled.problem);
  if (isOnce && given.has('--port'))
    warn(cli, '--port has no effect, because --once and --json serve no page.');
  const { code } = compiled.value;
  const running = startTrial(cli, task, code);
  if (isOnce) return report(cli, given, running);
  const question = await running.question;
  running.stop();
  if (!question.ok) return badInput(cli, question.problem);
  await watchProtocolFiles(
    cli,
    task,
    { code, id: question.value.protocol },
    {
      port: port.value,
      isOpened: !given.has('--no-open'),
      onTrial: ({ attack }) => saveAttack(cli, given, attack),
    },
  );
  return exit.asExpected;
}

async function report(cli: Cli, given: Arguments, { result, stop }: Running): Promise<number> {
  // A grader's time limit ends the trial too.
  process.once('SIGTERM', () => {
    stop();
    process.kill(process.pid, 'SIGTERM');
  });
  const started = cli.now();
  const describeWait = () => `Attacking the protocol for ${Math.round((cli.now() - started) / 1000)} s…`;
  const ticker = setInterval(() => cli.showStatus?.(describeWait), 1_000);
  const ended = await result.finally(() => clearInterval(ticker));
  if (!ended.ok) return badInput(cli, ended.problem);
  cli.out(given.has('--json') ? `${JSON.stringify(ended.value)}\n` : formatTrialReport(ended.value));
  return saveAttack(cli, given, ended.value.attack);
}

export function readSwarm(given: Arguments): Checked<number> {
  return upTo(given, '--runs', limits.runs, DEFAULT_RUNS);
}

function upTo(given: Arguments, flag: string, max: number, usual: number): Checked<number> {
  const read = wholeNumber(given, flag);
  if (read.ok && (read.value ?? usual) <= max) return accept(read.value ?? usual);
  return refuse(`expected a whole number from 0 to ${max}, found ${show(given.value(flag))}, at ${flag}`);
}

/**
 * Ends the process of a trial when it takes too much memory, or when its parent is gone. A thread of its own
 * looks, because the protocol's code may never give the main thread back. It counts the resident memory,
 * so buffers outside of JavaScript's heap count too.
 */
export function guardProcess(memoryMb: number): void {
  const code = `const parent = process.ppid;
    setInterval(() => {
      const isFull = process.memoryUsage.rss() > ${memoryMb * 2 ** 20};
      if (isFull) require('node:fs').writeSync(2, 'out of memory');
      if (isFull || process.ppid !== parent) process.kill(process.pid, 'SIGKILL');
    }, ${lookMs});`;
  new Worker(code, { eval: true }).unref();
}
