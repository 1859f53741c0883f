/** A command of the command line. Its declaration gives the parser, the help and the reference. */
import type { Arguments, Syntax } from './arguments.ts';
import type { Cli } from './cli.ts';

export interface Command extends Syntax {
  readonly name: string;
  /** One short sentence for the list of commands. */
  readonly summary: string;
  /** The sentences that follow the summary in the command's own help. */
  readonly help: string;
  /** A typical call, beginning with the name of the command. */
  readonly example: string;
  /** What each exit code means. The help adds code 3, and the usual meaning of 2 if it is absent. */
  readonly exitCodes: Readonly<Partial<Record<0 | 1 | 2, string>>>;
  /** Whether the help offers `--with FILE`, which is read before the command's own flags. */
  readonly takesProtocolFile?: true;
  /** All protocols are loaded before a command runs, unless it loads what it needs itself. */
  readonly skipsPreload?: true;
  /** Resolves to the exit code. It imports the command's code, so that the help stays quick. */
  run(cli: Cli, given: Arguments): Promise<number>;
}
