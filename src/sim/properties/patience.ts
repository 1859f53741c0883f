/** How long an `eventually` property waits before it reports a violation, and how it explains the wait. */

import { type Electorate, liarsTolerated } from '../../kernel/cluster.ts';
import type { ClientId, ReplicaId, TimeUs } from '../../kernel/ids.ts';
import { areEqual, weightOf } from '../../kernel/members.ts';
import type { Goal, PropertyConfig, WaitConditions, WaitConfig } from '../../kernel/protocol.ts';
import { membersFrom, trustedBy } from '../membership.ts';
import type { TraceWorld } from '../trace-world.ts';
import type { Explain, Reason } from './shared.ts';

export interface Patience {
  /** The longest wait in a good network, in µs. */
  bound(wait: Omit<WaitConfig, keyof PropertyConfig>): TimeUs;
  /** Called when a wait has become too long, for the reason at that moment. */
  readonly explain: Explain;
}

/** Why the protocol promises no progress with these connected replicas, in a clause; null if it does. */
export function hindranceOf(
  world: TraceWorld,
  connected: readonly ReplicaId[],
  client?: ClientId,
): string | null {
  const { cluster } = world;
  const slot = 1 + Math.max(0, ...connected.map(world.executedSlot));
  for (const members of membersFrom(world.membership, slot, cluster)) {
    const found = hindranceAmong(members, world, weightOf(members, connected));
    if (found !== null) return found;
  }
  if (client === undefined || cluster.members?.weighted !== true) return null;
  const trusted = trustedBy(world.membership, client, cluster);
  const isHeard = trusted === world.membersAt(slot) || weightOf(trusted, connected) > trusted.faults;
  return isHeard ? null : `${client} knows only earlier members, and too few of them can answer`;
}

function hindranceAmong(members: Electorate, world: TraceWorld, connected: number): string | null {
  const { cluster } = world;
  const { total, faults, quorum } = members;
  const everyone = [...members.weights.keys()];
  const wrong = weightOf(
    members,
    everyone.filter((replica) => !world.isCorrect(replica)),
  );
  const liars = everyone.filter(world.hasLied);
  // Where replicas believe each other, a liar needs no vote to do harm.
  const lied = cluster.model === 'crash' ? liars.length : weightOf(members, liars);
  const enough = cluster.enough?.(total, faults) ?? quorum;
  const areTooMany = wrong > faults || lied > liarsTolerated(cluster, total);
  if (connected >= enough && !areTooMany) return null;
  if (connected >= quorum && areTooMany) {
    if (wrong <= faults) return `${lied} lied, which the protocol does not tolerate`;
    const who = areEqual(members) ? `${wrong} replicas` : `members with ${wrong} votes`;
    return `${who} are not correct, more than f = ${faults}`;
  }
  const needed = connected < quorum ? quorum : enough;
  const who = areEqual(members)
    ? `fewer than ${needed} correct replicas`
    : `correct members with fewer than ${needed} votes`;
  return `${who} are up and connected, without loss, with each other and the client`;
}

export function conditionsNow(world: TraceWorld): WaitConditions {
  let liars = 0;
  for (let replica = 0; replica < world.replicas; replica++) if (!world.isCorrect(replica)) liars++;
  return { longestTimer: world.longestTimer(), longestDelay: world.longestDelay(), liars };
}

/** The reason of the first of these replicas that cannot reach the goal yet. */
export function explanation(replicas: readonly ReplicaId[], goal: Goal, explain: Explain): Reason | null {
  for (const replica of replicas) {
    const reason = explain(replica, goal);
    if (reason !== null) return reason;
  }
  return null;
}
