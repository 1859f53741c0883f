/**
 * Finds out whether the replicas are really split. That follows from their routes, and not from the commands:
 * the crash of a relay can split them, and a partition may separate only those that were already apart.
 */

import type { SimCommand } from '../../kernel/commands/types.ts';
import type { ReplicaId } from '../../kernel/ids.ts';
import { everyone, type ReplicaGroup } from './connected.ts';
import { isParted, type Links, linksAfter } from './links.ts';
import type { TraceWorld, WorldObserver } from './trace-world.ts';
import type { WorldState } from './world-state.ts';

type Pair = readonly [from: ReplicaId, to: ReplicaId];

/** Records the first split of a run. Only protocols whose safety assumes synchrony need this. */
export function followSplits(world: TraceWorld, state: WorldState): WorldObserver {
  return {
    begin(event) {
      if (event.kind === 'command') noteSplit(world, state);
      return 0;
    },
  };
}

export function noteSplit(world: TraceWorld, state: WorldState): void {
  if (state.wasCut || pairsOfRunning(world).every((pair) => world.isLossless(...pair))) return;
  state.wasCut = true;
  state.lostRelays = findLostRelays(world);
}

/** The replicas that are down, and without which others cannot reach each other. */
export function findLostRelays(world: TraceWorld): ReplicaGroup {
  const relays = pairsOfRunning(world)
    .filter((pair) => !world.isCutOff(...pair))
    .flatMap((pair) => world.downRelays(...pair));
  return everyone(world).filter((id) => relays.includes(id));
}

/** True for a partition that neither separates nor joins any replicas that are running. */
export function repeatsSplit(command: SimCommand, world: TraceWorld, links: Links): boolean {
  if (command.do !== 'partition') return false;
  const next = linksAfter(links, command);
  return pairsOfRunning(world).every((pair) =>
    isParted(next, ...pair) ? !world.isOpenLink(...pair) : !isParted(links, ...pair),
  );
}

/** A paused replica counts as running, because it will get the messages that reach it now. */
function pairsOfRunning(world: TraceWorld): readonly Pair[] {
  const running = everyone(world).filter((id) => world.isUp(id) || world.isPaused(id));
  return running.flatMap((from) => running.filter((to) => to !== from).map((to): Pair => [from, to]));
}
