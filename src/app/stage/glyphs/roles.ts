/** Who a replica is and what has happened to it, in words. The ring, its tables and its names share them. */
import { brokenHere } from '../../../session/frames/broken-here.ts';
import type { Broken, Frame, ReplicaFrame } from '../../../session/frames/frame.ts';

/** True if the replica acts as a leader, by its own belief. During a change of view nobody does. */
export function leads({ id, glyph }: ReplicaFrame): boolean {
  return glyph?.change === null && glyph.leaders.includes(id);
}

export function lies({ behaviour }: ReplicaFrame): boolean {
  return behaviour !== 'honest';
}

export const UNKNOWN = 'unknown from here';

/** "leader", "follower", "down", or the protocol's own word. */
export function roleOf(replica: ReplicaFrame): string {
  const { id, glyph, status } = replica;
  if (glyph === null) return status === 'crashed' ? 'down' : UNKNOWN;
  if (glyph.role !== undefined) return glyph.role;
  if (!glyph.leaders.includes(id)) return 'follower';
  return leads(replica) ? 'leader' : 'next leader';
}

/** What keeps a replica from its work: "paused", "cut off", "damaged", "catching up". */
export function troublesOf(replica: ReplicaFrame, frame: Frame): string[] {
  return [
    ...(replica.status === 'paused' ? ['paused'] : []),
    ...(replica.away === true ? [cutWords(replica, frame)] : []),
    ...(replica.corrupted ? ['damaged'] : []),
    ...(replica.glyph?.mode === 'state transfer' ? ['catching up'] : []),
  ];
}

/** A cut that works in one direction only says which. */
function cutWords({ id }: ReplicaFrame, { cuts, replicas }: Frame): string {
  const links = cuts.filter((link) => link.every((end) => typeof end === 'number'));
  const [sent, received] = [0, 1].map((end) => links.filter((link) => link[end] === id).length);
  if (sent === 0 && received === replicas.length - 1) return 'hears nobody';
  return received === 0 && sent === replicas.length - 1 ? 'unheard' : 'cut off';
}

/** True if a broken promise concerns the replica. */
export function isBlamed({ id }: ReplicaFrame, frame: Frame): boolean {
  return shownBroken(frame)?.replicas.includes(id) === true;
}

/** A promise of safety stays broken. One of progress is shown at the event that broke it. */
export function shownBroken(frame: Frame): Broken | null {
  return frame.broken?.kind === 'always' ? frame.broken : brokenHere(frame);
}
