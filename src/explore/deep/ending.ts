/**
 * The end of a deep run. The network heals, and only the fewest replicas that must suffice stay up beside the
 * liars. A replica that is stuck then stops the whole cluster, where a spare one would have hidden it.
 */

import type { ReplicaId, Slot } from '../../core/kernel/ids.ts';
import { weightOf } from '../../core/kernel/members.ts';
import { faultLimits } from '../../core/kernel/verdicts/assumptions.ts';
import { isBusy } from '../../core/sim/clients.ts';
import { isCatchingUp } from '../../core/sim/quiet.ts';
import { membersNeededBy } from '../../core/sim/world/membership.ts';
import { type Acts, allReplicas, isUp } from '../attack/situation.ts';
import { limits } from './limits.ts';
import { type DeepSituation, listExecutedSlots, listHonest } from './situation.ts';

/** Mends all links, and brings back every replica but these, which crash. */
export function healExcept(situation: DeepSituation, down: readonly ReplicaId[]): Acts {
  const { replicas, rules } = situation.harness.engine.state;
  const repairs = allReplicas(situation).flatMap((replica): Acts => {
    const status = replicas[replica]?.status;
    if (down.includes(replica)) return status === 'crashed' ? [] : [{ do: 'crash', replica }];
    if (status === 'up') return [];
    return [{ do: status === 'paused' ? 'resume' : 'recover', replica }];
  });
  return [{ do: 'heal' }, ...(rules.length > 0 ? [{ do: 'lift' } as const] : []), ...repairs];
}

/**
 * As many sound replicas as liveness can do without. Those that are down already are the likeliest.
 * @param kept stays up, so that the others need it for their quorum
 */
export function drawSpare(situation: DeepSituation, kept?: ReplicaId): readonly ReplicaId[] {
  const { rng, harness, question, setting } = situation;
  const { world } = harness.engine.state.monitor;
  // One miner would suffice, but it would have nobody to agree with.
  if (kept !== undefined && world.cluster.work) return [];
  const sound = rng
    .shuffled('spare', question.replicas)
    .filter((replica) => !setting.liars.includes(replica))
    .filter((replica) => world.isCorrect(replica) && world.isStateCorrect(replica));
  const staysDown = kept !== undefined || !world.spec.restarts || rng.chance('stays-down', 0.5);
  if (staysDown) sound.sort((a, b) => Number(isUp(situation, a)) - Number(isUp(situation, b)));
  let needed = sound;
  for (const replica of sound) {
    const rest = needed.filter((other) => other !== replica);
    const isEnough = membersNeededBy(rest, world).every((members) => {
      const { faulty } = faultLimits(world.cluster, members, world.spec).liveness;
      return weightOf(members, rest) >= members.total - faulty;
    });
    if (isEnough && replica !== kept) needed = rest;
  }
  return sound.filter((replica) => !needed.includes(replica));
}

/**
 * Returns a test of whether the replicas have answered and caught up. Under a steady load they never finish,
 * so each client needs two more answers, and each replica must get past the slots that are decided now.
 */
export function watchRecovery(situation: DeepSituation): () => boolean {
  const { state } = situation.harness.engine;
  const { clients, monitor } = state;
  const timestamps = clients.map(({ timestamp }) => timestamp);
  const lastSlot = Math.max(...listExecutedSlots(situation));
  const arePast = (slot: Slot): boolean =>
    listHonest(situation).every((id) => !isUp(situation, id) || monitor.world.executedSlot(id) > slot);
  return () => {
    if (monitor.world.spec.solves !== 'log') return situation.harness.engine.isQuiet;
    if (!clients.some(isBusy)) {
      const areLevel = !monitor.isWaiting() && !isCatchingUp(state);
      // Where the chain grows without requests, a liar can keep one replica a step ahead for ever.
      return areLevel || arePast(lastSlot + limits.idleSlots);
    }
    if (situation.setting.load !== 'steady') return false;
    const areAnswered = clients.every(({ timestamp }, index) => timestamp > (timestamps[index] ?? 0) + 2);
    return areAnswered && arePast(lastSlot);
  };
}
