/** Planted bug RM8, second half: votes of old terms still bind, so no second leader is ever elected. */
import { plantedInRaft } from '../defaults.ts';

export const voteKept = plantedInRaft({
  id: 'bug-vote-kept',
  title: 'Bug: a vote for ever',
  bug: 'vote-kept',
  violated: 'progress',
  untilMs: 30_000,
  story: [
    'A rule is missing: a replica does not get a new vote when a term begins.',
    'All vote for R0 in term 1, and it crashes.',
    'R1 and R2 ask each other for votes in term after term, and refuse.',
  ],
  commands: [{ atMs: 330, do: 'crash', replica: 0 }],
});
