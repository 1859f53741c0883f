/** Chooses how large replicas and messages are drawn. With more replicas, both are smaller. */

export interface Level {
  /** Diameter of a replica. */
  readonly glyph: number;
  /** Size of a message's mark. `outlined` adds an ink outline. */
  readonly mark: number;
  readonly outlined: boolean;
  /** True if only one replica's messages are drawn in full size. */
  readonly crowded: boolean;
  /** True if one mark stands for a whole broadcast. */
  readonly wavefront: boolean;
}

const CROWDED_FROM = 8;
const WAVES_FROM = 11;
/** From this many replicas on, a bar shows the progress to the quorum. */
export const BAR_FROM = 16;
/** From this many replicas on, a matrix replaces the ring. */
export const MATRIX_FROM = 32;

/** @param room the radius of the largest circle on the stage */
export function levelOf(replicas: number, room: number): Level {
  const wavefront = replicas >= WAVES_FROM;
  const crowded = replicas >= CROWDED_FROM && !wavefront;
  const pitch = 1.64 * room * Math.sin(Math.PI / Math.max(2, replicas));
  // A crowd draws no links between neighbours, so its replicas stand closer.
  const share = wavefront ? (replicas > BAR_FROM ? 0.8 : 0.66) : 0.44;
  const glyph = Math.round(Math.max(18, Math.min(60, 0.38 * room, share * pitch)));
  const mark = crowded ? 9 : glyph >= 48 ? 14 : 12;
  return { glyph, mark, outlined: !crowded, crowded, wavefront };
}
