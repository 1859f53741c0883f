/** Reads what `sim swarm` is asked for, and divides it into batches. */

import { isLockStep, plainSpec } from '../../core/kernel/spec.ts';
import { offerIds } from '../../core/scenario/ids.ts';
import { accept, type Checked, formatList, refuse, show } from '../../core/scenario/problem.ts';
import type { SwarmBatch } from '../../explore/swarm/swarm.ts';
import { type Arguments, wholeNumber } from '../arguments.ts';
import type { Cli } from '../cli.ts';
import { limits } from '../limits.ts';
import { readCores } from '../threads/threads.ts';

export interface Plan {
  readonly whole: SwarmBatch;
  /** As they were written. */
  readonly seeds: string;
  readonly cores: number;
  readonly hasQueue: boolean;
  readonly save: string | null;
}

/** These flags change how a run is drawn, and can be used together. */
export const shapeFlags = ['small', 'gst', 'combined'] as const;

export function readPlan(cli: Cli, args: Arguments): Checked<Plan> {
  const protocol = args.value('--protocol');
  const seeds = args.value('--seeds');
  const { protocols } = cli.known;
  const known = protocol !== null && Object.hasOwn(protocols, protocol) ? protocols[protocol] : undefined;
  if (protocol === null || known === undefined) {
    const found = protocol === null ? 'nothing' : show(protocol);
    return refuse(
      `expected a protocol (${offerIds(Object.keys(protocols), protocol)}), found ${found}, at --protocol`,
    );
  }
  const members = args.has('--members');
  if (members && known.cluster.members === undefined) {
    const able = formatList(Object.keys(protocols).filter((id) => protocols[id]?.cluster.members));
    return refuse(
      `expected a protocol whose members change (${able}), found ${show(protocol)}, at --members`,
    );
  }
  const [, from = '', to = ''] = /^([0-9]{1,16})\.\.([0-9]{1,16})$/.exec(seeds ?? '') ?? [];
  const [first, last] = [Number(from), Number(to)];
  const inRange = Number.isSafeInteger(last) && last >= first && last - first < limits.runs;
  if (seeds === null || from === '' || !inRange) {
    const expected = `two seeds A..B with A <= B and at most ${limits.runs} runs`;
    return refuse(`expected ${expected}, found ${seeds === null ? 'nothing' : show(seeds)}, at --seeds`);
  }
  if (args.has('--cores') && args.has('--queue'))
    return refuse('expected --cores or --queue, found both, at the arguments');
  const cores = readCores(cli, args);
  if (!cores.ok) return cores;
  const [liars, colluders] = [args.has('--liars'), args.has('--colluders')];
  const everyFault = args.has('--every-fault');
  const other = ['--liars', '--colluders', '--members'].find((flag) => args.has(flag));
  if (everyFault && other !== undefined)
    return refuse(`expected --every-fault or ${other}, found both, at the arguments`);
  const shapes = shapeFlags.filter((name) => args.has(`--${name}`));
  const large = ['--members', '--every-fault'].find((flag) => args.has(flag));
  if (shapes.length > 0 && large !== undefined)
    return refuse(`expected --${shapes[0]} or ${large}, found both, at the arguments`);
  if (args.has('--gst') && (known.cluster.timely === true || isLockStep(known.spec ?? plainSpec)))
    return refuse(`expected a protocol that does not assume synchrony, found ${show(protocol)}, at --gst`);
  const deep = args.has('--deep');
  const replaced = other ?? large ?? shapes.map((name) => `--${name}`)[0];
  if (deep && replaced !== undefined)
    return refuse(`expected --deep or ${replaced}, found both, at the arguments`);
  const budget = wholeNumber(args, '--budget');
  if (!budget.ok) return budget;
  if (budget.value === 0) return refuse('expected at least 1 event, found 0, at --budget');
  const faults = { liars, colluders, members, everyFault, deep };
  const shape = Object.fromEntries(shapes.map((name) => [name, true]));
  const whole = { protocol, ...faults, ...shape, budget: budget.value ?? undefined, first, last };
  return accept({
    whole,
    seeds,
    cores: cores.value,
    hasQueue: args.has('--queue'),
    save: args.value('--save'),
  });
}

/** The batches depend on the seeds alone, so a queue recognises those that are done. */
export function splitIntoBatches(whole: SwarmBatch): readonly SwarmBatch[] {
  const runs = whole.last - whole.first + 1;
  const size = Math.ceil(runs / limits.batches);
  return Array.from({ length: Math.ceil(runs / size) }, (_, i) => {
    const first = whole.first + i * size;
    return { ...whole, first, last: Math.min(whole.last, first + size - 1) };
  });
}
