/**
 * Plays a deep run that attacks the recovery. The replicas drift apart, some restart, and their first
 * attempts to recover are hindered. Then the fewest replicas that must suffice have to catch up and answer.
 */

import { isBusy } from '../../../core/sim/clients.ts';
import { type Acts, isUp } from '../../attack/situation.ts';
import { payment } from '../../swarm/draw/draw-faults.ts';
import { advanceAtMost, awaitRecovery, type Ending } from '../advance.ts';
import { haveConverged } from '../demands/miners.ts';
import { drawEarlyDeliveries } from '../early.ts';
import { drawSpare, healExcept, watchRecovery } from '../ending.ts';
import { changeMembers } from '../faults.ts';
import { limits } from '../limits.ts';
import { type DeepSituation, listExecutedSlots, listHonest, type Strategy } from '../situation.ts';
import { type Attack, drift, missSlots, waitFor } from './drift.ts';
import { drawHindrances, drawRestarts, restartAll } from './hindrances.ts';

export async function attackRecovery(
  situation: DeepSituation,
  begin: Acts,
  lies: readonly Strategy[],
): Promise<Ending> {
  const { rng } = situation;
  const victim = rng.pick('victim', listHonest(situation));
  const attack: Attack = { ...situation, victim, background: [...lies, ...drawEarlyDeliveries(situation)] };
  await open(attack, begin);
  await drift(attack);
  if (rng.chance('drifts-further', situation.setting.known.cluster.work ? 0.6 : 0.15))
    await missSlots(attack, [{ do: 'lift' }, ...pay(attack)]);
  await watchTrafficSometimes(attack);
  await hinderRecovery(attack);

  // A request would wake a replica that rests too early, so the next one comes only after the recovery.
  let ending = await settle(attack, healExcept(attack, drawSpare(attack, victim)));
  if (ending === 'recovered' && rng.chance('pays-again', 0.4)) ending = await settle(attack, pay(attack));
  if (ending === 'recovered' && rng.chance('swaps-spare', 0.12))
    ending = await settle(attack, swapSpare(attack));
  if (ending === 'recovered') await watchTrafficSometimes(attack);
  return ending;
}

/** The drift begins at the start, in the middle of the first requests, or with new ones after them. */
async function open(attack: Attack, begin: Acts): Promise<void> {
  const { rng, harness, setting, background } = attack;
  const events = rng.pick('opening', [
    0,
    0,
    rng.whole('opening-events', 1, limits.lastEvents),
    limits.stepEvents,
  ]);
  const isAnswered = (): boolean => !harness.engine.state.clients.some(isBusy);
  await advanceAtMost(attack, events, begin, background, isAnswered);
  const change = setting.scenario.protocol.weights ? changeMembers(attack).begin : [];
  const requests = [...change, ...(isAnswered() ? pay(attack) : [])];
  if (requests.length > 0) await advanceAtMost(attack, 0, requests, []);
}

async function hinderRecovery(attack: Attack): Promise<void> {
  const { rng, victim, background } = attack;
  const down = rng.chance('crashes-first', 0.7) ? drawSpare(attack, victim) : [];
  const stopped = [...new Set([...down, ...drawRestarts(attack)])].filter((id) => isUp(attack, id));
  const crashes: Acts = stopped.map((replica) => ({ do: 'crash', replica }));
  // A message that is still on its way could tell a replica what it has forgotten.
  const outage = rng.chance('outage', 0.8) ? attack.setting.scenario.network.delayMs.max * 2_000 : 0;
  await waitFor(attack, crashes, outage);
  const hasRecovered = watchRecovery(attack);
  const strategies = [...drawHindrances(attack, down), ...background];
  await advanceAtMost(attack, limits.hinderedEvents, healExcept(attack, down), strategies, hasRecovered);
}

/** The spare replicas return and others crash, so those that have recovered must pass on what they know. */
function swapSpare(attack: Attack): Acts {
  const returning = listHonest(attack).find((id) => !isUp(attack, id));
  const spare = drawSpare(attack, returning);
  const restarted = drawRestarts(attack).filter((id) => isUp(attack, id) && !spare.includes(id));
  return [...healExcept(attack, spare), ...restartAll(restarted), ...pay(attack)];
}

/** Several payments take the replicas past the end of a small window. */
function pay({ rng, setting }: Attack): Acts {
  const length = setting.known.spec?.values ? 0 : rng.pick('payments', [1, 1, 1, 3]);
  return Array.from({ length }, () => ({ do: 'submit', row: payment, client: 0 }));
}

/** No verdict waits for miners after a fork, so the run goes on for the sake of their demand. */
async function settle(attack: Attack, first: Acts): Promise<Ending> {
  const { harness, setting, background } = attack;
  if (setting.known.cluster.work === undefined) return awaitRecovery(attack, first, background);
  const { state } = harness.engine;
  const isDone = (): boolean => haveConverged(state) && !state.clients.some(isBusy);
  await advanceAtMost(attack, limits.waitEvents, first, background, isDone);
  return isDone() ? 'recovered' : 'cut-short';
}

/** Rising traffic shows only if the adversary keeps still for some seconds. */
async function watchTrafficSometimes(attack: Attack): Promise<void> {
  const { state } = attack.harness.engine;
  const slots = listExecutedSlots(attack);
  const isKeptBehind = state.rules.length > 0 && Math.max(...slots) > Math.min(...slots) + 1;
  if (!attack.rng.chance('watches-traffic', isKeptBehind ? 0.7 : 0.03)) return;
  const end = state.now + limits.watchUs;
  await advanceAtMost(attack, limits.waitEvents, [], [], () => state.now >= end);
}
