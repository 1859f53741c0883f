/** Planted bug RM1: an entry of an old term is committed by counting, as in figure 8 of the paper. */
import { plantedInRaft } from '../defaults.ts';

export const oldTermCounted = plantedInRaft({
  id: 'bug-old-term-counted',
  title: 'Bug: an old entry is committed by counting',
  bug: 'old-term-counted',
  violated: 'agreement',
  also: ['raft/leader-completeness', 'raft/committed-kept'],
  story: [
    'A rule is missing: a leader commits an entry of an old term as soon as a majority stores it.',
    'R0 leads term 1 and stores one payment; R1 leads term 2 and stores another one.',
    'R0 leads term 3 and commits its payment. R1 is elected again and replaces it.',
  ],
  commands: [
    // The first payment reaches replica 0 only, and the second one replica 1 only.
    { atMs: 0, do: 'cut', from: 'c0', to: 1 },
    { atMs: 0, do: 'cut', from: 'c0', to: 2 },
    { atMs: 0, do: 'cut', from: 'c1', to: 2 },
    { atMs: 311, do: 'cut', from: 'c0', to: 0 },
    { atMs: 311, do: 'cut', from: 0, to: 1 },
    { atMs: 311, do: 'cut', from: 0, to: 2 },
    { atMs: 725, do: 'cut', from: 1, to: 0 },
    { atMs: 725, do: 'cut', from: 1, to: 2 },
    // Replica 0 leads term 3 and sends its old entry to replica 2.
    { atMs: 1000, do: 'mend', from: 0, to: 2 },
    // Replica 1 hears of term 3, and leads term 4.
    { atMs: 1100, do: 'mend', from: 1, to: 2 },
    { atMs: 1700, do: 'heal' },
  ],
});
