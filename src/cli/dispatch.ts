/** Runs the command that the arguments name. */

import { invariant } from '../core/kernel/assert.ts';
import { EDITION } from '../core/scenario/edition.ts';
import { formatList, show } from '../core/scenario/problem.ts';
import { readArguments } from './arguments.ts';
import { badInput, type Cli, type CliProgram, exit, warn } from './cli.ts';
import type { Command } from './command.ts';
import { allCommands, allFileKinds, findCommand } from './commands.ts';
import { formatCommandHelp, formatOverview } from './help.ts';
import { serve } from './serve.ts';
import { suggestName } from './suggest-name.ts';

const HELP_WORDS = ['help', '--help', '-h'];

/** Resolves to the exit code. */
export async function dispatch(cli: Cli, args: readonly string[]): Promise<number> {
  const [name, ...rest] = args;
  if (name === 'help' || args.includes('--help') || args.includes('-h'))
    return printHelp(cli, await allCommands(), args);
  if (name === 'version' || name === '-v' || args.includes('--version')) {
    cli.out(formatVersion(cli));
    return exit.asExpected;
  }
  if (cli.page?.isDefault && (name === undefined || name.startsWith('-'))) return execute(cli, serve, args);
  const command = await findCommand(name);
  return command === undefined ? refuseCommand(cli, await allCommands(), name) : execute(cli, command, rest);
}

async function execute(cli: Cli, command: Command, args: readonly string[]): Promise<number> {
  const given = readArguments(args, command);
  if (!given.ok) return badInput(cli, given.problem);
  if (!command.skipsPreload) await import('../assembly/known.ts');
  return command.run({ ...cli, loadFileKinds: allFileKinds }, given.value);
}

/** Both `help run` and `run --help` print the help of `run`. */
function printHelp(cli: Cli, commands: readonly Command[], args: readonly string[]): number {
  const name = args.find((argument) => !HELP_WORDS.includes(argument));
  const command = commands.find((candidate) => candidate.name === name);
  if (command === undefined && name !== undefined && name !== 'version' && !name.startsWith('-')) {
    const names = commands.map((known) => known.name);
    warn(cli, `There is no command ${show(name)}${suggestName(name, names) || '.'}`);
  }
  cli.out(command === undefined ? formatOverview(cli, commands) : formatCommandHelp(cli.program, command));
  return exit.asExpected;
}

function refuseCommand(cli: Cli, commands: readonly Command[], found: string | undefined): number {
  const names = [...commands.map(({ name }) => name), '--help'];
  const problem = `expected a command (${formatList(names)}), found ${show(found)}, at argument 1`;
  return badInput(cli, problem + suggestName(found ?? '', [...names, '--version']));
}

function formatVersion({ version, about }: CliProgram): string {
  invariant(version !== undefined && about !== undefined, 'expected a program that knows its version');
  const { release, licences } = about();
  return `quorumscope ${release} (edition ${EDITION}, source ${version().slice(0, 12)})
MIT licence. The licences of the bundled libraries are in:
${licences.map((path) => `  ${path}\n`).join('')}`;
}
