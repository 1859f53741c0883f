/**
 * The colour of a value. It follows from the value's name and from the frame on display, so it reveals
 * nothing that the frame leaves out. In CSS, `data-colour={colour}` sets `--value`, `--value-tint` and
 * `--on-value`. A canvas uses `palette[colour]`.
 */

import { remembered } from '../../core/kernel/maps/remembered.ts';
import { numberOfLetter } from '../../core/text/letters.ts';
import type { Frame } from '../../session/frames/frame.ts';
import { VALUE_COLOURS, type ValueColour } from '../theme/tokens.ts';

export type NamedValues = Pick<Frame, 'contested' | 'task' | 'valueNames'>;

/**
 * The letters take the colours in turn, and inputs take them by the alphabet. Everything else is neutral,
 * also the small letters of a local view.
 * @param name a letter, or the name of an input: "B", "retreat"
 */
export function valueColour(
  { contested, task, valueNames }: NamedValues,
  name: string | null | undefined,
): ValueColour {
  if (name == null) return 'neutral';
  const number = task
    ? contested.find(({ asks, letter }) => asks === name || (letter === name && !task.values.includes(name)))
        ?.rank
    : valueNames
      ? numberOfLetter(name, valueNames)
      : letterColour(contested, name);
  return number == null ? 'neutral' : (VALUE_COLOURS[number % VALUE_COLOURS.length] ?? 'neutral');
}

function letterColour(contested: Frame['contested'], letter: string): number | null {
  const own = turnOf(contested, letter);
  return own === null ? null : (rivalColours(contested).get(letter) ?? own);
}

/**
 * An empty twin block pays nothing, and a repeat pays nothing new. So they take no turn, and leave the few
 * colours to the payments.
 */
function turnOf(contested: Frame['contested'], letter: string): number | null {
  const number = numberOfLetter(letter);
  const skipped = listSkipped(contested);
  if (number === null || skipped.includes(number)) return null;
  return number - skipped.filter((other) => other < number).length;
}

const listSkipped = remembered((contested: Frame['contested']): readonly number[] => {
  const empty = contested.filter(({ isEmptyTwin }) => isEmptyTwin).map(({ letter }) => letter);
  const repeats = contested.flatMap((value) => value.repeats ?? []);
  // A twin keeps its own letter, even if it repeats a payment.
  const merged = repeats.filter((letter) => !contested.some((twin) => twin.letter === letter));
  return [...empty, ...merged].flatMap((letter) => numberOfLetter(letter) ?? []);
});

/** By letter. A value whose colour an earlier value of its slot has takes the next free one. */
const rivalColours = remembered((contested: Frame['contested']): ReadonlyMap<string, number> => {
  const colours = new Map<string, number>();
  const takenBySlot = new Map<number, readonly number[]>();
  for (const { slot, letter } of contested) {
    const own = turnOf(contested, letter);
    if (own === null) continue;
    const taken = takenBySlot.get(slot) ?? [];
    const choices = VALUE_COLOURS.map((_, step) => (own + step) % VALUE_COLOURS.length);
    const colour = colours.get(letter) ?? choices.find((choice) => !taken.includes(choice)) ?? own;
    colours.set(letter, colour);
    takenBySlot.set(slot, [...taken, colour]);
  }
  return colours;
});
