/** Simpler forms of one command: a rounder time, fewer parameters, shorter lists. `do` stays the same. */

import { unreachable } from '../../../core/kernel/assert.ts';
import { affects } from '../../../core/kernel/commands/traits.ts';
import type { ScenarioCommand } from '../../../core/scenario/types.ts';
import { countSignificantDigits, rounderNumbers } from './numbers.ts';

/** Greatest step first. */
export function simplerCommands(command: ScenarioCommand): readonly ScenarioCommand[] {
  const { after, ...untied } = command;
  return [
    ...(after === undefined ? [] : [untied as ScenarioCommand]),
    ...rounderNumbers(command.atMs).map((atMs) => ({ ...command, atMs })),
    ...fewerParameters(command),
  ];
}

/** Weight of what is inside a command: the digits of its time, and each of its values. */
export function commandWeight(command: ScenarioCommand): number {
  const { atMs, after, ...rest } = command;
  return (
    10 * countSignificantDigits(atMs) +
    (after === undefined ? 0 : 10) +
    3 * countValues(rest) +
    bodyDigits(command)
  );
}

function bodyDigits(command: ScenarioCommand): number {
  return command.do === 'delay' || command.do === 'delay-all' ? countSignificantDigits(command.byMs) : 0;
}

/** Lists and objects count too, so that leaving out an empty one makes the command lighter. */
function countValues(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 1;
  return Object.values(value).reduce<number>((sum, member) => sum + countValues(member), 1);
}

function fewerParameters(command: ScenarioCommand): readonly ScenarioCommand[] {
  if (affects(command, 'client')) return [];
  switch (command.do) {
    case 'corrupt':
      return without(command, ['delta', 'account', 'asset']);
    case 'link': {
      const changes = ['delayMs', 'lossRate', 'duplicateRate'] as const;
      // At least one change must stay, or the command would be invalid.
      return changes.filter((key) => command[key] !== undefined).length > 1 ? without(command, changes) : [];
    }
    case 'delay':
    case 'delay-all':
      return rounderNumbers(command.byMs, true).map((byMs) => ({ ...command, byMs }));
    case 'behave':
      return fewerOfLie(command);
    case 'alter':
      // At least one edit must stay, or the command would be invalid.
      return withoutParts(command.edits)
        .filter((edits) => Object.keys(edits).length > 0)
        .map((edits) => ({ ...command, edits }));
    case 'say': {
      const forms = withoutParts(command.to).map((to) => ({ ...command, to }));
      const shorter = withShorterLists(command.content).map((content) => ({ ...command, content }));
      return [...without(command, ['delayMs']), ...forms, ...shorter];
    }
    case 'crash':
    case 'recover':
    case 'lose-disk':
    case 'pause':
    case 'resume':
    case 'expire':
    case 'partition':
    case 'heal':
    case 'cut':
    case 'mend':
    case 'drop-all':
    case 'lift':
    case 'drop':
    case 'deliver':
    case 'duplicate':
    case 'control':
    case 'choose':
    case 'operator':
      return [];
    default:
      return unreachable(command);
  }
}

function without(command: ScenarioCommand, keys: readonly string[]): readonly ScenarioCommand[] {
  return keys
    .filter((key) => Object.hasOwn(command, key))
    .map((key) => Object.fromEntries(Object.entries(command).filter(([name]) => name !== key)))
    .map((fewer) => fewer as unknown as ScenarioCommand);
}

/** Leaves out parts of the parameters without knowing the lie. Forms that are invalid are refused later. */
function fewerOfLie(command: ScenarioCommand & { readonly do: 'behave' }): readonly ScenarioCommand[] {
  const { atMs, after, do: kind, replica, as, ...parameters } = command;
  const head = { atMs, ...(after !== undefined && { after }), do: kind, replica, as };
  return withoutParts(parameters).map((fewer) => ({ ...head, ...fewer }) as ScenarioCommand);
}

/** The data without one member or element, outer ones first. No list becomes empty. */
function withoutParts<T extends object>(data: T): readonly T[] {
  const keys = Object.keys(data) as (keyof T & string)[];
  const outer = Array.isArray(data) && keys.length < 2 ? [] : keys.map((key) => withoutPart(data, key));
  const inner = keys.flatMap((key) => {
    const part: unknown = data[key];
    if (typeof part !== 'object' || part === null) return [];
    return withoutParts(part).map((fewer) => withPart(data, key, fewer));
  });
  return [...outer, ...inner].slice(0, MAX_FORMS);
}

/** A message needs all its fields, but its lists may lose members. */
function withShorterLists<T extends object>(content: T): readonly T[] {
  return Object.entries(content)
    .flatMap(([key, list]) =>
      Array.isArray(list) ? list.map((_, at) => withPart(content, key, list.toSpliced(at, 1))) : [],
    )
    .slice(0, MAX_FORMS);
}

/** At most this many forms of one command are tried, because each costs a run. */
const MAX_FORMS = 64;

function withoutPart<T extends object>(data: T, left: string): T {
  if (Array.isArray(data)) return data.filter((_, at) => String(at) !== left) as unknown as T;
  return Object.fromEntries(Object.entries(data).filter(([key]) => key !== left)) as T;
}

function withPart<T extends object>(data: T, at: string, part: unknown): T {
  if (Array.isArray(data)) return data.with(Number(at), part) as unknown as T;
  return { ...data, [at]: part };
}
