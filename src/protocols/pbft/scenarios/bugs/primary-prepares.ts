/** Planted bug PB11: the primary's vote counts twice. */
import { plantedInPbft } from '../defaults.ts';

export const primaryPrepares = plantedInPbft({
  id: 'bug-primary-prepares',
  title: 'Bug: the leader votes twice',
  bug: 'primary-prepares',
  violated: 'pbft/prepared-unique',
  story: [
    'A rule is missing: a PREPARE of the leader counts beside its PRE-PREPARE.',
    'The leader lies: it proposes one request to 1 and 3, another to 2, and sends PREPAREs for both.',
    'R2 counts its own PREPARE and the leader’s, so two requests are prepared in one slot.',
  ],
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'double-vote', a: [1, 3], b: [2] }],
});
