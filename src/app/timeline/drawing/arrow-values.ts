/** The value of an arrow: its colour, and its letter where it has a rival. */

import { letterOfNumber } from '../../../core/text/letters.ts';
import { initialOf } from '../../../session/frames/task.ts';
import { valueColour } from '../../format/value-colours.ts';
import { VALUE_COLOURS } from '../../theme/tokens.ts';
import type { ArrowStore } from '../scene/arrow-store.ts';
import { isUnsure, type Scene } from '../scene/scene.ts';

const NO_RANK = 255;

/** In a local view only received messages have letters, if it knows two values of the slot. */
export function isLettered(scene: Scene, store: ArrowStore, row: number): boolean {
  const slot = store.columns.slot.at(row) as number;
  // Blocks name no slot. One without a rival has no rank.
  const hasRank = slot > 0 || store.columns.value.at(row) !== NO_RANK;
  if (!scene.inputs && !(hasRank && scene.arrows.contested.has(slot))) return false;
  return scene.viewer === undefined || (!isUnsure(scene, store, row) && scene.lettered?.has(slot) === true);
}

export const COLOURS = ['neutral', ...VALUE_COLOURS] as const;

/** Gives each row the index of its colour. A local view colours only the rows that have letters. */
export function colouring(scene: Scene): (store: ArrowStore, row: number) => number {
  const byLetter = new Map<number, number>();
  return (store, row) => {
    if (scene.viewer !== undefined && !isLettered(scene, store, row)) return 0;
    const number = store.columns.letter.at(row) as number;
    const colour =
      byLetter.get(number) ??
      COLOURS.indexOf(valueColour(scene.values, scene.inputs?.[number - 1] ?? letterOf(number, scene)));
    byLetter.set(number, colour);
    return colour;
  };
}

/** @param number 1 for A; 0 for none */
export function letterOf(number: number, { inputs }: Scene): string {
  const input = inputs?.[number - 1];
  if (input !== undefined) return initialOf(input);
  return number === 0 ? '' : letterOfNumber(number - 1);
}
