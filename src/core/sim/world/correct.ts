/**
 * Decides which replicas are correct. A replica that lied is never correct again. A damaged state excludes a
 * replica from verdicts about state until it agrees with a certified checkpoint or, in a protocol without
 * checkpoints, with the state of an undamaged replica. A replica that lost its disk counts towards f, and its
 * votes are not judged, until nothing that it signed before can matter; the protocol decides when
 * (src/core/kernel/verdicts/lost-disk.ts). A crash, a pause or a cut leaves a replica correct.
 */
import type { Digest, Slot, View } from '../../kernel/ids.ts';
import type { Applied } from '../../kernel/input.ts';
import type { LostDiskRule, LostProgress, Regained } from '../../kernel/verdicts/lost-disk.ts';

/** The standing of one replica; immutable. */
export interface FaultStatus {
  /** True if the replica was ever told to lie, unless it was stopped before it used the lie. */
  readonly lied: boolean;
  /** The roots of a damaged state since the damage, by slot. Null for an undamaged state. */
  readonly damaged: ReadonlyMap<Slot, Digest> | null;
  /** True if a state on its disk was damaged. That matters only when a new process reads it. */
  readonly hasBadDisk?: boolean;
  /** True if a new process has refused that state, and has no other one yet. */
  readonly refusedDisk?: boolean;
  /** These two stay true after a repair. */
  readonly wasDamaged?: true;
  readonly hasLostDisk?: true;
  /** How far the replica had got before it lost its disk. Null while its votes are judged. */
  readonly forgotten: LostProgress | null;
  /** The highest stable checkpoint that the replica announced with its current disk. */
  readonly stable: Slot;
  readonly regained: Regained;
}

const nothing: Regained = { stable: 0, view: 0, decidedView: 0, decided: 0 };

export const honest: FaultStatus = {
  lied: false,
  damaged: null,
  forgotten: null,
  stable: 0,
  regained: nothing,
};

/**
 * True if the replica runs the protocol's own code. Its decisions are then judged, even after a lost disk: a
 * decision needs a certificate, and with at most f faulty replicas no slot has certificates for two values.
 */
export function isHonest(standing: FaultStatus | undefined): boolean {
  return standing !== undefined && !standing.lied;
}

/** True if its votes are judged too and it does not count towards f. False for an unknown replica. */
export function isCorrect(standing: FaultStatus | undefined): boolean {
  return isHonest(standing) && standing?.forgotten === null;
}

/** True if the replica is honest and its state undamaged, so that its state and its results are judged. */
export function isStateCorrect(standing: FaultStatus | undefined): boolean {
  return isHonest(standing) && standing?.damaged === null;
}

export function wasFaulty({ lied, wasDamaged, hasLostDisk }: FaultStatus = honest): boolean {
  return wasDamaged ?? hasLostDisk ?? lied;
}

export function afterLie(standing: FaultStatus): FaultStatus {
  return standing.lied ? standing : { ...standing, lied: true };
}

export function afterDamage(standing: FaultStatus): FaultStatus {
  return { ...standing, damaged: new Map(), wasDamaged: true };
}

/** The replica believes nothing false, so all verdicts go on judging it. */
export function afterRefusedDisk(standing: FaultStatus): FaultStatus {
  return { ...afterRecovery(standing), refusedDisk: true };
}

/** The replica has restored a state or executed a slot. */
export function afterNewState(standing: FaultStatus): FaultStatus {
  return standing.refusedDisk ? { ...standing, refusedDisk: false } : standing;
}

/**
 * The replica may have voted up to its old high water mark h + L and in its old view. After several losses,
 * the highest numbers count.
 */
export function afterLostDisk(standing: FaultStatus, windowSlots: number): FaultStatus {
  const { stable, regained, damaged } = standing;
  const before = standing.forgotten ?? { slot: 0, view: 0 };
  const forgotten = {
    slot: Math.max(before.slot, stable + windowSlots),
    view: Math.max(before.view, regained.view),
  };
  return {
    ...standing,
    forgotten,
    stable: 0,
    regained: nothing,
    damaged: damaged && new Map(),
    hasBadDisk: false,
    hasLostDisk: true,
  };
}

/** The replica sent a message that commits it to a view. */
export function afterView(standing: FaultStatus, view: View): FaultStatus {
  const { regained } = standing;
  return view <= regained.view ? standing : { ...standing, regained: { ...regained, view } };
}

/** The replica voted. In a view below its old one, the vote may contradict one that it has forgotten. */
export function afterVote(standing: FaultStatus, { slot, view }: { slot: Slot; view: View }): FaultStatus {
  const { forgotten } = standing;
  if (forgotten === null || view >= forgotten.view || slot <= forgotten.slot) return standing;
  return { ...standing, forgotten: { ...forgotten, slot } };
}

/** The replica executed a slot that was decided in this view. */
export function afterDecision(
  standing: FaultStatus,
  { slot, view }: { readonly slot: Slot; readonly view: View },
  rule: LostDiskRule,
): FaultStatus {
  const { forgotten, regained } = standing;
  if (forgotten === null || (view <= regained.decidedView && slot <= regained.decided)) return standing;
  const decidedView = Math.max(view, regained.decidedView);
  const decided = Math.max(slot, regained.decided);
  return refreshStatus({ ...standing, regained: { ...regained, decidedView, decided } }, rule);
}

function refreshStatus(standing: FaultStatus, rule: LostDiskRule): FaultStatus {
  const { forgotten, regained } = standing;
  const isOver = forgotten !== null && rule.isOver(forgotten, regained);
  return isOver ? { ...standing, forgotten: null } : standing;
}

/** A new process executes again, so the damaged roots of the old one say nothing about its state. */
export function afterRecovery(standing: FaultStatus): FaultStatus {
  return standing.damaged === null ? standing : { ...standing, damaged: new Map() };
}

/** Records the roots of a damaged state. Slots below the stable checkpoint are not needed. */
export function afterApplied(standing: FaultStatus, applied: readonly Applied[]): FaultStatus {
  if (standing.damaged === null || applied.length === 0) return standing;
  const damaged = new Map<Slot, Digest>();
  for (const [slot, root] of standing.damaged) if (slot >= standing.stable) damaged.set(slot, root);
  for (const { slot, root, cause } of applied) {
    if (cause === 'execute') continue;
    if (cause === 'restore') for (const later of [...damaged.keys()]) if (later > slot) damaged.delete(later);
    damaged.set(slot, root);
  }
  return { ...standing, damaged };
}

/** Heals a state in a protocol without checkpoints, once an undamaged replica has had the same one. */
export function afterEqualState(standing: FaultStatus): FaultStatus {
  return standing.damaged === null ? standing : { ...standing, damaged: null };
}

/** Handles a checkpoint that became stable at this replica. */
export function afterStable(
  standing: FaultStatus,
  { slot, root }: { readonly slot: Slot; readonly root: Digest },
  certified: Certified,
  rule: LostDiskRule,
): FaultStatus {
  const stable = Math.max(standing.stable, slot);
  const { damaged, regained } = standing;
  if (!certified.signed) return { ...standing, stable };
  const healed = damaged !== null && certified.root === root && damaged.get(slot) === root;
  const proved = { ...regained, stable: Math.max(regained.stable, slot) };
  return refreshStatus({ ...standing, stable, damaged: healed ? null : damaged, regained: proved }, rule);
}

/** What is known of a checkpoint independently of the replica that announces it. */
export interface Certified {
  /** True if the certificate has a quorum of votes, and enough of them were really sent. */
  readonly signed: boolean;
  /** The root that replicas with an undamaged state reached at this slot. */
  readonly root: Digest | undefined;
}
