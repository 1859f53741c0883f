/**
 * NEWVIEW_PRESERVES: a value that a correct replica decided in an earlier view is proposed again in every
 * later view that a correct replica installs, unless a proven checkpoint covers its slot.
 */

import {
  type AlwaysRule,
  type Commit,
  type Digest,
  type Hex,
  type Message,
  type ReplicaEvent,
  type ReplicaId,
  type Slot,
  type SlotMap,
  stated,
  type View,
  type Violation,
} from '../../kit/index.ts';
import type { NewView, ViewChange } from '../messages.ts';
import { correctEffects, nullDigest, valueSaid } from './reading.ts';

interface Decided {
  readonly replica: ReplicaId;
  readonly view: View;
  readonly digest: Digest;
}

interface InstalledView {
  readonly replica: ReplicaId;
  readonly view: View;
  readonly minSlot: Slot;
  readonly proposed: ReadonlyMap<Slot, Digest>;
}

interface ViewMemory {
  /** The decision of the earliest view per slot. */
  readonly commits: SlotMap<Decided>;
  /** The NEW-VIEWs that correct replicas installed, by signature. A liar may sign several for one view. */
  readonly views: Map<Hex, InstalledView>;
}

/** Compares every decision with the NEW-VIEWs of later views. */
export function newViewPreserves(quorum: number): AlwaysRule<ViewMemory> {
  return {
    id: 'pbft/newview-preserves',
    promise: 'Every NEW-VIEW proposed again what honest replicas had decided in earlier views.',
    reads: ['NEW-VIEW', 'commit'],
    judge(memory, event, world) {
      const effects = correctEffects(event, world);
      const message = effects.length === 0 ? null : findInstalled(event as ReplicaEvent);
      if (message !== null) {
        const installed = readNewView(message, (event as ReplicaEvent).replica, quorum);
        memory.views.set(message.signature, installed);
        for (let slot = installed.minSlot + 1; slot <= memory.commits.lastSlot; slot++) {
          const commit = memory.commits.get(slot);
          const lost = commit && compare(slot, commit, installed);
          if (lost) return lost;
        }
      }
      for (const effect of effects) {
        const lost = effect.kind === 'commit' ? decidedNow(memory, effect, event as ReplicaEvent) : null;
        if (lost) return lost;
      }
      return null;
    },
  };
}

/** The NEW-VIEW that this event sent, or received without refusing it. */
function findInstalled({ input, effects }: ReplicaEvent): NewView | null {
  for (const effect of effects) {
    if (effect.kind === 'broadcast' && effect.message.type === 'NEW-VIEW') return effect.message as NewView;
  }
  const taken: Message | null = input.kind === 'message' ? input.envelope.message : null;
  if (taken?.type !== 'NEW-VIEW') return null;
  // Installing a view releases the messages that were kept for it, and these may be refused.
  const isRefused = effects.some((effect) => effect.kind === 'refuse' && effect.kept === undefined);
  return isRefused ? null : (taken as NewView);
}

function readNewView(
  { view, changes, proposals }: NewView,
  replica: ReplicaId,
  quorum: number,
): InstalledView {
  const proved = changes.filter((change) => provers(change) >= quorum);
  const minSlot = proved.reduce((max, change) => Math.max(max, change.stableSlot), 0);
  return { replica, view, minSlot, proposed: new Map(proposals.map(({ slot, digest }) => [slot, digest])) };
}

/** The number of different replicas whose CHECKPOINTs in a VIEW-CHANGE prove its stable slot. */
function provers({ stableSlot, checkpoints }: ViewChange): number {
  const own = checkpoints.filter(
    ({ slot, digest }) => slot === stableSlot && digest === checkpoints[0]?.digest,
  );
  return new Set(own.map(({ replica }) => replica)).size;
}

function decidedNow(
  { commits, views }: ViewMemory,
  { slot, view, digest }: Commit,
  { replica }: ReplicaEvent,
): Violation | null {
  const commit = { replica, view, digest: digest ?? nullDigest };
  const before = commits.get(slot);
  if (before !== undefined && before.view <= view) return null;
  commits.set(slot, commit);
  for (const installed of views.values()) {
    const lost = compare(slot, commit, installed);
    if (lost) return lost;
  }
  return null;
}

function compare(slot: Slot, commit: Decided, installed: InstalledView): Violation | null {
  if (commit.view >= installed.view || slot <= installed.minSlot) return null;
  const found = installed.proposed.get(slot);
  if (found === commit.digest) return null;
  const facts = stated(
    'R{first} decided {value} at slot {slot} in view {view}; ' +
      'R{second} installed view {later}, whose NEW-VIEW has {other} there.',
    {
      first: commit.replica,
      value: valueSaid(commit.digest),
      slot,
      view: commit.view,
      second: installed.replica,
      later: installed.view,
      other: found === undefined ? 'nothing' : valueSaid(found),
    },
  );
  return { replicas: [commit.replica, installed.replica], ...facts };
}
