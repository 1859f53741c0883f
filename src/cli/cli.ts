/** What the command line needs from outside: files, streams, the clock and the engine. Tests replace them. */

import type { Demands } from '../assembly/custom/demands.ts';
import type { runScenario } from '../assembly/run.ts';
import { accept, type Checked } from '../core/scenario/problem.ts';
import { EXAMPLE } from '../core/scenario/rows/table.ts';
import type { Known } from '../core/scenario/types.ts';
import type { minimise } from '../explore/minimise/minimise.ts';
import type { FileKind } from './file-kinds.ts';
import type { QueueAddress } from './queue/address.ts';

export interface Cli extends CliProgram {
  readonly known: Known;
  readonly runScenario: RunScenario;
  readonly minimise: Minimise;
  /** The cores of this machine. */
  readonly cores: number;
  /** The text of the protocol file that the arguments name. */
  readonly ownSource?: string;
  /** What the flags demand of that file. */
  readonly ownDemands?: Demands;
  /** From the arguments or the environment. No message may repeat it. */
  readonly queue?: QueueAddress;
  /** What a file may be, if it is not what the command reads. */
  readonly loadFileKinds?: () => Promise<readonly FileKind[]>;
  /** Whether this program serves tasks when it is started as a thread. */
  readonly hasThreads?: boolean;
  /** Writes to standard output, as is. */
  out(text: string): void;
  /** Writes to standard error, as is. */
  err(text: string): void;
  /** Only on a terminal: says what is being done, in one line that later output replaces. */
  readonly showStatus?: (line: () => string) => void;
  /** The text of a file with at most `maxBytes`. The problem does not name the file. */
  readText(path: string, maxBytes: number): Checked<string>;
  readBytes(path: string, maxBytes: number): ReadBytes;
  /** The names of its files and folders, or else of its symbolic links, sorted. Null if it is no folder. */
  listFolder(path: string, only?: 'links'): readonly string[] | null;
  /** Writes a whole file or nothing, and creates its folder if necessary. */
  writeText(path: string, text: string | Uint8Array): Checked<null>;
  /** Opens a file for writing line by line. */
  openLines(path: string): Checked<Lines>;
  /** Wall clock in milliseconds, for `wallMs` and progress only. */
  now(): number;
}

/** The bytes of a file, or why there are none. */
export type ReadBytes = Checked<Uint8Array> & { readonly cause?: 'too large' | 'missing' };

/** What differs between the project and the installed package. */
export interface CliProgram {
  /** How the command line is called. */
  readonly program: string;
  /** The folder of the project or of the package. It holds the built-in challenges. */
  readonly root?: string;
  /** What a process of this program must be able to read. It holds nothing of the user's. */
  readonly ownFiles?: readonly string[];
  /** A digest of the program's source code. */
  readonly version?: () => string;
  /** The version in package.json, and the files with the licences of what is bundled. */
  readonly about?: () => { readonly release: string; readonly licences: readonly string[] };
  /** For `serve`. */
  readonly page?: PageServer;
  /** The folder of the built page. In the project, it is built first if its sources are newer. */
  readonly builtPage?: () => Promise<string>;
  /** For `new` and `try`. */
  readonly custom?: {
    /** The path of the template, and the folder with the code of the built-in protocols. */
    readonly template: string;
    readonly protocols: string;
    /** Serves the page, and resolves to its address. */
    show(site: ServeOptions): Promise<string>;
  };
}

export interface ServeOptions {
  readonly port: number;
  readonly isOpened: boolean;
  readonly base: string;
  readonly hash: string;
  /** The text to serve in place of a built file; null leaves the file as it is. */
  rewrite(path: string, built: () => string): string | null;
}

export const inProject: CliProgram = { program: 'npm run --silent sim --' };

export interface PageServer {
  /** True in the installed package, which serves the page if the arguments name no command. */
  readonly isDefault: boolean;
  /** Resolves when the page is served; the process goes on until it is stopped. */
  serve(options: Pick<ServeOptions, 'port' | 'isOpened'>): Promise<unknown>;
}

export interface Lines {
  /** `line` without its line feed. */
  write(line: string): void;
  /** Says whether all lines were written. */
  close(): Checked<null>;
}

/** Characters that are collected before they are written. */
const pieceLength = 65_536;

/** Lines on standard output. */
export function stdoutLines(cli: Pick<Cli, 'out'>): Lines {
  return bufferLines((piece) => cli.out(piece));
}

/** Collects lines and writes them in large pieces. */
export function bufferLines(write: (piece: string) => void): Lines {
  let piece = '';
  const flush = (): Checked<null> => {
    write(piece);
    piece = '';
    return accept(null);
  };
  return {
    write(line) {
      piece += `${line}\n`;
      if (piece.length >= pieceLength) flush();
    },
    close: flush,
  };
}

export type RunScenario = typeof runScenario;

export type Minimise = typeof minimise;

/** Exit codes: a stable contract. */
export const exit = { asExpected: 0, notAsExpected: 1, badInput: 2 } as const;

export function formatWriteError(problem: string, place: string): string {
  return `expected a file that can be written, ${problem}, at ${place}`;
}

/** Prints the problem on one line of standard error, and an example below it if there is one. */
export function badInput(cli: Cli, problem: string): number {
  const [said = '', ...example] = problem.split(EXAMPLE);
  // A file name can contain a line feed, or control characters that a terminal obeys.
  cli.err(`${[said.replace(/\p{Cc}+/gu, ' '), ...example].join(EXAMPLE)}\n`);
  return exit.badInput;
}

/** Prints one line on standard error, so that JSON and CSV on standard output stay clean. */
export function warn(cli: Pick<Cli, 'err'>, sentence: string): void {
  cli.err(`Warning: ${sentence.replace(/\p{Cc}+/gu, ' ')}\n`);
}

const everyMs = 2000;

/**
 * Shows the progress of work that may take minutes. Without a terminal, it prints a line on standard error
 * every two seconds. The result may be called often. It calls `line` only when a line is due.
 */
export function createProgress(cli: Cli): (line: () => string) => void {
  if (cli.showStatus !== undefined) return cli.showStatus;
  let last = cli.now();
  return (line) => {
    const now = cli.now();
    if (now - last < everyMs) return;
    last = now;
    cli.err(`${line()}\n`);
  };
}
