/**
 * Shows what a crashed replica would know after recovery, by running the protocol's recovery on its disk. The
 * disk comes from the last checkpoint before the fault and the records written since.
 */

import type { Assembly } from '../../assembly/assemble.ts';
import { hasTrait } from '../../core/kernel/commands/traits.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import type { CommandEvent } from '../../core/kernel/trace.ts';
import type { ReplicaState } from '../../core/replica/replica.ts';
import { damagedDisk } from '../../core/run/disk-damage.ts';
import { ReplicaProcess } from '../../core/run/replica-process.ts';
import { toDamage } from '../../core/sim/faults.ts';
import type { Recording } from '../history/recording.ts';

export interface RecordedRun {
  readonly recording: Recording;
  readonly assembly: Assembly;
}

/** @returns null when the replica lost its disk, or did not crash before the cursor */
export function stateOnDisk(run: RecordedRun, replica: ReplicaId, cursor: number): ReplicaState | null {
  const last = run.recording.log.commands.findLast(
    (command) => command.index < cursor && hits(command, replica),
  );
  if (last === undefined || last.command.do === 'lose-disk') return null;
  return getOrInsert(known, last, () => readDisk(run, replica, last));
}

/** A ledger reaches the disk only with a checkpoint or a snapshot. */
export function hasLedgerOnDisk(
  { recording, assembly }: RecordedRun,
  replica: ReplicaId,
  cursor: number,
): boolean {
  return damagedDisk(diskAt(recording, replica, cursor, assembly), assembly.application, {}) !== null;
}

/** Cached by the last fault, because every frame asks for it while the replica is down. */
const known = new WeakMap<CommandEvent, ReplicaState | null>();

/** True if the command ended the replica's process, or changed its disk. */
function hits({ command, refused }: CommandEvent, replica: ReplicaId): boolean {
  const isFault = hasTrait(command, 'stopsReplica') || hasTrait(command, 'damagesState');
  return isFault && refused === null && command.replica === replica;
}

function readDisk(
  { recording, assembly }: RecordedRun,
  replica: ReplicaId,
  { index, at }: CommandEvent,
): ReplicaState | null {
  const runner = new ReplicaProcess(assembly, replica);
  runner.saved = { state: null, disk: diskAt(recording, replica, index + 1, assembly), behaviour: null };
  runner.control({ do: 'recover', replica });
  return runner.shown(at);
}

function diskAt(
  recording: Recording,
  replica: ReplicaId,
  cursor: number,
  { application }: Assembly,
): Map<string, unknown> {
  const checkpoint = recording.checkpointBefore(cursor);
  let disk = new Map(checkpoint.processes[replica]?.disk);
  for (const event of recording.slice(checkpoint.cursor, cursor)) {
    if (event.kind === 'command' && hits(event, replica)) {
      const { command } = event;
      if (command.do === 'lose-disk') disk = new Map();
      if (command.do !== 'corrupt' || command.disk !== true) continue;
      const damaged = damagedDisk(disk, application, toDamage(command));
      if (damaged !== null) disk = new Map(damaged.disk);
    }
    if (event.kind !== 'replica' || event.replica !== replica) continue;
    for (const effect of event.effects) {
      if (effect.kind !== 'persist') continue;
      if (effect.value === null) disk.delete(effect.key);
      else disk.set(effect.key, effect.value);
    }
  }
  return disk;
}
