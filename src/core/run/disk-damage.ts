/**
 * Damages the application state on a replica's disk, which its protocol stores under `snapshot`. The damage
 * stays unnoticed until the replica reads its disk. A protocol that verifies what it reads then asks the
 * other replicas.
 */
import type { Application, Damage, Snapshot } from '../kernel/application.ts';
import { isRecord } from '../kernel/crypto/signed.ts';

export interface DamagedDisk {
  readonly disk: ReadonlyMap<string, unknown>;
  /** The change in the newest state, in words. */
  readonly note: string;
}

/**
 * A copy of the disk in which every state is damaged. Records are never changed in place, because memory and
 * messages share them.
 * @returns null when the disk holds no state, or none that can be damaged this way
 */
export function damagedDisk(
  disk: ReadonlyMap<string, unknown>,
  application: Application,
  what: Damage,
): DamagedDisk | null {
  let note: string | null = null;
  const damage = (value: unknown, depth: number): unknown => {
    if (!isRecord(value) || depth > DEPTH) return value;
    let copy: Record<string, unknown> | null = null;
    for (const [name, held] of Object.entries(value)) {
      const next = name === 'snapshot' ? broken(held) : damage(held, depth + 1);
      if (next !== held) copy = { ...(copy ?? value), [name]: next };
    }
    return copy ?? value;
  };
  const broken = (held: unknown): unknown => {
    if (application.verify(held) === null) return held;
    const corrupted = application.corrupt(held as Snapshot, what);
    note = corrupted?.note ?? note;
    return corrupted?.state ?? held;
  };
  const after = new Map([...disk].map(([key, value]) => [key, damage(value, 0)]));
  if (note === null) return null;
  const damaged = { disk: after, note };
  // A list holds spare copies, such as PBFT's signed checkpoints. They go bad too, but get no note.
  for (const [key, value] of after) {
    if (!Array.isArray(value)) continue;
    const copies = value.map((copy) => damage(copy, 0));
    after.set(key, copies);
  }
  return damaged;
}

/** A state is in the record itself or in one of its fields. */
const DEPTH = 2;
