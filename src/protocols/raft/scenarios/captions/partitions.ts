/** Captions: Raft during and after a partition. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const partitions: Commentaries = {
  'raft-both-sides': {
    captions: [
      {
        on: 'start',
        say: 'Five replicas will elect a leader and commit one payment. Then the network will split.',
      },
      {
        on: 'partition',
        say:
          'The leader R0 now reaches only R1. It does not know that, so it will keep accepting ' +
          'payments.',
      },
      {
        on: 'raft/store',
        replica: 1,
        say:
          'R0 and R1 store B and C in slots 3 and 4. They are only two of five, so neither payment can ' +
          'be committed.',
      },
      {
        on: 'leader',
        replica: 2,
        say:
          'The other three elect R2 for term 2. Each side now has a leader, and their logs part at slot ' +
          '3.',
      },
      {
        on: 'decided',
        slot: 5,
        say:
          'R2 commits D and E, because its side is a majority. On the other side, B and C are still ' +
          'waiting.',
      },
      {
        on: 'raft/deposed',
        replica: 0,
        say:
          'The network has healed, and R0 hears of term 2. It steps down, and R2 searches for the last ' +
          'slot on which their logs agree.',
      },
      {
        on: 'decided',
        replica: 0,
        slot: 3,
        say:
          'R0 has replaced B and C with the entries of R2. Neither was committed, so no client was told ' +
          'that it had been paid.',
      },
    ],
    conclusion:
      'Only the majority could commit. The clients of B and C asked again, and were paid in slots 6 ' +
      'and 7.',
  },
  'raft-high-term': {
    captions: [
      { on: 'start', say: 'Pre-vote is off, so a replica raises its term whenever its timer runs out.' },
      { on: 'partition', say: 'R2 is cut off. R0 and R1 are a majority, so they can go on without it.' },
      {
        on: 'raft/campaign',
        replica: 2,
        times: 3,
        say: 'R2 has begun its third election, and is in term 4. The others are still in term 1.',
      },
      {
        on: 'raft/deposed',
        replica: 0,
        say:
          'R2 is back, and its higher term deposes R0. Nothing was wrong with R0, but payments must now ' +
          'wait for an election.',
      },
      {
        on: 'leader',
        say: 'R0 wins again, in term 5. Nobody else voted for R2, because its log lacks a committed payment.',
      },
    ],
    conclusion:
      'The follower could not win, but it left the cluster without a leader for a while. With ' +
      'pre-vote, its term would not have risen.',
  },
};
