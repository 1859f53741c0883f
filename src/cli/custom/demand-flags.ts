/** The flags by which a grader states what a protocol file must achieve. */

import { type Demands, reliances } from '../../assembly/custom/demands.ts';
import { problems } from '../../core/kernel/spec.ts';
import { parseTolerated, usualReplicasPerFault } from '../../core/kernel/tolerated.ts';
import { sharedProperties } from '../../core/kernel/verdicts/property.ts';
import { normaliseId, offerIds } from '../../core/scenario/ids.ts';
import { accept, type Checked, refuse, show } from '../../core/scenario/problem.ts';
import type { Arguments } from '../arguments.ts';
import type { Command } from '../command.ts';

const DECLARED = '"any", which accepts what the file declares; grade has no default';

export const demandFlags: Command['flags'] = {
  '--must': {
    value: 'LIST',
    help: 'Judge a protocol file by these verdicts, separated by commas, whatever it promises.',
  },
  '--solves': {
    value: 'P',
    help: `The problem that the file must solve: ${problems.join(', ')}.`,
    default: DECLARED,
  },
  '--assumes': {
    value: 'LIST',
    help: 'Everything that the file may assume, such as reliable-links, or "none".',
    default: DECLARED,
  },
  '--tolerates': {
    value: 'F',
    help:
      'The faults that the file must tolerate: crashes (f among 2f + 1 replicas), liars (f among 3f ' +
      '+ 1), or another size, such as liars:5f+1.',
    default: DECLARED,
  },
};

/** Null if none of the flags is given. */
export function readDemands(given: Pick<Arguments, 'value'>): Checked<Demands | null> {
  const wrong: string[] = [];
  function among<T extends string>(
    flag: string,
    names: readonly T[],
    words: readonly string[],
  ): readonly T[] {
    const unknown = words.find((word) => !names.some((name) => name === word));
    if (unknown !== undefined)
      wrong.push(`expected a known id (${offerIds(names, unknown)}), found ${show(unknown)}, at ${flag}`);
    return names.filter((name) => words.includes(name));
  }
  const must = readId(given, '--must')?.split(/\s*,\s*/);
  const assumes = readDemand(given, '--assumes')?.split(/\s*,\s*/);
  const solves = readDemand(given, '--solves');
  const tolerates = readDemand(given, '--tolerates');
  const tolerated = parseTolerated(tolerates ?? '');
  if (tolerates !== null && tolerated === null)
    wrong.push(`expected crashes, liars or the like of liars:5f+1, found ${show(tolerates)}, at --tolerates`);
  const [problem] = among('--solves', problems, solves === null ? [] : [solves]);
  const demands: Demands = {
    ...(must && { must: among('--must', sharedProperties, must) }),
    ...(problem && { solves: problem }),
    ...(assumes && {
      assumes: among('--assumes', ['none', ...reliances], assumes).filter((reliance) => reliance !== 'none'),
    }),
    ...(tolerated && { tolerates: tolerated }),
  };
  if (wrong[0] !== undefined) return refuse(wrong[0]);
  const small = chooseSmallSetting(demands, given);
  if (Object.keys(small).length > 0) return accept({ ...demands, small });
  return accept(Object.keys(demands).length === 0 ? null : demands);
}

function readId(given: Pick<Arguments, 'value'>, flag: string): string | null {
  const typed = given.value(flag);
  return typed === null ? null : normaliseId(typed);
}

function readDemand(given: Pick<Arguments, 'value'>, flag: string): string | null {
  const id = readId(given, flag);
  return id === 'any' ? null : id;
}

/** A small file need not state its setting, so the flags choose the one in which they can be met. */
function chooseSmallSetting(
  { must, solves, tolerates }: Demands,
  given: Pick<Arguments, 'value'>,
): NonNullable<Demands['small']> {
  const replicas = given.value('--replicas');
  const onlyCrashes = tolerates === undefined && replicas === '3' && given.value('--liars') === '0';
  // No small file can do with fewer replicas than usual. The check of the demands says so.
  const isPossible = tolerates !== undefined && tolerates.each >= usualReplicasPerFault(tolerates.model);
  // A cluster that is too small for the demanded size keeps the setting of the file.
  const isTooSmall = tolerates !== undefined && replicas !== null && Number(replicas) <= tolerates.each;
  const faults = isPossible && !isTooSmall ? readDemand(given, '--tolerates') : null;
  return {
    ...((solves ? solves === 'broadcast' : must?.includes('totality')) && { solves: 'broadcast' }),
    ...(onlyCrashes && { tolerates: 'crashes' }),
    ...(faults !== null && { tolerates: faults }),
    ...((tolerates || replicas !== null) && { searched: tolerates ? 'all' : Number(replicas) }),
  };
}
