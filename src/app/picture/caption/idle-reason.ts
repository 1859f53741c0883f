/** Says why a run rests after a fault, as data: what the frame shows when a move has found nothing to do. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Frame, ReplicaFrame } from '../../../session/frames/frame.ts';
import { listUndecided } from '../../../session/frames/undecided.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';

export type IdleReason =
  /** Where replicas decide once: all have, or the sender is not heard, or the others cannot go on. */
  | { readonly kind: 'decided' | 'no-sender' | 'stuck' }
  /** The sender is out, and this replica has voted for its value, but lacks a quorum of such votes. */
  | { readonly kind: 'few-votes'; readonly replica: ReplicaId; readonly vote: string }
  /** Liars that act together have not forked the log. The honest replicas are connected, or already apart. */
  | { readonly kind: 'needs-split' | 'needs-payments' }
  | { readonly kind: 'no-quorum' | 'leader-not-missed' | 'no-request' }
  /** In a protocol with heartbeats. */
  | { readonly kind: 'led'; readonly leader: ReplicaFrame };

/** True for a replica that is down, paused, cut off from most others, or a liar. */
function isOut({ status, behaviour, away }: ReplicaFrame): boolean {
  return status !== 'up' || behaviour !== 'honest' || away === true;
}

/** Null while a client waits, and if nothing is wrong with the run. */
export function whyAtRest(frame: Frame, { timing }: RunInfo): IdleReason | null {
  const { task, replicas, clients, cuts, faulty, line } = frame;
  const isSound = !replicas.some(isOut) && faulty.restarted === undefined;
  if (isSound && cuts.length === 0 && line?.where !== 'session') return null;
  if (task !== undefined) return taskRest(frame, task.sender);
  if (clients.some(({ request }) => request?.state === 'waiting')) return null;
  const mayFork = faulty.agreement.broken.length > 0;
  if (mayFork && replicas.some(({ behaviour, status }) => behaviour === 'collude' && status === 'up'))
    return { kind: areHonestApart(frame) ? 'needs-payments' : 'needs-split' };
  if (frame.closing?.next === 'no-quorum') return { kind: 'no-quorum' };
  const sound = replicas.filter((replica) => !isOut(replica));
  const leaders = sound.flatMap(({ glyph }) => glyph?.leaders.flatMap((id) => replicas[id] ?? []) ?? []);
  const [leader] = leaders;
  // Leaders that change with the clock, or with every round of a graph, are never suspected.
  const takeTurns = timing === 'shared-clock' || frame.board?.kind === 'graph';
  if (leader === undefined || takeTurns) return { kind: 'no-request' };
  if (sound.some(watchesLeader)) return { kind: 'led', leader };
  return { kind: leaders.every(isOut) ? 'leader-not-missed' : 'no-request' };
}

function taskRest(frame: Frame, sender: ReplicaId | null): IdleReason {
  const { replicas } = frame;
  if (listUndecided(frame).length === 0) return { kind: 'decided' };
  const hasAnyDecided = replicas.some(({ decided }) => decided !== undefined);
  const isSenderOut = replicas.some((replica) => replica.id === sender && isOut(replica));
  if (hasAnyDecided || !isSenderOut) return { kind: 'stuck' };
  for (const { id, waiting } of replicas.filter((replica) => !isOut(replica)))
    if (waiting && 'needs' in waiting && waiting.from.includes(id))
      return { kind: 'few-votes', replica: id, vote: waiting.type };
  return { kind: 'no-sender' };
}

/** True if its election timer runs although no request waits. */
function watchesLeader({ glyph, timers }: ReplicaFrame): boolean {
  return timers.some(({ name, idle }) => idle && glyph?.armed?.includes(name));
}

function areHonestApart({ replicas, cuts }: Frame): boolean {
  const isHonest = (end: unknown): boolean =>
    typeof end === 'number' && replicas[end]?.behaviour === 'honest';
  return cuts.some((ends) => ends.every(isHonest));
}
