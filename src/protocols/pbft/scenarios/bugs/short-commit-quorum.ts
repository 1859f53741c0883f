/** Planted bug PB2: one honest replica decides with two COMMITs and is then cut off. */
import { plantedInPbft } from '../defaults.ts';

export const shortCommitQuorum = plantedInPbft({
  id: 'bug-short-commit-quorum',
  title: 'Bug: one COMMIT fewer',
  bug: 'short-commit-quorum',
  violated: 'agreement',
  also: ['certificates', 'pbft/newview-preserves'],
  story: [
    'A rule is missing: two COMMITs of four are enough to decide.',
    'The leader lies: it commits a request that it has not prepared. Only R1 ' +
      'decides it, and is cut off.',
    'The others’ VIEW-CHANGEs do not name the request, so view 2 gives slot 1 to another one.',
  ],
  commands: [
    { atMs: 0, do: 'behave', replica: 0, as: 'equivocate', a: [1, 2, 3], b: [] },
    // Replica 2, the primary of view 2, receives the two proposals in the other order.
    { atMs: 15, do: 'delay', message: 'r0>2#1', byMs: 5 },
    // PREPAREs reach replica 1 only.
    { atMs: 18, do: 'cut', from: 1, to: 0 },
    { atMs: 18, do: 'cut', from: 1, to: 2 },
    { atMs: 18, do: 'cut', from: 1, to: 3 },
    { atMs: 18, do: 'cut', from: 2, to: 0 },
    { atMs: 18, do: 'cut', from: 2, to: 3 },
    { atMs: 18, do: 'cut', from: 3, to: 0 },
    { atMs: 18, do: 'cut', from: 3, to: 2 },
    { atMs: 415, do: 'heal' },
    { atMs: 415, do: 'partition', groups: [[0, 2, 3], [1]] },
    { atMs: 3000, do: 'heal' },
  ],
});
