/**
 * Draws a short run in which leaders change often: uneven delays, some loss, one fault after another, and
 * perhaps a liar. It stays within the faults that the protocol tolerates.
 */

import { payments } from '../../../core/scenario/planted.ts';
import type { ScenarioCommand } from '../../../core/scenario/types.ts';
import type { Rng } from '../../../explore/swarm/draw/rng.ts';
import { limits } from './limits.ts';
import { range } from './pack/parts.ts';
import type { RunRecipe } from './pack/practice.ts';

/** The parts of a scenario file that say what happens. */
export interface DrawnRun {
  readonly seed: number;
  readonly protocol: { readonly id: string; readonly replicas: number; readonly options: object };
  readonly network: object;
  readonly workload: object;
  readonly commands: readonly ScenarioCommand[];
}

/** Its only command is the lie. */
export function drawRun(protocol: string, recipe: RunRecipe, rng: Rng): DrawnRun {
  const replicas = rng.pick('replicas', recipe.replicas);
  const all = range(0, replicas - 1);
  const requests = rng.pick('requests', recipe.requests);
  const clients = Math.min(3, requests);
  const slow = rng.pick('slow', all);
  // The first replicas lead first, and a leader has more to lie about.
  const lies: readonly ScenarioCommand[] =
    recipe.lies.length > 0 && rng.chance('lies', 0.85)
      ? [
          {
            atMs: 0,
            do: 'behave',
            replica: rng.pick('liar', [0, 0, 1, 1, 2, 3]),
            ...rng.pick('lie', recipe.lies),
          },
        ]
      : [];
  const options = {
    requestTimeoutMs: rng.pick('timeout', [70, 100, 130]),
    clientRetryMs: 150,
    checkpointInterval: 16,
  };
  const own = rng.pick('own', recipe.own);
  return {
    seed: rng.whole('seed', 1, 1_000_000),
    protocol: {
      id: protocol,
      replicas,
      options: { ...options, ...(Object.keys(own).length > 0 && { own }) },
    },
    network: {
      delayMs: { min: 3, max: rng.pick('delay', [15, 25, 40]) },
      lossRate: rng.pick('loss', [0, 0.05, 0.15]),
      duplicateRate: rng.pick('duplicates', [0, 0.05]),
      links: [{ from: slow, to: all.filter((id) => id !== slow), delayMs: { min: 3, max: 110 } }],
      ...recipe.network,
    },
    workload: payments(requests, clients, rng.pick('pace', [0, 0, 100])),
    commands: lies,
  };
}

/** The replica crashes or is cut off with a minority, and comes back. With a liar, nobody crashes. */
export function drawFault(
  run: DrawnRun,
  replica: number,
  atMs: number,
  mayCrash: boolean,
  rng: Rng,
): DrawnRun {
  const { commands, protocol } = run;
  const endMs = Math.ceil(atMs) + rng.whole('length', 100, 260);
  if (mayCrash && commands[0]?.do !== 'behave' && rng.chance('crash', 0.25))
    return {
      ...run,
      commands: [...commands, { atMs, do: 'crash', replica }, { atMs: endMs, do: 'recover', replica }],
    };
  const others = rng.shuffled('victims', protocol.replicas).filter((id) => id !== replica);
  const few = [replica, ...others.slice(0, rng.whole('cut off', 0, Math.floor((protocol.replicas - 3) / 2)))];
  const groups = [true, false].map((side) =>
    range(0, protocol.replicas - 1).filter((id) => few.includes(id) === side),
  );
  return { ...run, commands: [...commands, { atMs, do: 'partition', groups }, { atMs: endMs, do: 'heal' }] };
}

/** The time of the last command. */
function calmFrom({ commands }: DrawnRun): number {
  return commands.at(-1)?.atMs ?? 0;
}

/** Adds faults at drawn times. Each ends before the next begins. */
export function drawFaults(first: DrawnRun, rng: Rng): DrawnRun {
  let run = first;
  while (calmFrom(run) < limits.faultyMs) {
    const replica = rng.whole('victim', 0, run.protocol.replicas - 1);
    run = drawFault(run, replica, calmFrom(run) + rng.whole('pause', 10, 110), true, rng);
  }
  return run;
}
