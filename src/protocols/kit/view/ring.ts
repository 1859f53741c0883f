/** A ring of votes as the page draws it, read from a tally or from a list of replicas. */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import { weightOf } from '../../../core/kernel/members.ts';
import type { DescribeContext, Ring, RingSegment } from '../../../core/kernel/present.ts';
import { type Ballot, countFor, type Tally, voteIn } from '../votes/tally.ts';

type Looks = Pick<Ring, 'label' | 'counted' | 'hue' | 'threshold' | 'weights'>;
type Viewer = Pick<DescribeContext, 'self' | 'replicas'>;

/**
 * The ring of a tally.
 * @param value the value that the slot shows; null: the one with most votes
 */
export function ringOf(tally: Tally<Ballot>, value: Digest | null, looks: Looks, viewer: Viewer): Ring {
  const counted = value ?? tally.groups.toSorted((a, b) => b.count - a.count)[0]?.digest;
  const segments = segmentsOf(viewer, (replica) => {
    const digests = tally.groups.filter(({ votes }) => voteIn(votes, replica) !== null);
    if (digests.length > 1) return 'double';
    if (digests[0] !== undefined && digests[0].digest !== counted) return 'other';
    return digests.length > 0;
  });
  const count = counted === undefined ? 0 : countFor(tally, counted);
  return { ...looks, segments, proposer: null, count, ...(counted && { value: counted }) };
}

/** A ring for messages that name no value. */
export function ringFrom(senders: readonly ReplicaId[], looks: Looks, viewer: Viewer): Ring {
  const segments = segmentsOf(viewer, (replica) => senders.includes(replica));
  return { ...looks, segments, proposer: null, count: weightOf(looks, senders) };
}

/** The segments of a ring. `heard` says whether a replica's vote is here, or names its segment. */
export function segmentsOf(
  { self, replicas }: Viewer,
  heard: (replica: ReplicaId) => boolean | RingSegment,
): RingSegment[] {
  return Array.from({ length: replicas }, (_, replica) => {
    const found = heard(replica);
    if (typeof found === 'string') return found;
    return found ? (replica === self ? 'own' : 'heard') : 'none';
  });
}
