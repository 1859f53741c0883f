/** The value of an arrow: its colour, its letter, and the number of its block. */

import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { renumberAfter } from '../../../core/text/display-names.ts';
import { letterOfNumber } from '../../../core/text/letters.ts';
import { decodeBlock, primesOf } from '../../../session/frames/block-numbers.ts';
import { NIL_RANK } from '../../../session/frames/letters.ts';
import { initialOf } from '../../../session/frames/task.ts';
import { valueColour } from '../../format/value-colours.ts';
import { textOn, VALUE_COLOURS } from '../../theme/tokens.ts';
import type { ArrowStore } from '../scene/arrow-store.ts';
import { fitsInLanes, isCrowded } from '../scene/lanes.ts';
import { isUnsure, type Scene, type VisibleRows } from '../scene/scene.ts';
import { arrowSpan } from './arrow-span.ts';
import { BOLD_FONT, type Ink } from './ink.ts';

const NO_RANK = 255;
/** The height of a letter's chip, and its distance from the start of its arrow, CSS px. */
const CHIP = 14;
const CHIP_GAP = 13;

/** In a local view, only a received message has a rival, and only if the viewer knows both values. */
export function hasRival(scene: Scene, store: ArrowStore, row: number): boolean {
  const slot = store.columns.slot.at(row) as number;
  // Blocks name no slot. One without a rival has no rank.
  const hasRank = slot > 0 || store.columns.value.at(row) !== NO_RANK;
  if (!scene.inputs && !(hasRank && scene.arrows.contested.has(slot))) return false;
  return scene.viewer === undefined || (!isUnsure(scene, store, row) && scene.lettered?.has(slot) === true);
}

export const COLOURS = ['neutral', ...VALUE_COLOURS] as const;

/** Gives each row the index of its colour. A local view colours only the rows that have rivals. */
export function createColourLookup(scene: Scene): (store: ArrowStore, row: number) => number {
  const byLetter = new Map<number, number>();
  return (store, row) => {
    if (scene.viewer !== undefined && !hasRival(scene, store, row)) return 0;
    const number = store.columns.letter.at(row) as number;
    const colour =
      byLetter.get(number) ??
      COLOURS.indexOf(valueColour(scene.values, scene.inputs?.[number - 1] ?? valueLetter(number, scene)));
    byLetter.set(number, colour);
    return colour;
  };
}

/** @param number 1 for A; 0 for none */
function valueLetter(number: number, { inputs, values }: Scene): string {
  const input = inputs?.[number - 1];
  if (input !== undefined) return initialOf(input);
  return number === 0 ? '' : letterOfNumber(number - 1, values.valueNames);
}

/** Empty if the message carries no value, or if its letter would tell a local view too much. */
export function letterOfRow(scene: Scene, store: ArrowStore, row: number): string {
  if (store.columns.value.at(row) === NIL_RANK) return 'nil';
  if (scene.viewer !== undefined && !hasRival(scene, store, row)) return '';
  return valueLetter(store.columns.letter.at(row) ?? 0, scene);
}

/** "5′" for a message about block 5′. Empty for any other. */
function blockOfRow({ values }: Scene, store: ArrowStore, row: number): string {
  const code = store.columns.block.at(row) ?? 0;
  const { place, rank } = decodeBlock(code);
  const viewWord = values.board?.kind === 'tree' ? values.board.axis : 'round';
  return code === 0 ? '' : renumberAfter(viewWord, place, values.names) + primesOf(rank);
}

/** Where the lanes have no room for letters, the headings of the phases show them. */
export function hasLettersOnLanes({ geometry, view, lanes, isScrubber }: Scene): boolean {
  const minScale = isCrowded(lanes) ? 10 * CHIP : 2.5 * CHIP;
  return !isScrubber && geometry.pitch >= CHIP && view.k >= minScale;
}

interface Chip {
  readonly label: string;
  /** It chooses the colour. Null for a chip that stands for several values. */
  readonly letter: string | null;
}

/** A broadcast has one letter, where it leaves. If its copies differ, each arrow has its own. */
export function drawValues(ink: Ink, scene: Scene, { rows, live }: VisibleRows): void {
  if (!hasLettersOnLanes(scene)) return;
  const describe = (store: ArrowStore) => (row: number) => {
    const letter = letterOfRow(scene, store, row);
    const label = `${blockOfRow(scene, store, row)} ${letter}`.trim();
    return { ...arrowSpan(scene, store, row), letter, label, receiver: store.columns.receiver.at(row) };
  };
  const arrows = [...rows.map(describe(scene.arrows)), ...live.map(describe(scene.live))];
  const lettered = arrows.filter(({ label }) => label !== '');
  const widthOf = ({ label }: Chip): number => chipWidth(ink, label);
  const drawIfFree = (chip: Chip, along: number, across: number): void => {
    const width = widthOf(chip);
    if (fitsInLanes(scene.geometry, along, across, width, CHIP) && ink.reserve(along, across, width, CHIP))
      drawChip(ink, scene, chip.letter, along, across, chip.label);
  };
  for (const sent of groupBy(lettered, ({ a0, c0 }) => `${a0} ${c0}`).values()) {
    const receivers = countReceivers(sent);
    const broadcasts: Chip[] = [];
    for (const copies of groupBy(sent, (arrow) => arrow.label).values()) {
      if (countReceivers(copies) === receivers) broadcasts.push(copies[0]);
      else
        for (const { a0, c0, a1, c1, ...chip } of copies)
          drawIfFree(chip, a0 + 0.7 * (a1 - a0), c0 + 0.7 * (c1 - c0));
    }
    const [{ a0, c0 }] = sent;
    let offset = CHIP_GAP;
    for (const chip of fitChips(broadcasts, scene.view.k - CHIP_GAP - CHIP, widthOf)) {
      drawIfFree(chip, a0 + offset + widthOf(chip) / 2, c0);
      offset += widthOf(chip) + 1;
    }
  }
}

/**
 * The chips of a row that begin within `room`. If some do not, the last chip counts those that it replaces.
 */
export function fitChips(
  chips: readonly Chip[],
  room: number,
  widthOf: (chip: Chip) => number,
): readonly Chip[] {
  const countRest = (shown: number): Chip => ({ label: `+${chips.length - shown}`, letter: null });
  let start = 0;
  for (const [index, chip] of chips.entries()) {
    if (index > 0 && start >= room) {
      const shown = Math.max(1, index - 1);
      return [...chips.slice(0, shown), countRest(shown)];
    }
    start += widthOf(chip) + 1;
  }
  return chips;
}

function countReceivers(arrows: readonly { readonly receiver: number | undefined }[]): number {
  return new Set(arrows.map(({ receiver }) => receiver)).size;
}

export function chipWidth(ink: Ink, letter: string): number {
  return Math.max(CHIP, ink.measure(letter) + 6);
}

export function drawChip(
  ink: Ink,
  scene: Scene,
  letter: string | null,
  along: number,
  across: number,
  label = letter ?? '',
): void {
  const { palette, geometry, values } = scene;
  const colour = valueColour(values, letter);
  const width = chipWidth(ink, label);
  const [long, broad] = geometry.turned ? [CHIP, width] : [width, CHIP];
  ink.pen.fillStyle = palette[colour];
  ink.roundBox(along - long / 2, across - broad / 2, long, broad, 4);
  ink.pen.font = BOLD_FONT;
  ink.pen.fillStyle = palette[textOn(colour)];
  ink.centred(label, along, across);
}
