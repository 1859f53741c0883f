/**
 * A run in which a leader is cut off and replaced, but still has a client. That client asks it for a payment,
 * a balance or a change of the members, while another client is served by the new leader. This needs a
 * protocol that elects a leader without waiting for a request.
 */

import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { type Envelope, envelopeId } from '../../../core/kernel/trace.ts';
import { limits } from '../limits.ts';
import { type Acts, type AdversarySituation, allReplicas } from '../situation.ts';
import { advance, canGoOn, dropAll, filterByHue, isolate } from './network.ts';

const oldClient = 0;
const newClient = 1;
/** The new client's request pays into this account. */
const paidAccount = 3;

export async function deposeLeader(situation: AdversarySituation): Promise<void> {
  const { harness, rng } = situation;
  const all = allReplicas(situation);
  const isServed = (client: number) => !harness.engine.state.clients[client]?.outstanding;
  const operation = rng.pick('operation', ['payment', 'payment', 'payment', 'read', 'members'] as const);

  const cuts = harness.parts.plan.clients.flatMap(
    ({ id: from }): Acts => all.map((to) => ({ do: 'cut', from, to })),
  );
  const oldLeader = await waitForLeader(situation, cuts, all);
  if (oldLeader === undefined) return;
  const others = all.filter((id) => id !== oldLeader);

  let request = connectClient(oldClient, oldLeader);
  if (operation !== 'payment') {
    // A client makes one request at a time, so its payment must be answered first.
    await runUntil(situation, request, () => isServed(oldClient));
    if (operation === 'read') await readWithLateAnswers(situation, oldLeader);
    request = operation === 'members' ? removeMembers(situation, others) : [];
  }
  const lateEnd = afterTimeouts(situation, operation === 'read' ? limits.lateTimeouts + 1 : 0);
  const newLeader = await waitForLeader(situation, [...isolate(situation, oldLeader), ...request], others);
  if (newLeader === undefined) return;

  if (operation === 'payment') {
    // The old leader returns with an entry of its own, and misses the proposals that would replace it.
    const deaf = rng.pick('deaf', [[oldLeader], all]);
    await runForTimeout(situation, [{ do: 'heal' }, ...cuts], [oldLeader]);
    await runForTimeout(situation, connectClient(newClient, newLeader), deaf);
  } else {
    await runUntil(situation, connectClient(newClient, newLeader), () => isServed(newClient));
    await runForTimeout(situation, [{ do: 'read', account: paidAccount, client: oldClient }], []);
    await runUntil(situation, [], () => harness.engine.state.now > lateEnd);
  }
}

/** One follower's answers to this read are held back, so that they may arrive during the next read. */
async function readWithLateAnswers(situation: AdversarySituation, leader: ReplicaId): Promise<void> {
  const { engine, parts } = situation.harness;
  const slow = allReplicas(situation).findLast((id) => id !== leader);
  const byMs = (limits.lateTimeouts * parts.plan.options.requestTimeout) / 1000;
  let acts: Acts = [{ do: 'read', account: paidAccount, client: oldClient }];
  while (canGoOn(situation) && (acts.length > 0 || engine.state.clients[oldClient]?.outstanding)) {
    const inFlight = await advance(situation, acts);
    const late = inFlight.filter(({ from, to }) => from === slow && to === leader);
    acts = late.map((envelope) => ({ do: 'delay', message: envelopeId(envelope), byMs }));
  }
}

function connectClient(client: number, to: ReplicaId): Acts {
  return [
    { do: 'mend', from: `c${client}`, to },
    { do: 'retry', client, to },
  ];
}

/** Asks to remove as many of these replicas as the protocol allows in one change. */
function removeMembers({ harness }: AdversarySituation, replicas: readonly ReplicaId[]): Acts {
  const { members } = harness.parts.manifest.cluster;
  if (members === undefined) return [];
  const removed = members.joint || members.weighted ? replicas : replicas.slice(0, 1);
  return [{ do: 'members', set: removed.map((replica) => ({ replica, weight: 0 })), client: oldClient }];
}

/** Undefined if none of the candidates has come to lead when the run ends. */
async function waitForLeader(
  situation: AdversarySituation,
  acts: Acts,
  candidates: readonly ReplicaId[],
): Promise<ReplicaId | undefined> {
  const { host, manifest, plan } = situation.harness.parts;
  const { replicas, faults, options } = plan;
  const leads = (self: ReplicaId) =>
    manifest
      .glyph(host.lastMemory(self).protocol, { replicas, faults, options, self })
      .leaders.includes(self);
  const end = afterTimeouts(situation, limits.electionTimeouts);
  await runUntil(situation, acts, () => candidates.some(leads) || situation.harness.engine.state.now > end);
  return candidates.find(leads);
}

function afterTimeouts({ harness }: AdversarySituation, count: number): number {
  return harness.engine.state.now + count * harness.parts.plan.options.requestTimeout;
}

function runForTimeout(situation: AdversarySituation, acts: Acts, deaf: readonly ReplicaId[]): Promise<void> {
  const end = afterTimeouts(situation, 1);
  return runUntil(situation, acts, () => situation.harness.engine.state.now > end, deaf);
}

/** @param deaf the replicas that get no proposals in the meantime */
async function runUntil(
  situation: AdversarySituation,
  first: Acts,
  isDone: () => boolean,
  deaf: readonly ReplicaId[] = [],
): Promise<void> {
  const isLost = ({ to }: Envelope) => deaf.some((id) => id === to);
  let acts = first;
  while (canGoOn(situation)) {
    const inFlight = await advance(situation, acts);
    acts = dropAll(filterByHue(situation, inFlight, 'proposal').filter(isLost));
    if (acts.length === 0 && isDone()) return;
  }
}
