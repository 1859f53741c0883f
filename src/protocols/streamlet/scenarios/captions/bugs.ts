/** Captions: Streamlet with one rule removed. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const bugs: Commentaries = {
  'bug-two-consecutive': {
    captions: [
      {
        on: 'start',
        say:
          'A rule is changed: two epochs in a row make a block final, instead of three. ' +
          'R3 votes for everything.',
      },
      {
        on: 'decided',
        slot: 1,
        say:
          'R2 sees epochs 3 and 4 in a row, and calls the first final. ' +
          'But the block of epoch 2 is notarised beside it.',
      },
      { on: 'streamlet/notarised', say: 'R0 and R1 have extended that other branch. It is just as long.' },
    ],
    conclusion: 'Both branches got two epochs in a row. Only a third rules out a rival of the same length.',
  },
  'bug-epoch-gaps': {
    captions: [
      {
        on: 'start',
        say:
          'A rule is changed: any three blocks in a row count, whatever their epochs. ' +
          'R3 votes for everything.',
      },
      {
        on: 'decided',
        slot: 1,
        say:
          'R1 calls the block of epoch 2 final, because epoch 4 extends it. ' +
          'In the gap, epoch 3 has notarised a rival.',
      },
    ],
    conclusion: 'Two branches grew in turns. Consecutive epochs leave no gap in which a rival can grow.',
  },
  'bug-finalise-third': {
    captions: [
      {
        on: 'start',
        say: 'A rule is changed: the last of three blocks becomes final, not the middle one. Nobody lies.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'Only R1 sees that the block of epoch 2 is notarised. It calls it final at once.',
      },
      { on: 'streamlet/notarised', say: 'The others never saw those votes, and have notarised a rival.' },
    ],
    conclusion:
      'The newest block may be known to one replica alone. ' +
      'The middle one is safe, because a quorum has built on it.',
  },
  'bug-any-parent': {
    captions: [
      {
        on: 'start',
        say:
          'A rule is missing: ' +
          'replicas vote for a block on any notarised chain, not only on a longest one.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'R0 and R1 have a final block. R2 has heard nothing of it, and leads next.',
      },
      {
        on: 'streamlet/notarised',
        say: 'R2 has started again from the beginning, and everybody voted for it.',
      },
    ],
    conclusion:
      'Nobody lied, and a second chain became final. ' +
      'Voting only for a longest chain is what protects a final block.',
  },
  'bug-two-votes': {
    captions: [
      { on: 'start', say: 'A rule is missing: replicas vote for every proposal of an epoch. R1 lies.' },
      {
        on: 'streamlet/vote',
        replica: 0,
        say: 'R0 has voted for one block, and R2 and R3 for another. Echoes will show each the other block.',
      },
    ],
    conclusion:
      'Honest replicas voted for both. ' + 'Quorums that overlap help only if an honest replica votes once.',
  },
  'bug-no-echo': {
    captions: [
      {
        on: 'start',
        say:
          'A rule is missing: replicas do not pass on what they see. ' +
          'R3 lies, and sends its votes only to R0.',
      },
      {
        on: 'BLOCK',
        replica: 2,
        say:
          'R1 did not know that the last block is notarised, so its proposal is refused. ' +
          'That will happen in each of its epochs.',
      },
    ],
    conclusion:
      'Three epochs in a row never succeed. ' + 'With echoes, what one honest replica sees, all see soon.',
  },
  'bug-vote-late': {
    captions: [
      {
        on: 'start',
        say: 'A rule is missing: replicas vote for a proposal even after its epoch. Nobody lies.',
      },
      {
        on: 'streamlet/notarised',
        replica: 2,
        times: 3,
        say:
          'R0 and R1 have voted for the block of epoch 3 during epoch 4. ' +
          'Now it is notarised, on a branch that they had left.',
      },
    ],
    conclusion:
      'Late votes let an old branch grow. ' +
      'The rule of three relies on each epoch’s votes ending with it.',
  },
};
