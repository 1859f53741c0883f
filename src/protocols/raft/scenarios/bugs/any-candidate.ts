/** Planted bug RM2: a replica that lacks a committed entry is elected. */
import { plantedInRaft } from '../defaults.ts';

export const anyCandidate = plantedInRaft({
  id: 'bug-any-candidate',
  title: 'Bug: a vote for any candidate',
  bug: 'any-candidate',
  violated: 'raft/leader-completeness',
  story: [
    'A rule is missing: replicas vote for a candidate even if its log is behind their own.',
    'R0 and R2 commit a payment. R1 hears nothing of it, nor of the leader.',
    'It asks for votes, is elected without the payment, and will replace it.',
  ],
  commands: [
    { atMs: 311, do: 'cut', from: 0, to: 1 },
    { atMs: 740, do: 'mend', from: 0, to: 1 },
  ],
});
