/** Planted bug RM3: a replica forgets its vote in a crash, and votes a second time in the same term. */
import { oneTransfer } from '../../../../core/scenario/planted.ts';
import { plantedInRaft } from '../defaults.ts';

export const voteForgotten = plantedInRaft({
  id: 'bug-vote-forgotten',
  title: 'Bug: a vote that a crash erases',
  bug: 'vote-forgotten',
  violated: 'raft/election-safety',
  also: ['raft/vote-once'],
  story: [
    'A rule is missing: replicas do not write their votes to disk.',
    'R0 leads term 1, crashes at once and forgets that it voted for itself.',
    'R2 has not heard of term 1. It asks for votes in the same term, and gets one from R0.',
  ],
  workload: oneTransfer,
  commands: [
    { atMs: 0, do: 'cut', from: 'c0', to: 0 },
    { atMs: 300, do: 'mend', from: 'c0', to: 0 },
    { atMs: 299, do: 'cut', from: 0, to: 2 },
    { atMs: 330, do: 'crash', replica: 0 },
    { atMs: 340, do: 'recover', replica: 0 },
    { atMs: 340, do: 'mend', from: 0, to: 2 },
  ],
});
