/** Loads a protocol file into this process and into all threads that it starts. */

import { Console } from 'node:console';
import { EventEmitter } from 'node:events';
import { runInThisContext } from 'node:vm';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import type { Demands } from '../../assembly/custom/demands.ts';
import { evaluateFenced, lockDown } from '../../assembly/custom/fence.ts';
import { limits } from '../../assembly/custom/limits.ts';
import type { ProtocolModule } from '../../assembly/custom/manifest.ts';
import { describeError, errorLine, isMistake, mistakeAt, scriptName } from '../../assembly/custom/watch.ts';
import { loadCustomProtocol } from '../../assembly/known.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { accept, type Checked, refuse } from '../../core/scenario/problem.ts';
import type { Cli } from '../cli.ts';
import { isMemoryProblem } from '../threads/errors.ts';
import { createHelperReader, ignoreCase } from './helpers.ts';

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

const FENCE = 'fence';

/** Raises the inner fence for all code that is loaded afterwards, also in the threads that start later. */
export async function raiseFence(): Promise<void> {
  await lockDown();
  setEnvironmentData(FENCE, true);
}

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
  return compileProtocol(ignoreCase(demands === null ? cli : createHelperReader(cli, file)), file, demands);
}

export async function loadProtocol(
  cli: Pick<Cli, 'readText'>,
  file: string,
  demands: Demands | null = null,
): Promise<Checked<LoadedProtocol>> {
  const compiled = await compileProtocol(cli, file, demands);
  return compiled.ok ? loadCompiled(compiled.value) : compiled;
}

export function loadCompiled(compiled: Compiled): Checked<LoadedProtocol> {
  return catchProtocolError(() => ({ ...compiled, manifest: load(compiled.code) }));
}

/** A thread gets the compiled code, because the file may have been saved again. */
export async function loadInThread(): Promise<void> {
  if (getEnvironmentData(FENCE)) await lockDown();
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
  const evaluate = (script: string) => runInThisContext(script, { filename: scriptName });
  if (getEnvironmentData(FENCE)) return evaluateFenced(code, evaluate, log);
  const module: ProtocolModule = evaluate(`(console) => ${code}`)(log);
  return { ...module, isForeign: isObjectOfNode };
}

/** Node's streams, its consoles and the process would stop working if they were frozen. */
function isObjectOfNode(object: object): boolean {
  return object instanceof EventEmitter || object instanceof Console || object === process.env;
}

function catchProtocolError<T>(body: () => T): Checked<T> {
  try {
    return accept(body());
  } catch (error) {
    if (isMistake(error)) return refuse(error.message);
    throw error;
  }
}
