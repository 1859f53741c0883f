/**
 * `--with FILE` adds a protocol file to any command. `--protocol FILE` also chooses it. A grader's flags,
 * such as `--must`, go with the file.
 */
import { badInput, type Cli, warn } from '../cli.ts';
import { demandFlags, readDemands } from './demand-flags.ts';
import { lockDown } from './fence.ts';
import { PROTOCOL_FILE } from './helpers.ts';
import { loadProtocol } from './load.ts';

type Command = (cli: Cli, args: readonly string[]) => Promise<number>;

export async function withFile(cli: Cli, given: readonly string[], command: Command): Promise<number> {
  const joined = new RegExp(
    `^(--with|--protocol|--replicas|--liars|${Object.keys(demandFlags).join('|')})=(.*)$`,
  );
  const all = given.flatMap((argument) => joined.exec(argument)?.slice(1) ?? argument);
  // `check FILE` stands for `check --protocol FILE`.
  if (
    ['check', 'swarm'].includes(all[0] ?? '') &&
    /^[^-]/.test(all[1] ?? '') &&
    PROTOCOL_FILE.test(all[1] ?? '')
  )
    all.splice(1, 0, '--protocol');
  const isDemand = (i: number) => [i, i - 1].some((at) => Object.hasOwn(demandFlags, all[at] ?? ''));
  const args = all.filter((_, i) => !isDemand(i));
  const at = args.findIndex(
    (flag, i) => flag === '--with' || (flag === '--protocol' && PROTOCOL_FILE.test(args[i + 1] ?? '')),
  );
  if (at < 0) return command(cli, given);
  const file = args[at + 1];
  if (file === undefined) return badInput(cli, 'expected a protocol file, found nothing, at --with');
  if (args.toSpliced(at, 2)[0] === 'try') {
    if (args[at] !== '--with')
      return badInput(cli, 'expected only the FILE of try, found a second file, at --protocol');
    warn(cli, '--with has no effect, because try attacks only its own FILE.');
    return command(cli, [...args.toSpliced(at, 2), ...all.filter((_, i) => isDemand(i))]);
  }
  for (const flag of Object.keys(demandFlags)) {
    const values = all.flatMap((argument, i) => (argument === flag ? [all[i + 1]] : []));
    if (new Set(values).size > 1)
      return badInput(cli, `expected ${flag} once, found it again with another value, at ${flag}`);
    if (values.length > 1) warn(cli, `${flag} is repeated, which has no effect.`);
  }
  const value = (flag: string) => (all.includes(flag) ? (all[all.indexOf(flag) + 1] ?? '') : null);
  const demands = readDemands({ value });
  if (!demands.ok) return badInput(cli, demands.problem);
  // This is how a teacher plays the attack on a student's file.
  if (demands.value !== null && args.toSpliced(at, 2)[0] === 'run') await lockDown();
  const loaded = await loadProtocol(cli, file, demands.value);
  if (!loaded.ok) return badInput(cli, loaded.problem);
  const chosen = args[at] === '--with' ? [] : ['--protocol', loaded.value.manifest.id];
  // The commands that a report suggests need the file too.
  const program = [
    cli.program,
    '--with',
    ...[file, ...all.filter((_, i) => isDemand(i))].map(quotePath),
  ].join(' ');
  const own = { ownSource: loaded.value.source, ownDemands: demands.value ?? {} };
  return command({ ...cli, program, ...own }, args.toSpliced(at, 2, ...chosen));
}

export function quotePath(path: string): string {
  return /\s/.test(path) ? `"${path}"` : path;
}
