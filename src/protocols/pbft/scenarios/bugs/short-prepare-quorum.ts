/** Planted bug PB1: with q − 2 PREPAREs, both proposals of an equivocating primary can be prepared. */
import { plantedInPbft } from '../defaults.ts';

export const shortPrepareQuorum = plantedInPbft({
  id: 'bug-short-prepare-quorum',
  title: 'Bug: one PREPARE fewer',
  bug: 'short-prepare-quorum',
  violated: 'pbft/prepared-unique',
  story: [
    'A rule is missing: the leader’s PRE-PREPARE and one PREPARE are enough to be prepared.',
    'The leader lies: in slot 2 it proposes one request to R1 and R3 and another to R2.',
    'R2 needs only its own PREPARE, so two requests are prepared in one slot.',
  ],
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'equivocate', a: [1, 3], b: [2] }],
});
