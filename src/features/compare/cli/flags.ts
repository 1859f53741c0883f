/** Reads the values of the flags of `compare`. */
import type { Arguments } from '../../../cli/arguments.ts';
import { type NumberRange, readNumber } from '../../../core/scenario/formats/numbers.ts';
import { limits } from '../../../core/scenario/limits.ts';
import { accept, type Checked, formatList, refuse, show } from '../../../core/scenario/problem.ts';
import { crowd } from '../model/script.ts';
import { loadRanges } from '../model/steady/load.ts';

const ranges: Readonly<Record<string, NumberRange>> = {
  '--replicas': { min: 3, max: limits.maxReplicas },
  '--clients': { min: 1, max: crowd },
  '--payments': { min: 1, max: 100 },
  '--seed': { min: 0, max: Number.MAX_SAFE_INTEGER },
  '--uplink': loadRanges.uplinkMbps,
  '--request-bytes': loadRanges.requestBytes,
};

/** A run is given up after about a minute. */
export const maxEvents = 5_000_000;

/**
 * The numbers of each flag that was given.
 * @param lists the flags that may have several
 */
export function readNumbers(
  given: Arguments,
  lists: readonly string[],
): Checked<Partial<Record<string, readonly number[]>>> {
  const read: Partial<Record<string, number[]>> = {};
  for (const [flag, range] of Object.entries(ranges)) {
    const texts = lists.includes(flag) ? listAt(given, flag) : given.values(flag);
    for (const text of texts ?? []) {
      const number = readNumber(text, { decimals: 0, ...range, showsGroups: false });
      if (!number.ok) return refuse(`${number.problem}, at ${flag}`);
      read[flag] = [...(read[flag] ?? []), number.value];
    }
  }
  return accept(read);
}

/** Without the flag, the first name. */
export function nameAt<Name extends string>(
  given: Arguments,
  flag: string,
  names: readonly Name[],
): Checked<Name> {
  const text = given.value(flag) ?? names[0];
  const name = names.find((candidate) => candidate === text);
  return name
    ? accept(name)
    : refuse(`expected one of ${formatList(names)}, found ${show(text)}, at ${flag}`);
}

export function listAt(given: Arguments, flag: string): readonly string[] | null {
  const text = given.value(flag);
  return text === null ? null : [...new Set(text.split(',').map((item) => item.trim()))];
}
