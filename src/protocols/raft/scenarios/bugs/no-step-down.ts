/** Planted bug RM8, first half: an old leader goes on in the term of its successor. */
import { oneTransfer } from '../../../../core/scenario/planted.ts';
import { plantedInRaft } from '../defaults.ts';

export const noStepDown = plantedInRaft({
  id: 'bug-no-step-down',
  title: 'Bug: a leader that does not step down',
  bug: 'no-step-down',
  violated: 'raft/election-safety',
  story: [
    'A rule is missing: a leader that hears of a higher term goes on to lead.',
    'R1 hears nothing from the leader, R0, and asks for votes in term 2.',
    'R0 votes for it and keeps sending heartbeats, now in term 2 as well.',
  ],
  noOp: true,
  workload: oneTransfer,
  commands: [
    { atMs: 345, do: 'cut', from: 0, to: 1 },
    { atMs: 755, do: 'mend', from: 0, to: 1 },
  ],
});
