/** Chooses how large replicas and messages are drawn. With more replicas, both are smaller. */

export interface Level {
  /** Diameter of a replica. */
  readonly glyph: number;
  /** Size of a message's mark. */
  readonly mark: number;
  /** True if links, votes and the words beside replicas are left out. */
  readonly crowd: boolean;
}

/** From this many replicas on, a round between all of them has no room for marks of full size. */
export const DENSE_FROM = 6;
/** From this many replicas on, the lines below the ring name the roles and show the votes as a bar. */
export const CROWD_FROM = 11;
/** From this many replicas on, a matrix replaces the ring. */
export const MATRIX_FROM = 32;

/** @param room the radius of the largest circle on the stage */
export function detailLevel(replicas: number, room: number): Level {
  const crowd = replicas >= CROWD_FROM;
  const pitch = 1.64 * room * Math.sin(Math.PI / Math.max(2, replicas));
  // A crowd draws no links between neighbours, so its replicas stand closer.
  const share = crowd ? (replicas > 16 ? 0.8 : 0.62) : 0.46;
  const glyph = Math.round(Math.max(crowd ? 20 : 28, Math.min(56, 0.38 * room, share * pitch)));
  return { glyph, mark: glyph >= 48 && replicas < DENSE_FROM ? 14 : 12, crowd };
}
