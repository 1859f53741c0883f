/**
 * The hand-ins of this visit that named a hidden liar. The sandbox has an engine of its own, which shows a
 * liar only after it has graded such a hand-in itself.
 */
import type { Engine } from '../../../engine/engine.ts';

const MAX_NAMINGS = 20;

let untold: readonly unknown[] = [];

export function noteNaming(handIn: unknown): void {
  untold = [...untold, handIn].slice(-MAX_NAMINGS);
}

export function tellNamings(engine: Pick<Engine, 'gradeChallenge'>): void {
  for (const handIn of untold) void engine.gradeChallenge(handIn);
  untold = [];
}
