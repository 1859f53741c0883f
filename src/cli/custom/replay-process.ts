/**
 * Plays a link with a protocol file in a process of its own, behind both fences. A link is how an attack on
 * a student's file reaches the teacher, so that file must not get the teacher's permissions.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { realpathSync } from 'node:fs';
import { accept } from '../../core/scenario/problem.ts';
import { badInput, bufferLines, type Cli, formatWriteError } from '../cli.ts';
import type { Compiled } from './load.ts';
import { checkPermissions, describeMissingFence, listPermissionFlags } from './permissions.ts';

const replayVariable = 'QUORUMSCOPE_REPLAY';
const INPUT_FLAGS = ['--commands', '--powers'];
const OUTPUT_FLAGS = ['--save', '--trace', '--out'];

export function isReplayProcess(): boolean {
  return replayVariable in process.env;
}

/** The new process may write nothing, so this one writes the files that the flags name. */
export async function startReplay(cli: Cli, args: readonly string[], compiled: Compiled): Promise<number> {
  const words = args.flatMap((argument) => /^(--[\w-]+)=(.*)$/s.exec(argument)?.slice(1) ?? argument);
  const listValues = (flags: readonly string[]) =>
    words.filter((_, at) => flags.includes(words[at - 1] ?? ''));
  const child = fork(realpathSync(process.argv[1] ?? ''), args, {
    env: { [replayVariable]: '1' },
    execArgv: listPermissionFlags([...(cli.ownFiles ?? []), ...listValues(INPUT_FLAGS)]),
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  process.on('exit', () => child.kill('SIGKILL'));
  let failure: number | undefined;
  child.on('message', (file: { readonly path: string; readonly text: string } | null) => {
    if (!file || !listValues(OUTPUT_FLAGS).includes(file.path)) return;
    const written = cli.writeText(file.path, String(file.text));
    if (!written.ok) failure = badInput(cli, formatWriteError(written.problem, file.path));
  });
  child.send(compiled);
  const [status, signal] = await once(child, 'close');
  return (
    failure ?? status ?? badInput(cli, `expected a run that ends, found that its process ended (${signal})`)
  );
}

/** The part of the new process. It gets the compiled file, and passes on what it should write. */
export async function joinReplay(
  cli: Cli,
  play: (cli: Cli, compiled: Compiled) => Promise<number>,
): Promise<number> {
  const [compiled] = await once(process, 'message');
  try {
    checkPermissions();
  } catch (error) {
    return badInput(cli, describeMissingFence(error instanceof Error ? error.message : String(error)));
  }
  const writeText: Cli['writeText'] = (path, text) => {
    process.send?.({ path, text });
    return accept(null);
  };
  const openLines: Cli['openLines'] = (path) => {
    const pieces: string[] = [];
    const lines = bufferLines((piece) => pieces.push(piece));
    function close() {
      lines.close();
      return writeText(path, pieces.join(''));
    }
    return accept({ write: lines.write, close });
  };
  return play({ ...cli, writeText, openLines }, compiled);
}
