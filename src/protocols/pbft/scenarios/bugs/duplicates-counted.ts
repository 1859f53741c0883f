/** Planted bug PB12: a vote that the network delivers twice counts twice. */
import { plantedInPbft } from '../defaults.ts';

export const duplicatesCounted = plantedInPbft({
  id: 'bug-duplicates-counted',
  title: 'Bug: copies of a vote count',
  bug: 'duplicates-counted',
  violated: 'pbft/prepared-unique',
  story: [
    'A rule is missing: replicas count PREPAREs instead of the replicas that signed them.',
    'Two of seven lie: R0 and R6 send one request to R1, R2 and R3, and ' + 'another to R4 and R5.',
    'R4 receives R6’s PREPARE twice and counts both, so two requests are prepared in one slot.',
  ],
  protocol: { replicas: 7 },
  commands: [
    { atMs: 0, do: 'behave', replica: 0, as: 'equivocate', a: [1, 2, 3], b: [4, 5] },
    { atMs: 0, do: 'behave', replica: 6, as: 'equivocate', a: [1, 2, 3], b: [4, 5] },
    { atMs: 35, do: 'duplicate', message: 'r6>4#1' },
  ],
});
