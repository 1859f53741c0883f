/** Planted bug ST3: nobody lies, but the third block becomes final too early, and another replaces it. */
import { plantedInStreamlet } from '../defaults.ts';

export const finaliseThird = plantedInStreamlet({
  id: 'bug-finalise-third',
  title: 'Bug: the last of three blocks is final',
  bug: 'finalise-third',
  violated: 'agreement',
  also: ['streamlet/stream-key'],
  own: { everyEpoch: true },
  untilMs: 600,
  story: [
    'A rule is missing: of three blocks in a row the last one becomes final, not the middle one.',
    'Only R1 sees that the block of epoch 2 is notarised after the block of epoch 1. Nobody lies.',
    'The others extend the block before it for three epochs and make another block final.',
  ],
  commands: [
    // Epoch 2: b on a does not reach 2, and only 1 receives enough votes for it.
    { atMs: 40, do: 'cut', from: 1, to: 2 },
    { atMs: 45, do: 'mend', from: 1, to: 2 },
    { atMs: 50, do: 'cut', from: 3, to: 0 },
    { atMs: 50, do: 'cut', from: 0, to: 3 },
    { atMs: 55, do: 'mend', from: 3, to: 0 },
    { atMs: 55, do: 'mend', from: 0, to: 3 },
    // Epochs 3, 4 and 5: x on a, y on x, z on y.
  ],
});
