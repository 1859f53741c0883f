/** Finds the commands that take back the corruption of a replica's memory. */
import { hasTrait } from '../../core/kernel/commands/traits.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import type { SingleCommand } from '../../core/scenario/operators.ts';
import { type ActionKind, actionKind } from '../frames/action-kind.ts';
import type { FaultCommand, Frame } from '../frames/frame.ts';
import type { PageRun } from '../run/page-run.ts';

/** What `corrupt` adds if it names no amount, in smallest units. */
export const DEFAULT_DELTA = 1_000_000;

/** Empty if the damage has been taken back. Null if the replica's present process was not corrupted. */
export function listRepairs(
  { recording: { log } }: PageRun,
  cursor: number,
  replica: ReplicaId,
): readonly FaultCommand[] | null {
  const damage: FaultCommand[] = [];
  for (const { index, command, refused } of log.commands.slice().toReversed()) {
    if (index >= cursor || refused !== null || !('replica' in command) || command.replica !== replica)
      continue;
    if (hasTrait(command, 'stopsReplica')) break;
    if (command.do !== 'corrupt' || command.disk) continue;
    damage.push(command);
    // The protocol has healed all earlier damage.
    if (!log.standingAt(index)?.faults.damaged.includes(replica)) break;
  }
  return damage.length === 0 ? null : listInverses(damage);
}

/** One command for each balance that the damage leaves changed. */
function listInverses(damage: readonly FaultCommand[]): readonly FaultCommand[] {
  return [...groupBy(damage, ({ account, asset }) => `${account} ${asset}`).values()].flatMap((same) => {
    const { at: _at, after: _after, ...command } = same[0];
    const delta = same.reduce((sum, part) => sum - Number(part.delta ?? DEFAULT_DELTA), 0);
    return delta === 0 ? [] : { ...command, delta };
  });
}

/**
 * Among the commands that corrupt one replica, the last action, if it takes back all the damage before it.
 */
export function findRepair(commands: readonly SingleCommand[]): readonly SingleCommand[] {
  const damage = commands.filter((command) => command.do === 'corrupt');
  const isUndone = listInverses(damage).length === 0;
  return isUndone ? damage.slice(damage.findLastIndex(({ joins }) => !joins)) : [];
}

/** The kind of a command at the cursor. A corruption that takes back an earlier one is a repair. */
export function kindAt(run: PageRun, cursor: number, command: FaultCommand): ActionKind | undefined {
  const { replica, account, asset, delta, disk } = command;
  if (command.do !== 'corrupt' || disk || typeof replica !== 'number') return actionKind(command);
  const isRepair = listRepairs(run, cursor, replica)?.some(
    (repair) => repair.account === account && repair.asset === asset && repair.delta === delta,
  );
  return isRepair ? 'repair' : 'corruption';
}

/** A repaired replica no longer looks corrupted. The verdicts still count it as faulty for a while. */
export function withRepairs(run: PageRun, frame: Frame): Frame {
  if (!frame.replicas.some(({ corrupted }) => corrupted)) return frame;
  const replicas = frame.replicas.map((replica) => {
    const repairs = replica.corrupted ? listRepairs(run, frame.cursor, replica.id) : null;
    return repairs === null ? replica : { ...replica, corrupted: repairs.length > 0, repairs };
  });
  return { ...frame, replicas };
}
