/** Decides whether a wait goes on after a change. Nothing unrelated may restart it, or it would never end. */
import { hasTrait } from '../../kernel/commands/traits.ts';
import type { ClientId, Endpoint } from '../../kernel/ids.ts';
import { parseMessageEnds, type TraceEvent } from '../../kernel/trace.ts';
import { limits } from '../limits.ts';
import { connectedGroups, type ReplicaGroup } from '../world/connected.ts';
import { hasNewHit } from '../world/rule-hits.ts';
import type { TraceWorld } from '../world/trace-world.ts';
import { whyProgressNotPromised } from './liveness-conditions.ts';

/**
 * True if a user has interfered with a message, a link or a timer that the wait may depend on. No replica is
 * to blame for that delay.
 * @param client the client that waits, if one does
 */
export function restartsWait(event: TraceEvent, world: TraceWorld, client?: ClientId): boolean {
  if (hasNewHit(world.ruleHits(), event)) return true;
  if (event.kind !== 'command' || event.refused !== null) return false;
  const { command } = event;
  const isNeeded = (end: Endpoint): boolean =>
    typeof end === 'number' ? !world.hasLied(end) : end === client;
  if (command.do === 'expire') return isNeeded(command.replica);
  if (command.do === 'drop' || command.do === 'delay')
    return parseMessageEnds(command.message).every(isNeeded);
  // Even the link of a liar may carry the messages of others.
  if (command.do === 'link')
    return [command.from, command.to].every((end) => typeof end === 'number' || end === client);
  return hasTrait(command, 'restartsWait');
}

/** The parts of these groups that are still up and connected, and are enough for progress. */
export function findLastingGroups(
  groups: readonly ReplicaGroup[],
  world: TraceWorld,
  client?: ClientId,
): readonly ReplicaGroup[] {
  const parts = groups.flatMap((group) => connectedGroups(world, group, client));
  const different = [...new Map(parts.map((part) => [part.join(), part])).values()].slice(0, limits.groups);
  return different.filter((part) => whyProgressNotPromised(world, part, client) === null);
}
