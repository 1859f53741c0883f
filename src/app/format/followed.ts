/** Names what the user follows, on the page and in a link. */
import type { Followed } from '../../session/frames/narration.ts';

/** "R3", "c1’s payment" */
export function followedName(followed: Followed): string {
  if ('replica' in followed) return `R${followed.replica}`;
  const { client, timestamp } = followed;
  return timestamp > 1 ? `${client}’s payment ${timestamp}` : `${client}’s payment`;
}

/** `R3`, or `c1.2` for the second request of c1. */
export function followedId(followed: Followed): string {
  return 'replica' in followed ? `R${followed.replica}` : `${followed.client}.${followed.timestamp}`;
}

export function readFollowedId(id: string): Followed {
  const [number = 0, timestamp] = id.slice(1).split('.').map(Number);
  return timestamp === undefined ? { replica: number } : { client: `c${number}`, timestamp };
}
