/** Moves a lie or a corruption to another replica. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { endpointName } from '../../../core/text/names.ts';
import type { NewAction } from '../../branches/without/replay.ts';
import { type Choice, createOption, type FaultContext, NOTHING_AFFECTED, toPlace } from './sentence.ts';

/** The command as an action of its own, at its place. */
export function repeatCommand(command: SingleCommand): NewAction {
  const { atMs: _atMs, after: _after, joins: _joins, ...body } = command;
  return { place: toPlace(command), plan: () => [body] };
}

export function replicaChoice(
  chosen: ReplicaId,
  { frame }: FaultContext,
  moveTo: (replica: ReplicaId) => readonly NewAction[],
): Choice {
  const candidates = frame.replicas.filter(
    ({ id, status, behaviour }) => id === chosen || (status !== 'crashed' && behaviour === 'honest'),
  );
  return {
    name: 'Replica',
    text: endpointName(chosen),
    listOptions: () =>
      candidates.map(({ id }) =>
        createOption(endpointName(id), id === chosen, {
          actions: moveTo(id),
          affected: { ...NOTHING_AFFECTED, replicas: [id] },
        }),
      ),
  };
}

/** The same commands, in which two replicas have changed places, also in the sides of a lie. */
export function swapReplicas(
  commands: readonly SingleCommand[],
  one: ReplicaId,
  other: ReplicaId,
): readonly NewAction[] {
  const swap = (id: unknown): unknown => {
    if (id === one) return other;
    return id === other ? one : id;
  };
  return commands.map((command) => {
    const fields = Object.entries(command).map(([name, value]: [string, unknown]) => {
      if (name === 'replica') return [name, swap(value)];
      return [name, SIDES.includes(name) && Array.isArray(value) ? value.map(swap) : value];
    });
    return repeatCommand({ ...command, ...Object.fromEntries(fields) });
  });
}

/** The parameters of lies that list replicas. */
const SIDES: readonly string[] = ['a', 'b', 'to', 'shown', 'told'];
