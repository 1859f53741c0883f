/** Planted bug ST4: nobody lies, but votes for a shorter chain let it overtake a final one. */
import { plantedInStreamlet } from '../defaults.ts';

export const anyParent = plantedInStreamlet({
  id: 'bug-any-parent',
  title: 'Bug: a vote for a shorter chain',
  bug: 'any-parent',
  violated: 'agreement',
  also: ['streamlet/longest-rule', 'streamlet/stream-key'],
  own: { everyEpoch: true },
  untilMs: 600,
  story: [
    'A rule is missing: replicas vote for a block on any notarised chain, not only on a longest one.',
    'R0 sees two blocks in a row and the first of them final; R2 hears of neither.',
    'R2 starts another branch, all replicas vote for it, and three epochs ' +
      'later it is final. Nobody lies.',
  ],
  commands: [
    // Epoch 1: block a does not reach 2.
    { atMs: 0, do: 'cut', from: 0, to: 2 },
    { atMs: 5, do: 'mend', from: 0, to: 2 },
    // Epoch 2: b on a does not reach 2, and 3 lacks a vote that would notarise it.
    { atMs: 40, do: 'cut', from: 1, to: 2 },
    { atMs: 45, do: 'mend', from: 1, to: 2 },
    { atMs: 50, do: 'cut', from: 0, to: 3 },
    { atMs: 55, do: 'mend', from: 0, to: 3 },
    // Epochs 3, 4 and 5: x beside a, y on x, z on y.
  ],
});
