/** Runs a command in the main thread of the process, and turns its end into an exit code. */

import { fstatSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { isMistake } from '../assembly/custom/watch.ts';
import { known } from '../assembly/on-demand/known.ts';
import { isUnicode } from '../core/scenario/formats/encodings.ts';
import { decodeText, detectEncoding } from '../core/scenario/formats/text-of.ts';
import type { Checked } from '../core/scenario/problem.ts';
import type { Known } from '../core/scenario/types.ts';
import {
  badInput,
  type Cli,
  type CliProgram,
  exit,
  formatWriteError,
  inProject,
  type Minimise,
  type RunScenario,
} from './cli.ts';
import { withFile } from './custom/with-file.ts';
import { dispatch } from './dispatch.ts';
import { fileProblem, listFolder, openLines, readBytes, writeText } from './files.ts';
import { extractQueueAddress } from './queue/address.ts';
import { createStatusLine } from './status-line.ts';
import { isHangProblem, isMemoryProblem, isQueueProblem } from './threads/errors.ts';

/** The exit code for a defect of the program. */
const defect = 3;

const runScenario: RunScenario = async (...args) => (await import('../assembly/run.ts')).runScenario(...args);
const minimise: Minimise = async (...args) =>
  (await import('../explore/minimise/minimise.ts')).minimise(...args);

export async function runCommand(program: CliProgram): Promise<void> {
  const cli = withStatusLine({ ...createNodeCli(known, runScenario, minimise, program), hasThreads: true });
  watchStreams(cli);
  const taken = extractQueueAddress(process.argv.slice(2), process.env);
  try {
    process.exitCode = taken.ok
      ? await withFile({ ...cli, queue: taken.value.queue }, taken.value.args, dispatch)
      : badInput(cli, taken.problem);
  } catch (error) {
    if (isMistake(error) || isQueueProblem(error) || isMemoryProblem(error) || isHangProblem(error)) {
      process.exitCode = badInput(cli, error.message);
      // The threads and timers of a worker would keep the process alive.
      process.stdout.write('', () => process.stderr.write('', () => process.exit()));
      return;
    }
    process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
    process.exitCode = defect;
  }
}

function withStatusLine(cli: Cli): Cli {
  if (!process.stderr.isTTY || process.env['TERM'] === 'dumb') return cli;
  const status = createStatusLine(process.stderr, cli.now);
  process.on('exit', status.clear);
  const afterClearing = (write: Cli['out']) => (text: string) => {
    status.clear();
    write(text);
  };
  return { ...cli, showStatus: status.show, out: afterClearing(cli.out), err: afterClearing(cli.err) };
}

/** A command goes on without a stream that fails, so that it still writes the other one and its files. */
function watchStreams(cli: Cli): void {
  const { stdout, stderr } = process;
  // A reader such as "head" closes the pipe when it has seen enough.
  for (const stream of [stdout, stderr])
    stream.on('error', (error: NodeJS.ErrnoException) => error.code === 'EPIPE' && process.exit());
  stdout.once('error', (error) => {
    badInput(cli, formatWriteError(fileProblem(error), 'standard output'));
    process.on('exit', () => {
      process.exitCode = exit.badInput;
    });
  });
}

/** Connects the command line with Node: files, streams and the clock. */
export function createNodeCli(
  known: Known,
  runScenario: RunScenario,
  minimise: Minimise,
  program = inProject,
): Cli {
  return {
    ...program,
    known,
    runScenario,
    minimise,
    cores: availableParallelism(),
    out: (text) => writeOut(visible(text)),
    err: (text) => process.stderr.write(visible(text)),
    readText,
    readBytes,
    listFolder,
    writeText,
    openLines,
    now: () => performance.now(),
  };
}

/** If standard output is a file, Node's stream does not notice that only a part of the text fitted. */
function writeOut(text: string): void {
  const { stdout } = process;
  try {
    if (fstatSync(stdout.fd).isFile()) writeFileSync(stdout.fd, text);
    else stdout.write(text);
  } catch (error) {
    stdout.emit('error', error);
  }
}

/** Escapes control characters as JSON does, so that a terminal does not obey them. */
function visible(text: string): string {
  return text.replace(/[^\P{Cc}\n\t]/gu, (code) => `\\u${code.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

function readText(path: string, maxBytes: number): Checked<string> {
  const bytes = readBytes(path, maxBytes);
  if (!bytes.ok) return { ok: false, problem: bytes.problem };
  const encoding = detectEncoding(bytes.value);
  const text = decodeText(bytes.value, encoding);
  if (text.ok && !isUnicode(encoding))
    process.stderr.write(visible(`${path}: not in UTF-8, read as Windows-1252\n`));
  return text;
}
