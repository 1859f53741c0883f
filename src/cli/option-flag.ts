/** The flag `--option NAME=N`, with which `check` and `prove` change a threshold. */

import { known } from '../assembly/known.ts';
import { matchId, offerIds } from '../core/scenario/ids.ts';
import { accept, type Checked, refuse, show } from '../core/scenario/problem.ts';
import { validateScenario } from '../core/scenario/validate.ts';
import type { Arguments } from './arguments.ts';

/** Returns the options as a scenario has them under `own`. The protocol and its replicas must be valid. */
export function readOptionFlags(
  given: Pick<Arguments, 'values'>,
  protocol: string,
  replicas: number,
): Checked<Readonly<Record<string, number>>> {
  const declared = Object.entries(known.protocols[protocol]?.options ?? {});
  const names = declared.filter(([, { kind }]) => kind === 'count').map(([name]) => name);
  const own: Record<string, number> = {};
  for (const text of given.values('--option')) {
    const [, typed, digits] = /^([^=]+)=\s*(\d{1,15})\s*$/.exec(text) ?? [];
    if (typed === undefined)
      return refuse(`expected NAME=N with a whole number N, found ${show(text)}, at --option`);
    const name = matchId(typed, names);
    if (!names.includes(name)) {
      const choices = names.length === 0 ? 'it has none' : offerIds(names, name);
      return refuse(
        `expected a number that ${protocol} lets you change (${choices}), found ${show(name)}, at --option`,
      );
    }
    if (Object.hasOwn(own, name)) return refuse(`expected ${name} once, found it again, at --option`);
    own[name] = Number(digits);
    // The flag accepts exactly the values that a scenario file accepts.
    const source = {
      version: 1,
      id: 'options',
      title: 'Options',
      protocol: { id: protocol, replicas, options: { own } },
    };
    const scenario = validateScenario(source, known);
    if (!scenario.ok) return refuse(scenario.problem.replace(/, at \S+$/, `, at --option ${name}`));
  }
  return accept(own);
}

/** The flags that repeat these options, each with a space before it. */
export function formatOptionFlags(own: Readonly<Record<string, number>>): string {
  return Object.entries(own)
    .map(([name, value]) => ` --option ${name}=${value}`)
    .join('');
}
