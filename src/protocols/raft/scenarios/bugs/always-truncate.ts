/** Planted bug RM5: an old message deletes an entry that the leader has counted. */
import { laterTransfer, oneTransfer } from '../../../../core/scenario/planted.ts';
import { plantedInRaft } from '../defaults.ts';

export const alwaysTruncate = plantedInRaft({
  id: 'bug-always-truncate',
  title: 'Bug: an old message deletes entries',
  bug: 'always-truncate',
  violated: 'raft/leader-completeness',
  story: [
    'A rule is missing: a follower deletes all entries after those in the last message, even if they fit.',
    'R0 commits two payments with R1. A late copy of the first message deletes the second one.',
    'R1 then leads the next term without it.',
  ],
  network: { delayMs: { min: 10, max: 10 } },
  noOp: true,
  workload: oneTransfer,
  commands: [
    { atMs: 311, do: 'cut', from: 0, to: 2 },
    { atMs: 321, do: 'delay', message: 'r0>1#2', byMs: 100 },
    laterTransfer(330),
    { atMs: 400, do: 'cut', from: 0, to: 1 },
    { atMs: 900, do: 'heal' },
  ],
});
