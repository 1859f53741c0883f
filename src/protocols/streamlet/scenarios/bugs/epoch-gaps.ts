/** Planted bug ST2: three blocks in a row make one final, although their epochs have gaps. */
import { plantedInStreamlet } from '../defaults.ts';

export const epochGaps = plantedInStreamlet({
  id: 'bug-epoch-gaps',
  title: 'Bug: three blocks of any epochs',
  bug: 'epoch-gaps',
  violated: 'agreement',
  also: ['streamlet/stream-key'],
  story: [
    'A rule is missing: three blocks in a row make the middle one final even if their ' +
      'epochs are not consecutive.',
    'R3 lies: it votes for every block. Some votes arrive late or never.',
    'Two branches grow in turns, one in epochs 2 and 4, the other in 3 and 5, and each gets a final block.',
  ],
  commands: [
    { atMs: 0, do: 'behave', replica: 3, as: 'double-vote' },
    // Epoch 2: block a reaches 1, 2 and 3. The vote of 3 reaches 2 in epoch 3.
    { atMs: 40, do: 'cut', from: 1, to: 0 },
    { atMs: 45, do: 'mend', from: 1, to: 0 },
    { atMs: 55, do: 'delay', message: 'r3>2#1', byMs: 50 },
    // Epoch 3: x beside a. Replica 3 lacks a vote that would notarise it.
    { atMs: 90, do: 'cut', from: 0, to: 3 },
    { atMs: 95, do: 'mend', from: 0, to: 3 },
    // Epoch 4: b on a does not reach 0, and 2 lacks a vote that would notarise it.
    { atMs: 120, do: 'cut', from: 3, to: 0 },
    { atMs: 125, do: 'mend', from: 3, to: 0 },
    { atMs: 130, do: 'cut', from: 1, to: 2 },
    { atMs: 135, do: 'mend', from: 1, to: 2 },
    // Epoch 5: y on x.
  ],
});
