/** Says what follows from the overlap of two quorums. A digest in these sentences becomes the value's name. */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import type { Reports } from '../../../core/kernel/shown/reason.ts';
import { plural } from '../../../core/text/names.ts';
import type { TwoQuorums } from '../../frames/reason.ts';
import { groupName } from '../text/replicas.ts';

/** What became of a value when a new leader took over. */
export interface Handover {
  readonly value: Digest;
  /** Undefined if the leader was elected without reports. */
  readonly reports: Reports | undefined;
  /** Whether the replica has the value in its log. Undefined if that is not known. */
  readonly isHeld: boolean | undefined;
}

export function forkOutcome(quorums: TwoQuorums): string {
  const honest = honestShared(quorums);
  if (honest.length === 0) return emptyOverlap(quorums);
  return `${groupName(honest)} ${plural(honest.length, 'does', 'do')} not lie, but backed both values`;
}

export function lockOutcome(quorums: TwoQuorums): string {
  const honest = honestShared(quorums);
  if (honest.length === 0) return emptyOverlap(quorums);
  return `${inBoth(honest)}: ${plural(honest.length, 'it', 'they')} went on to back ${quorums.second.value}`;
}

export function handoverOutcome(quorums: TwoQuorums, { value, reports, isHeld }: Handover): string {
  const honest = honestShared(quorums);
  const reporters = honest.filter((id) => reports?.reports.some((told) => told.from === id && told.value === value));
  if (reporters.length > 0)
    return reports?.chosen === value
      ? `${inBoth(reporters)}, so the new leader hears of ${value}`
      : `${inBoth(reporters)}, but the new leader passes over ${value}`;
  if (honest.length === 0)
    return isHeld === false ? `${emptyOverlap(quorums)}, and the new leader lacks ${value}` : emptyOverlap(quorums);
  if (isHeld) return `${inBoth(honest)}, and the new leader holds ${value}`;
  if (reports) return `${inBoth(honest)}, but ${plural(honest.length, 'does', 'do')} not report ${value}`;
  return isHeld === false ? `${inBoth(honest)}, but the new leader lacks ${value}` : inBoth(honest);
}

function honestShared({ shared, liars }: TwoQuorums): readonly ReplicaId[] {
  return shared.filter((id) => !liars.includes(id));
}

function emptyOverlap({ shared }: TwoQuorums): string {
  if (shared.length === 0) return 'The two quorums share nobody';
  return `The two quorums share only ${plural(shared.length, 'a liar', 'liars')}`;
}

function inBoth(replicas: readonly ReplicaId[]): string {
  return `${groupName(replicas)} ${plural(replicas.length, 'is', 'are')} in both`;
}
