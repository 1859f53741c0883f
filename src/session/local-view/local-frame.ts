/** Reduces a frame to what one replica knows. A crashed, a slow and a cut-off replica look alike. */

import { createElectorate } from '../../core/kernel/cluster.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { areEqual, membersWith } from '../../core/kernel/members.ts';
import type { RingSegment, SlotGlyph } from '../../core/kernel/present.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { type Faulty, noFaults, summariseFaults } from '../../core/kernel/verdicts/tolerance.ts';
import type { ClientFrame, ContestedValue, Flight, Frame, LastHeard, ReplicaFrame } from '../frames/frame.ts';

/** What the viewer knows about each replica. Its own entry is not used. */
export interface LocalKnowledge {
  readonly viewer: ReplicaId;
  readonly heard: readonly (LastHeard | null)[];
  /** Its own messages that may still be in flight, as far as it can know. */
  readonly sent: readonly Flight[];
  /** The replicas against which it holds evidence. */
  readonly convicted: readonly ReplicaId[];
}

export function localFrame(
  frame: Frame,
  { viewer, heard, sent, convicted }: LocalKnowledge,
  protocol: Manifest,
): Frame {
  const own = frame.replicas[viewer];
  // A single replica cannot know whether a property of the whole cluster is violated.
  const { broken: _, violated: _violated, members: _members, rules: _rules, sent: _sent, ...rest } = frame;
  // Nor can it know what the network has dropped.
  const { earlierDrops: _drops, ...seen } = rest;
  return {
    ...seen,
    viewer,
    nextAt: null,
    replicas: frame.replicas.map((replica) =>
      replica.id === viewer
        ? ownReplica(replica)
        : otherFrom(replica.id, withViewWord(heard[replica.id] ?? null, own), convicted),
    ),
    clients: frame.clients.map(unknownClient),
    inFlight: sent,
    // A replica does not know of messages that were lost on the way to it.
    fates: frame.fates.filter(({ to, fate }) => to === viewer && (fate === 'taken' || fate === 'refused')),
    cuts: [],
    links: [],
    groups: [],
    // All replicas know which inputs are possible.
    ...(frame.task === undefined && {
      contested: contestedHere(frame.contested, own?.glyph?.slots ?? []),
      payments: paymentsHere(frame.payments, own?.glyph?.slots ?? []),
    }),
    faulty: faultyFrom(own, frame, convicted, protocol),
    line: frame.line?.where === viewer ? frame.line : null,
    blocked: [],
  };
}

/** A replica knows only of the liars that it has convicted, and counts by the members that it knows. */
function faultyFrom(
  own: ReplicaFrame | undefined,
  frame: Frame,
  lied: readonly ReplicaId[],
  protocol: Manifest,
): Faulty {
  const { weights, limit } = frame.faulty;
  const known = membersWith((own?.glyph ?? own?.onDisk)?.weights ?? frame.replicas.map(() => 1));
  const members = createElectorate(
    protocol.cluster,
    known,
    weights === undefined && areEqual(known) ? limit : undefined,
  );
  return summariseFaults(protocol, members, { ...noFaults, lied });
}

/**
 * The letters of values that the replica holds, but only where it knows of a second value. Otherwise a letter
 * would reveal that others received a different value.
 */
function contestedHere(contested: Frame['contested'], slots: readonly SlotGlyph[]): Frame['contested'] {
  const holderOf = ({ slot, byView, digest }: ContestedValue): SlotGlyph | undefined =>
    slots.find((held) => held.digest === digest && (byView === true || held.slot === slot));
  const held = contested.filter((value) => holderOf(value) !== undefined);
  return held.filter((value) => {
    const isHeard = holderOf(value)?.rings.some(({ segments }) => segments.some(isOther)) === true;
    return isHeard || held.some(({ slot, digest }) => slot === value.slot && digest !== value.digest);
  });
}

/** Only values whose content the replica holds, not just their digest. */
function paymentsHere(payments: Frame['payments'], slots: readonly SlotGlyph[]): Frame['payments'] {
  const read = slots.flatMap(({ digest, unread }) => (digest === null || unread ? [] : [digest]));
  return Object.fromEntries(Object.entries(payments).filter(([digest]) => read.includes(digest)));
}

/** True when the replica received a vote for another value. */
function isOther(segment: RingSegment): boolean {
  return segment === 'other' || segment === 'double';
}

/** Adds the protocol's word for a view, as in the replica's own glyph. */
function withViewWord(heard: LastHeard | null, own: ReplicaFrame | undefined): LastHeard | null {
  const viewWord = own?.glyph?.viewWord;
  return heard === null || viewWord === undefined ? heard : { ...heard, viewWord };
}

/** Removes what the replica does not know about itself. */
function ownReplica({ away: _, also: _also, ...replica }: ReplicaFrame): ReplicaFrame {
  return { ...replica, behaviour: 'honest', corrupted: false, cutOff: false };
}

function otherFrom(id: ReplicaId, heard: LastHeard | null, convicted: readonly ReplicaId[]): ReplicaFrame {
  return {
    id,
    status: 'up',
    behaviour: convicted.includes(id) ? 'convicted' : 'honest',
    corrupted: false,
    cutOff: false,
    glyph: null,
    root: heard?.root?.digest ?? null,
    timers: [],
    waiting: null,
    heard,
  };
}

/** Replicas do not know what a client waits for. */
function unknownClient({ id }: ClientFrame): ClientFrame {
  return { id, unknown: true, submitted: 0, accepted: 0, rejected: 0, request: null };
}
