import { describe, expect, it } from 'vitest';
import { reachText } from '../../../src/app/inspector/replica/status.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

type Cut = readonly [number, number];

function frameWith(groups: readonly (readonly number[])[], single: readonly Cut[] = []): Frame {
  const numbers = [0, 1, 2, 3].map((id) => groups.findIndex((group) => group.includes(id)));
  const cuts: Cut[] = [...single];
  for (let a = 0; a < 4; a++) for (let b = 0; b < 4; b++) if (numbers[a] !== numbers[b]) cuts.push([a, b]);
  return { ...scriptedFrame(16), groups, cuts };
}

describe('the conditions of a replica', () => {
  it('say who is reached', () => {
    expect(reachText(frameWith([]), 0)).toBe('R0 reaches everyone.');
    expect(reachText(frameWith([[0], [1, 2, 3]]), 0)).toBe('R0 reaches nobody.');
  });

  it('say in which direction a link is cut', () => {
    const cuts: readonly (readonly [number, number])[] = [
      [0, 1],
      [1, 0],
      [0, 2],
      [3, 0],
    ];
    const frame = frameWith([], cuts);
    says(reachText(frame, 0));
    says(reachText(frame, 2));
    says(reachText(frame, 3));
  });
});
