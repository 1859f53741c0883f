/** What the page and the engine share about the sandbox's tools in a challenge. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import type { FaultCommand } from '../../../../session/frames/frame.ts';
import type { PlayerTurn } from './challenge-state.ts';

/**
 * A hand-in holds only the names of its moves, so its `rules` cover this number. Raise it if a released tool
 * plans other commands, or names its moves differently (docs/internals/releases.md).
 */
export const TOOLS_VERSION = 1;

/** The move that separates these replicas from all others. */
export function formatPartition(side: readonly ReplicaId[]): PlayerTurn {
  const names = side.toSorted((a, b) => a - b).map((id) => `R${id}`);
  return `Cut off ${names.join(', ')}`;
}

/** Empty for any other turn. */
export function parsePartition(turn: PlayerTurn): readonly ReplicaId[] {
  const side = [...new Set(turn.match(/\d+/g)?.map(Number))];
  return formatPartition(side) === turn ? side : [];
}

/** The smaller of the two sides that a partition or some cuts make. Empty unless they make exactly two. */
export function findSide(commands: readonly FaultCommand[], replicas: number): readonly ReplicaId[] {
  const ids = Array.from({ length: replicas }, (_, id) => id);
  const isCut = (a: ReplicaId, b: ReplicaId): boolean =>
    commands.some(({ do: name, from, to, groups }) =>
      Array.isArray(groups)
        ? !groups.some((group) => group.includes(a) && group.includes(b))
        : name === 'cut' && from === a && to === b,
    );
  const far = ids.filter((id) => id > 0 && isCut(0, id));
  const near = ids.filter((id) => !far.includes(id));
  const isClean = ids.every((a) =>
    ids.every((b) => a === b || isCut(a, b) === (far.includes(a) !== far.includes(b))),
  );
  if (!isClean) return [];
  return near.length <= far.length ? near : far;
}
