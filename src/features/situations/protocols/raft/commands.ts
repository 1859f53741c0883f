/**
 * The commands that the user gave to entries. No answer depends on them, but the run uses them as names.
 * They travel in a detail without a column, as words such as `0:1:x=3`: a column, a term and a command.
 * A command therefore lapses if the user changes the term of its entry.
 */
import { VALUE_NAME } from '../../../../core/kernel/form.ts';
import { limits } from '../../../../core/scenario/limits.ts';
import { letterOfNumber } from '../../../../core/text/letters.ts';

export const COMMANDS = 'commands';

export function findCommand(detail: string, column: number, term: number | string): string | undefined {
  const prefix = `${column}:${term}:`;
  const word = detail.split(' ').find((one) => one.startsWith(prefix));
  return word?.slice(prefix.length);
}

/** A name must stand for one value, so a repeated command gets a prime. The other values keep letters. */
export function nameValues(commands: readonly (string | undefined)[], replicas: readonly string[]): string[] {
  const shown = commands.slice(0, limits.valueNames);
  const taken = [...replicas, ...shown.flatMap((command) => command ?? [])];
  return shown.map((command, at) => {
    const repeats = shown.slice(0, at).filter((earlier) => earlier === command).length;
    const name = command ? command + '′'.repeat(repeats) : '';
    return VALUE_NAME.test(name) ? name : letterOfNumber(taken.length + at, taken);
  });
}
