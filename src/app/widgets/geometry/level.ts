/** Chooses how large replicas and messages are drawn. With more replicas, both are smaller. */

export interface Level {
  /** Diameter of a replica. */
  readonly glyph: number;
  /** Size of a message's mark. */
  readonly mark: number;
  /** True if one mark stands for a whole broadcast while many messages are in flight. */
  readonly wavefront: boolean;
  /** True if links, votes and the usual roles are left out. */
  readonly crowd: boolean;
}

const WAVES_FROM = 6;
const CROWD_FROM = 11;
/** From this many replicas on, a bar shows the progress to the quorum. */
export const BAR_FROM = 16;
/** From this many replicas on, a matrix replaces the ring. */
export const MATRIX_FROM = 32;

/** @param room the radius of the largest circle on the stage */
export function levelOf(replicas: number, room: number): Level {
  const wavefront = replicas >= WAVES_FROM;
  const crowd = replicas >= CROWD_FROM;
  const pitch = 1.64 * room * Math.sin(Math.PI / Math.max(2, replicas));
  // A crowd draws no links between neighbours, so its replicas stand closer.
  const share = crowd ? (replicas > BAR_FROM ? 0.8 : 0.66) : 0.44;
  const glyph = Math.round(Math.max(crowd ? 18 : 28, Math.min(60, 0.38 * room, share * pitch)));
  return { glyph, mark: glyph >= 48 && !wavefront ? 14 : 12, wavefront, crowd };
}
