/** Loads a protocol file into this process and into all threads that it starts. */

import { Console } from 'node:console';
import { writeSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import type { Demands } from '../../assembly/custom/demands.ts';
import { limits } from '../../assembly/custom/limits.ts';
import type { ProtocolModule } from '../../assembly/custom/manifest.ts';
import { describeError, errorLine, isMistake, mistakeAt, scriptName } from '../../assembly/custom/watch.ts';
import { loadCustomProtocol } from '../../assembly/known.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { accept, type Checked, refuse } from '../../core/scenario/problem.ts';
import type { Cli } from '../cli.ts';
import { isMemoryProblem } from '../threads/errors.ts';
import { evaluateFenced, isFenced, lockDown } from './fence.ts';
import { createHelperReader } from './helpers.ts';

export interface Compiled {
  /** The text of all its files. */
  readonly source: string;
  readonly code: string;
}

export interface LoadedProtocol extends Compiled {
  readonly manifest: Manifest;
}

/** The process of a trial has this variable in its environment. */
export const trialVariable = 'QUORUMSCOPE_TRIAL';
/** Any thread of that process writes to this stream if the code reaches beyond its fence. */
export const breachStream = 5;

/** Runs nothing of the file. The demands go into the code, so that all threads and the page judge alike. */
export async function compileProtocol(
  cli: Pick<Cli, 'readText'>,
  file: string,
  demands: Demands | null = null,
): Promise<Checked<Compiled>> {
  const source = cli.readText(file, limits.bytes);
  if (!source.ok) return refuse(`expected a protocol file, ${source.problem}, at ${file}`);
  const { compile } = await import('../../assembly/compiler/compile.ts');
  const texts = [source.value];
  const code = catchProtocolError(() =>
    compile(source.value, file, (path) => {
      const text = cli.readText(path, limits.bytes);
      if (text.ok) texts.push(text.value);
      return text;
    }),
  );
  if (!code.ok) return code;
  if (demands === null) return accept({ source: texts.join('\n'), code: code.value });
  const json = JSON.stringify(demands);
  return accept({ source: [...texts, json].join('\n'), code: `({ ...${code.value}, demands: ${json} })` });
}

/** With a grader's demands, the file may import only what it could under `grade`. */
export function compileTask(
  cli: Pick<Cli, 'readText'>,
  { file, demands = null }: { readonly file: string; readonly demands?: Demands | null },
): Promise<Checked<Compiled>> {
  return compileProtocol(demands === null ? cli : createHelperReader(cli, file), file, demands);
}

export async function loadProtocol(
  cli: Pick<Cli, 'readText'>,
  file: string,
  demands: Demands | null = null,
): Promise<Checked<LoadedProtocol>> {
  const compiled = await compileProtocol(cli, file, demands);
  if (!compiled.ok) return compiled;
  return catchProtocolError(() => ({ ...compiled.value, manifest: load(compiled.value.code) }));
}

/** A thread gets the compiled code, because the file may have been saved again. */
export async function loadInThread(): Promise<void> {
  if (isFenced()) await lockDown();
  const code = getEnvironmentData(scriptName);
  if (typeof code === 'string') load(code);
}

/** Throws a mistake. */
export function load(code: string): Manifest {
  const manifest = loadCustomProtocol(evaluateModule(code));
  setEnvironmentData(scriptName, code);
  return manifest;
}

/**
 * The sentence for whatever ended a trial. An error outside of the file's code comes from a value that the
 * file gave to the simulator.
 */
export function trialProblem(code: string, error: unknown): string {
  if (isMistake(error) || isMemoryProblem(error)) return error.message;
  const module = evaluateModule(code);
  const line = errorLine(error, module.places);
  if (line !== undefined) return mistakeAt(describeError(error), module, line).message;
  return `${describeError(error, 'a protocol that the simulator can run')}, at ${module.files.at(-1)?.path}`;
}

/**
 * The file logs to standard error, so that a report in JSON stays readable. In a trial it logs to the other
 * stream, which `try` passes on to its own standard error.
 */
export function evaluateModule(code: string): ProtocolModule {
  const log = new Console(trialVariable in process.env ? process.stdout : process.stderr);
  if (isFenced()) return evaluateFenced(code, log, endTrial);
  return runInThisContext(`(console) => ${code}`, { filename: scriptName })(log);
}

/** The code could catch an exception, so the process of a trial ends at once. */
function endTrial(mistake: Error): never {
  if (trialVariable in process.env) {
    writeSync(breachStream, `${mistake.message}\n`);
    process.kill(process.pid, 'SIGKILL');
  }
  throw mistake;
}

function catchProtocolError<T>(body: () => T): Checked<T> {
  try {
    return accept(body());
  } catch (error) {
    if (isMistake(error)) return refuse(error.message);
    throw error;
  }
}
