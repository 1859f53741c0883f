/**
 * `--with FILE` adds a protocol file to any command. `--protocol FILE` also chooses it. A grader's flags,
 * such as `--must`, go with the file.
 */
import { isLink } from '../../core/scenario/links/link.ts';
import { badInput, type Cli, warn } from '../cli.ts';
import { demandFlags, readDemands } from './demand-flags.ts';
import { ignoreCase, PROTOCOL_FILE } from './helpers.ts';
import type { Compiled } from './load.ts';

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
  // A grader's size chooses the setting of a small file, and `run` has no such flags of its own.
  const sizeFlags = all.includes('run') && all.includes('--must') ? ['--replicas', '--liars'] : [];
  const fileFlags = [...Object.keys(demandFlags), ...sizeFlags];
  const isDemand = (i: number) => [i, i - 1].some((at) => fileFlags.includes(all[at] ?? ''));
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
  const demanded = demands.value;
  const [name, ...rest] = args.toSpliced(at, 2);
  const hasLink = rest.some(isLink);
  const flag = args[at];
  const { compileProtocol, loadCompiled, raiseFence } = await import('./load.ts');
  const { isReplayProcess, joinReplay, startReplay } = await import('./replay-process.ts');

  async function runWith(own: Cli, compiled: Compiled): Promise<number> {
    if (hasLink || (name === 'run' && demanded !== null)) await raiseFence();
    const loaded = loadCompiled(compiled);
    if (!loaded.ok) return badInput(cli, loaded.problem);
    const chosen = flag === '--with' ? [] : ['--protocol', loaded.value.manifest.id];
    // The commands that a report suggests need the file too.
    const words = [file ?? '', ...all.filter((_, i) => isDemand(i))].map(quoteArgument);
    const program = [cli.program, '--with', ...words].join(' ');
    const about = { ownSource: compiled.source, ownDemands: demanded ?? {} };
    return command({ ...own, program, ...about }, args.toSpliced(at, 2, ...chosen));
  }

  if (isReplayProcess()) return joinReplay(cli, runWith);
  const compiled = await compileProtocol(ignoreCase(cli), file, demanded);
  if (!compiled.ok) return badInput(cli, compiled.problem);
  return hasLink && name === 'run' ? startReplay(cli, given, compiled.value) : runWith(cli, compiled.value);
}

/** A student chooses the name of their file, so no shell may find a command in it. */
export function quoteArgument(text: string): string {
  if (/^[\p{L}\p{N}_./:@,+=-]+$/u.test(text)) return text;
  // The command prompt of Windows knows only double quotes.
  return /["$`!%“”„]|\\$/.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : `"${text}"`;
}
