/**
 * Textures that tell the values of a slot apart: the first is solid, the second has stripes, all others dots.
 * Patterns are created once per colour and theme.
 */

import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import type { Palette, ValueColour } from '../../theme/tokens.ts';

export type Texture = 'solid' | 'stripes' | 'dots';

/** @param rank 0 for the first value of a slot */
export function textureForRank(rank: number): Texture {
  if (rank === 0) return 'solid';
  return rank === 1 ? 'stripes' : 'dots';
}

export function fillStyleFor(
  pen: CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D,
  colour: ValueColour,
  rank: number,
  palette: Palette,
): string | CanvasPattern {
  const texture = textureForRank(rank);
  if (texture === 'solid') return palette[colour];
  const known = getOrInsert(patterns, palette, () => new Map());
  const create = () => createPattern(pen, palette[colour], palette.paper, texture);
  return getOrInsert(known, `${colour}/${texture}`, create) ?? palette[colour];
}

const TILE = 4;
const patterns = new WeakMap<Palette, Map<string, CanvasPattern | null>>();

function createPattern(
  pen: CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D,
  colour: string,
  ground: string,
  texture: Texture,
): CanvasPattern | null {
  const tile = document.createElement('canvas');
  tile.width = TILE;
  tile.height = TILE;
  const brush = tile.getContext('2d');
  if (brush === null) return null;
  // The colour covers most of the tile, so that it can be seen from afar.
  brush.fillStyle = colour;
  brush.fillRect(0, 0, TILE, TILE);
  brush.fillStyle = ground;
  if (texture === 'stripes') for (let step = 0; step < TILE; step += 1) brush.fillRect(step, step, 1, 1);
  else brush.fillRect(1, 1, 2, 2);
  return pen.createPattern(tile, 'repeat');
}
