/** Planted bug ST5: both blocks of an equivocating leader are notarised. */
import { plantedInStreamlet } from '../defaults.ts';

export const twoVotes = plantedInStreamlet({
  id: 'bug-two-votes',
  title: 'Bug: two votes in one epoch',
  bug: 'two-votes',
  violated: 'streamlet/unique-per-epoch',
  also: ['no-equivocation'],
  own: { echo: true },
  network: { delayMs: { min: 10, max: 10 } },
  story: [
    'A rule is missing: replicas vote for every proposal of an epoch, not only for the first one.',
    'R1 lies: it proposes one block to R0 and another to R2 and R3.',
    'Echoes bring both blocks to all replicas. All vote twice, and two blocks of one epoch are notarised.',
  ],
  commands: [{ atMs: 0, do: 'behave', replica: 1, as: 'equivocate', a: [0], b: [2, 3] }],
});
