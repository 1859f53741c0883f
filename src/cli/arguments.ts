/** Checks the arguments of a command against its syntax. Node's `parseArgs` splits them. */

import { parseArgs } from 'node:util';
import { readNumber } from '../core/scenario/formats/numbers.ts';
import { normaliseId } from '../core/scenario/ids.ts';
import { accept, type Checked, formatList, refuse, show } from '../core/scenario/problem.ts';
import { suggestName } from './suggest-name.ts';

/** These are read before a command sees its arguments. */
const GLOBAL_FLAGS = ['--help', '--version', '--with'];

export interface Syntax {
  /**
   * The argument that is no flag, as the help writes it: `FILE`, one or more `FILE…`, or optional `[FILE]`.
   */
  readonly positional?: string;
  readonly flags: Readonly<Record<string, Flag>>;
}

export interface Flag {
  /** The name of its value, such as `N`. Absent: it takes none. */
  readonly value?: string;
  /** The values that it accepts. Without a value, the flag means the first one. */
  readonly choices?: readonly string[];
  /** The help shows it in the usage line. The command asks for it. */
  readonly isRequired?: true;
  /** Its value is made of built-in ids, which have only small letters. They may be typed in any case. */
  readonly isId?: true;
  /** Its name may be left out, as in `check pbft`. The command must have no other positional argument. */
  readonly isPositional?: true;
  /** It may be given several times. */
  readonly isRepeatable?: true;
  readonly help: string;
  /** What applies if the flag is absent. The help shows it, and the command applies it. */
  readonly default?: string | number;
}

export interface Arguments {
  /** As they were typed. */
  readonly all: readonly string[];
  readonly positionals: readonly string[];
  has(flag: string): boolean;
  /** Value of a flag; null if it is not given. */
  value(flag: string): string | null;
  /** All values of a flag that may be repeated. */
  values(flag: string): readonly string[];
}

/** Reads `--flag value` and `--flag=value`. A flag that is given twice is refused, unless it may be. */
export function readArguments(args: readonly string[], { positional, flags }: Syntax): Checked<Arguments> {
  const valued = Object.entries(flags).filter(([, { value, choices }]) => value && !choices);
  const options = Object.fromEntries(valued.map(([name]) => [name.slice(2), { type: 'string' } as const]));
  const { tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true });
  const positionals: string[] = [];
  const given = new Map<string, readonly string[]>();
  const wordCount = tokens.filter(({ kind }) => kind === 'positional').length;
  let choiceAt = -1;
  // A word after a flag with choices may be the FILE. If there is a FILE besides, it is a wrong choice.
  let wrongChoice: string | null = null;
  for (const token of tokens) {
    if (token.kind === 'positional' && token.index !== choiceAt) positionals.push(token.value);
    if (token.kind !== 'option') continue;
    // `-seed` is one mistake, not four short flags.
    const [name = ''] = (args[token.index] ?? '').split('=');
    const problem =
      given.has(name) && !flags[name]?.isRepeatable
        ? `expected ${name} once, found it again`
        : flagProblem(name, token.value, flags);
    if (problem !== null) {
      const suggestion = suggestName(name, [...Object.keys(flags), ...GLOBAL_FLAGS]);
      return refuse(`${problem}, at argument ${token.index + 1}${suggestion}`);
    }
    const { value, choices, isId } = flags[name] ?? {};
    // The only word is the FILE, unless it is exactly a choice.
    const nextWord = args[token.index + 1] ?? '';
    const wanted = wordCount > 1 ? normaliseId(nextWord) : nextWord;
    const choice = choices?.find((candidate) => token.value === undefined && candidate === wanted);
    const next = tokens.find(({ index }) => index === token.index + 1);
    if (choice !== undefined) choiceAt = token.index + 1;
    else if (choices && token.value === undefined && next?.kind === 'positional')
      wrongChoice = `${flagProblem(name, next.value, flags)}, at argument ${next.index + 1}`;
    const text = token.value ?? choice ?? choices?.[0];
    if (value !== undefined && text === undefined)
      return refuse(`expected a value, found nothing, at ${name}`);
    const read = isId || choices ? normaliseIds(text ?? '') : (text ?? '');
    given.set(name, [...(given.get(name) ?? []), read]);
  }
  const unnamed = Object.keys(flags).find((flag) => flags[flag]?.isPositional && !given.has(flag));
  if (unnamed !== undefined) given.set(unnamed, positionals.splice(0, 1).map(normaliseIds));
  const problem = countProblem(positionals, positional);
  if (problem !== null) return refuse(wrongChoice ?? problem);
  const values = (flag: string): readonly string[] => given.get(flag) ?? [];
  return accept({
    all: args,
    positionals,
    has: (f) => values(f).length > 0,
    value: (f) => values(f)[0] ?? null,
    values,
  });
}

/** The whole number after a flag. Null if the flag is not given. */
export function wholeNumber(args: Arguments, flag: string): Checked<number | null> {
  const written = args.value(flag);
  if (written === null) return accept(null);
  // 100,200 could be a list.
  const read = readNumber(written, {
    min: 0,
    max: Number.MAX_SAFE_INTEGER,
    decimals: 0,
    showsGroups: false,
  });
  return read.ok ? read : refuse(`${read.problem}, at ${flag}`);
}

function normaliseIds(text: string): string {
  return text.split(',').map(normaliseId).join(',');
}

function flagProblem(name: string, text: string | undefined, flags: Syntax['flags']): string | null {
  const flag = Object.hasOwn(flags, name) ? flags[name] : undefined;
  if (flag === undefined) {
    const names = Object.keys(flags);
    return `expected ${names.length === 0 ? 'no flags' : `one of ${formatList(names)}`}, found ${show(name)}`;
  }
  if (text === undefined) return null;
  if (flag.value === undefined) return `expected ${name} without a value, found ${show(text)}`;
  if (flag.choices?.includes(normaliseId(text)) !== false) return null;
  return `expected one of ${formatList(flag.choices)} after ${name}, found ${show(text)}`;
}

function countProblem(positionals: readonly string[], wanted = ''): string | null {
  const name = wanted.replace(/[[\]…]/g, '');
  if (positionals.length === 0 && name !== '' && !wanted.startsWith('['))
    return `expected ${name}, found nothing, at the end of the arguments`;
  const surplus = positionals[name === '' ? 0 : 1];
  if (surplus === undefined || wanted.endsWith('…')) return null;
  const expected = name === '' ? 'no further arguments' : `nothing after ${name}`;
  return `expected ${expected}, found ${show(surplus)}, at the arguments`;
}
