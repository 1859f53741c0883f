/**
 * Counts which replicas voted for which of two conflicting values, using the votes that honest replicas hold.
 * The guide's text and its picture are based on this.
 */

import { valueName } from '../../../app/format/payments.ts';
import type { OperationReading } from '../../../core/kernel/application.ts';
import { surelyCorrect } from '../../../core/kernel/cluster.ts';
import type { Digest, ReplicaId, Slot } from '../../../core/kernel/ids.ts';
import type { ClientFrame, Frame } from '../../../session/frames/frame.ts';

export interface Camp {
  readonly letter: string;
  readonly digest: Digest;
  /** "25 USD to account 2" */
  readonly name: string;
  /** The first operation in the value; absent when it is not known. */
  readonly operation?: OperationReading;
  readonly voters: readonly ReplicaId[];
}

export interface Split {
  readonly replicas: number;
  readonly slot: Slot;
  /** Two camps in the order of their letters. */
  readonly camps: readonly Camp[];
  /** Number of votes that decide. */
  readonly needed: number;
  readonly vote: string;
  readonly liars: readonly ReplicaId[];
}

/** "25 USD to account 2" */
export function askedFor(request: ClientFrame['request'] | undefined): string {
  return request?.operation?.short ?? 'something';
}

/** The newest slot with two conflicting values; null if there is none. */
export function splitOf(frame: Frame): Split | null {
  const slot = Math.max(0, ...frame.contested.map((value) => (value.byView ? 0 : value.slot)));
  const values = frame.contested.filter((value) => value.slot === slot && !value.byView);
  const ring = frame.replicas.flatMap(({ glyph }) => ringAt(glyph, slot) ?? []).at(0);
  if (values.length !== 2 || ring === undefined) return null;
  const digests = values.map(({ digest }) => digest);
  const voters = votersOf(frame, slot, digests);
  return {
    replicas: frame.replicas.length,
    slot,
    camps: values.map(({ letter, digest, first }, at) => ({
      letter,
      digest,
      name: valueName(digest, frame.payments),
      ...(first !== undefined && { operation: first }),
      voters: voters[at] ?? [],
    })),
    needed: ring.threshold,
    vote: ring.label,
    liars: frame.replicas.filter(({ behaviour }) => behaviour !== 'honest').map(({ id }) => id),
  };
}

/**
 * The same lie with one replica less. A replica cannot wait for more than n − f votes, and with n = 3f two
 * such groups may have only liars in common.
 */
export function withOneFewer(split: Split, faults: number): Split {
  const replicas = split.replicas - 1;
  const needed = surelyCorrect(replicas, faults);
  const seats = Array.from({ length: replicas }, (_, id) => id);
  const liars = seats.slice(0, faults);
  const sides = [seats.slice(needed), seats.slice(faults, needed)];
  const camps = split.camps.map((camp, at) => ({ ...camp, voters: [...liars, ...(sides[at] ?? [])] }));
  return { ...split, replicas, needed, liars, camps };
}

/** The first round of votes, which includes the leader's. */
function ringAt(glyph: Frame['replicas'][number]['glyph'], slot: Slot) {
  return glyph?.slots.find((open) => open.slot === slot)?.rings[0];
}

/** Counts only what honest replicas hold, because a liar's own claims prove nothing. */
function votersOf(frame: Frame, slot: Slot, digests: readonly Digest[]): readonly (readonly ReplicaId[])[] {
  const voters = digests.map(() => new Set<ReplicaId>());
  for (const { behaviour, glyph } of frame.replicas) {
    const held = digests.indexOf(glyph?.slots.find((open) => open.slot === slot)?.digest ?? '');
    if (behaviour !== 'honest' || held < 0) continue;
    for (const [id, segment] of (ringAt(glyph, slot)?.segments ?? []).entries()) {
      if (segment === 'none') continue;
      if (segment !== 'other') voters[held]?.add(id);
      if (segment === 'other' || segment === 'double') voters[1 - held]?.add(id);
    }
  }
  return voters.map((camp) => [...camp].sort((a, b) => a - b));
}
