/** Runs the command line as a process of Node. Its threads run the same program, and load no commands. */

import { setFlagsFromString } from 'node:v8';
import { isMainThread } from 'node:worker_threads';
import type { CliProgram } from './cli.ts';

export async function runProgram(program: CliProgram): Promise<void> {
  if (!isMainThread) {
    const { loadInThread } = await import('./custom/load.ts');
    const { serveTasks } = await import('./threads/threads.ts');
    await loadInThread();
    return serveTasks();
  }
  tuneCompiler();
  const { runCommand } = await import('./main-thread.ts');
  return runCommand(program);
}

/**
 * Tunes V8 for a process that simulates, with all its threads. V8 copies small functions into their callers
 * before it optimises them. The steps of a protocol are many small functions, so with the usual limit a third
 * of a short search goes into compiling. A still lower limit makes long runs slower.
 */
function tuneCompiler(): void {
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=400');
}
