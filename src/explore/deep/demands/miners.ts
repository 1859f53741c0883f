/**
 * Demands that honest miners return to one chain and answer their clients. Their guarantees end with the
 * first partition, so the verdicts would excuse a fork that lasts for ever.
 */

import type { TimeUs } from '../../../core/kernel/ids.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { waitConditions } from '../../../core/sim/properties/liveness-conditions.ts';
import { ableReplicas } from '../../../core/sim/quiet.ts';
import type { EngineState } from '../../../core/sim/state.ts';
import { everyone, isJoined } from '../../../core/sim/world/connected.ts';
import { type Demand, isRequestOrCommand } from './demand.ts';

export function watchMiners(): Demand {
  let since = 0;
  let limit: TimeUs | null = null;
  return (event, state) => {
    if (state.monitor.world.cluster.work === undefined) return null;
    if (isRequestOrCommand(event) || haveConverged(state)) {
      since = event.at;
      limit = null;
      return null;
    }
    limit ??= findTimeLimit(state);
    if (event.at <= since + limit) return null;
    const problem = shareChain(state) ? 'have not answered a request' : 'do not agree on one chain';
    return `The miners ${problem}, although they have been connected for ${inMs(event.at - since)}.`;
  };
}

export function haveConverged(state: EngineState): boolean {
  return shareChain(state) && !state.clients.some(({ outstanding }) => outstanding);
}

function shareChain(state: EngineState): boolean {
  const { executedSlot, lastValue } = state.monitor.world;
  return new Set(ableReplicas(state).map((id) => `${executedSlot(id)} ${lastValue(id)}`)).size <= 1;
}

/** The protocol's own limit for a miner that lacks the whole chain. There is none while a fault lasts. */
function findTimeLimit(state: EngineState): TimeUs {
  const { world, waitPolicy } = state.monitor;
  const miners = ableReplicas(state);
  const clients = state.clients.map((_, index) => `c${index}` as const);
  const areSound = everyone(world).every((id) => !world.hasLied(id) && world.isStateCorrect(id));
  const areConnected = [...miners, ...clients].every((from) =>
    miners.every((to) => from === to || isJoined(world, from, to)),
  );
  if (!areSound || !areConnected || miners.length === 0 || state.rules.length > 0) return Infinity;
  const conditions = waitConditions(world, [miners]);
  return waitPolicy.bound({ ...conditions, ahead: clients.length, missed: conditions.executed });
}
