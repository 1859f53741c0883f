/** Planted bug RM4: a follower commits its own old entry, because the leader has committed that slot. */
import { laterTransfer, oneTransfer } from '../../../../core/scenario/planted.ts';
import { plantedInRaft } from '../defaults.ts';

export const commitUnchecked = plantedInRaft({
  id: 'bug-commit-unchecked',
  title: 'Bug: a follower commits what it has not compared',
  bug: 'commit-unchecked',
  violated: 'agreement',
  story: [
    'A rule is missing: a follower commits as many slots as the leader, whatever it stores there.',
    'R0 stores a payment that nobody else receives. R1 leads next and commits another one.',
    'A heartbeat says that slot 1 is committed, and R0 executes its own old entry there.',
  ],
  workload: oneTransfer,
  commands: [
    // The payment of c0 stays in the log of replica 0.
    { atMs: 0, do: 'cut', from: 'c0', to: 1 },
    { atMs: 0, do: 'cut', from: 'c0', to: 2 },
    { atMs: 311, do: 'cut', from: 'c0', to: 0 },
    { atMs: 311, do: 'cut', from: 0, to: 1 },
    { atMs: 311, do: 'cut', from: 0, to: 2 },
    { atMs: 720, do: 'mend', from: 0, to: 1 },
    { atMs: 720, do: 'mend', from: 0, to: 2 },
    // Replica 1 gets the payment of c1 at 1110 ms. Replica 0 hears that it is committed before it hears of
    // it.
    laterTransfer(750),
    { atMs: 1105, do: 'cut', from: 1, to: 0 },
    { atMs: 1115, do: 'mend', from: 1, to: 0 },
    { atMs: 1300, do: 'heal' },
  ],
});
