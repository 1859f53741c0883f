/** `let R0 deceive R3`: the lie that a challenge builds up, one victim at a time. */
import { hasTrait } from '../../../../core/kernel/commands/traits.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { endpointNames } from '../../../../core/text/names.ts';
import type { Intervention } from '../../../../session/branches/intervention.ts';
import type { Frame } from '../../../../session/frames/frame.ts';

/** By liar, the replicas that it lies to. */
export type ComposedDeception = ReadonlyMap<ReplicaId, readonly ReplicaId[]>;

/** Null if that changes nothing. */
export function withVictims(
  before: ComposedDeception,
  liar: ReplicaId,
  victims: readonly ReplicaId[],
  lies: boolean,
): ComposedDeception | null {
  const old = before.get(liar) ?? [];
  const kept = old.filter((id) => !victims.includes(id));
  const now = lies ? [...kept, ...victims.filter((id) => id !== liar)].sort((a, b) => a - b) : kept;
  return now.length === old.length ? null : new Map(before).set(liar, now);
}

/** With the leader, the liars tell two orders of the payments. Without it, they can only vote falsely. */
export function deceitCommands(
  deceit: ComposedDeception,
  frame: Frame,
  isOneSlot: boolean,
): readonly Intervention[] {
  const liars = [...deceit.keys()];
  return [...deceit].map(([replica, b]) => {
    const others = frame.replicas.map(({ id }) => id).filter((id) => id !== replica && !b.includes(id));
    if (!hasLeader(deceit, frame)) return { do: 'behave', replica, as: 'equivocate', a: others, b };
    const a = others.filter((id) => !liars.includes(id));
    return {
      do: 'behave',
      replica,
      as: 'collude',
      with: others.filter((id) => liars.includes(id)),
      a,
      b,
      ...(isOneSlot && { upTo: 1 }),
    };
  });
}

export function deceitWords(deceit: ComposedDeception, frame: Frame): string {
  const lie = hasLeader(deceit, frame)
    ? 'the payments in a different order'
    : 'votes for something that was not proposed';
  const told = [...deceit].map(([liar, victims]) => `R${liar} lies to ${endpointNames(victims)}.`);
  return `${told.join(' ')} A replica that is lied to receives ${lie}.`;
}

function hasLeader(deceit: ComposedDeception, { replicas }: Frame): boolean {
  return [...deceit.keys()].some((id) => replicas[id]?.glyph?.leaders.includes(id));
}

/** The replicas that these commands make lie, corrupt or wipe. */
export function findLiars(commands: readonly Intervention[]): readonly ReplicaId[] {
  const lies = commands.filter((command) =>
    command.do === 'behave' ? command.as !== 'honest' : hasTrait(command, 'damagesState'),
  );
  return [...new Set(lies.map(({ replica }) => Number(replica)))];
}
