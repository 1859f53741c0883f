import { describe, expect, it } from 'vitest';
import { type NamedValues, valueColour } from '../../../src/app/format/value-colours.ts';
import { letterOfNumber, numberOfLetter } from '../../../src/core/text/letters.ts';

function rivals(...slots: readonly (readonly string[])[]): NamedValues {
  const contested = slots.flatMap((letters, slot) =>
    letters.map((letter, rank) => ({ slot, letter, rank, digest: letter })),
  );
  return { contested };
}

function coloursOf(frame: NamedValues, names: readonly (string | null)[]): readonly string[] {
  return names.map((name) => valueColour(frame, name).replace('value', ''));
}

describe('the colour of a value', () => {
  it('follows its letter, and repeats after six', () => {
    expect(coloursOf(rivals(), [...'ABCDEFGH', 'A2'])).toEqual([...'ABCDEFABB']);
    for (let number = 0; number < 300; number++) expect(numberOfLetter(letterOfNumber(number))).toBe(number);
  });

  it('differs from that of its rivals', () => {
    const frame = rivals(['A', 'G', 'H'], ['B', 'N'], ['C', 'D']);
    expect(coloursOf(frame, [...'AGHBNCD'])).toEqual([...'ABCBCCD']);
  });

  it('is neutral for small letters, and for what is no value', () => {
    const names = ['a', 'b2', 'no-op', 'A B', '4 values', 'R2', '', null];
    expect(new Set(coloursOf(rivals(['A', 'B']), names))).toEqual(new Set(['neutral']));
  });

  it('is the same for the name of an input and for its initial', () => {
    const values = ['attack', 'retreat'];
    const contested = rivals(['A', 'R']).contested.map((value) => ({
      ...value,
      asks: values[value.rank] ?? '',
    }));
    const frame = { contested, task: { values, did: 'decided', sender: 0 } } as const;
    expect(coloursOf(frame, ['attack', 'A', 'retreat', 'R', 'B'])).toEqual([...'AABB', 'neutral']);
  });
});
