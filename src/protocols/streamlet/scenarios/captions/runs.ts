/** Captions: Streamlet with faults and liars. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const runs: Commentaries = {
  'streamlet-first': {
    captions: [
      {
        on: 'start',
        say:
          'Time is cut into epochs, and each has another leader. ' +
          'There is one kind of vote, and no view change.',
      },
      {
        on: 'streamlet/propose',
        replica: 1,
        say: 'R1 leads epoch 2. It proposes a block with the payment, on top of the longest notarised chain.',
      },
      {
        on: 'streamlet/notarised',
        say:
          'Three of four have voted, so the block is notarised. That is not final yet: ' +
          'a rival could still overtake it.',
      },
      {
        on: 'decided',
        slot: 1,
        say:
          'Three notarised blocks from three epochs in a row. ' +
          'Now the middle one is final, with everything before it.',
      },
    ],
    conclusion:
      'Propose, vote, and wait for three epochs in a row: that is the whole protocol. ' +
      'Every payment is final at all four replicas.',
  },
  'streamlet-partition': {
    captions: [
      {
        on: 'start',
        say: 'The network will split into two halves. Epochs follow the clock, so they go on in both.',
      },
      { on: 'partition', say: 'The network is cut, two against two. A block needs three votes.' },
      {
        on: 'streamlet/vote',
        replica: 3,
        say:
          'Leaders on both sides propose, and each block gets two votes. ' +
          'None is notarised, so the chain does not grow.',
      },
      { on: 'heal', say: 'The cut is mended. The next leader simply extends the longest notarised chain.' },
      { on: 'decided', replica: 2, say: 'Three epochs in a row have succeeded, and blocks are final again.' },
    ],
    conclusion:
      'Streamlet waited during the cut, and needed no repair afterwards. ' +
      'The blocks with two votes were left behind.',
  },
  'streamlet-equivocation': {
    captions: [
      {
        on: 'start',
        say: 'R1 lies. Whenever it leads, it proposes one block to R0, and another to R2 and R3.',
      },
      {
        on: 'streamlet/vote',
        replica: 0,
        say:
          'The honest replicas have voted for different blocks of epoch 2. ' +
          'Each votes only once in an epoch.',
      },
      {
        on: 'streamlet/evidence',
        say:
          'Only one block has three votes. Echoes have shown both signed proposals to everybody: ' +
          'they prove the lie.',
      },
    ],
    conclusion:
      'An epoch has at most one notarised block, because two quorums share an honest replica. ' +
      'All payments are final.',
  },
  'streamlet-short-chain': {
    captions: [
      { on: 'start', say: 'R1 lies. Whenever it leads, it builds on an old block, to drop the newest ones.' },
      {
        on: 'refused',
        say:
          'Nobody votes for R1’s block. ' +
          'The honest replicas know a longer notarised chain than the one that it extends.',
      },
    ],
    conclusion:
      'A leader cannot turn the chain back. ' + 'R1 only wasted its own epochs, and all payments are final.',
  },
  'streamlet-silent-leader': {
    captions: [
      {
        on: 'start',
        say:
          'R1 says nothing, so every fourth epoch will have no block. ' +
          'Finality needs three good epochs in a row.',
      },
      {
        on: 'streamlet/propose',
        replica: 2,
        say: 'R1’s epoch has passed. Nobody had to complain: the clock made R2 the leader.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'Epochs 3, 4 and 5 each have a notarised block. That fits just between two turns of R1.',
      },
    ],
    conclusion:
      'A silent leader costs one epoch. ' +
      'Three honest leaders in a row were enough to make every payment final.',
  },
  'streamlet-every-third': {
    captions: [
      {
        on: 'start',
        say:
          'R2 and R5 say nothing: two of six, and six replicas tolerate one. ' +
          'Every third epoch will have no block.',
      },
      {
        on: 'streamlet/propose',
        replica: 5,
        say:
          'Epochs 4 and 5 have notarised blocks. ' +
          'One more in a row would make a block final, but R5 leads epoch 6.',
      },
    ],
    conclusion:
      'The chain grows, and nothing becomes final. ' +
      'Streamlet needs three good epochs in a row, and two silent leaders can prevent that.',
  },
  'streamlet-late-votes': {
    captions: [
      { on: 'start', say: 'R3 lies: it sends its votes one epoch late. R2 will miss the block of epoch 2.' },
      {
        on: 'streamlet/notarised',
        replica: 2,
        say:
          'A fork: the blocks of epochs 2 and 3 are both notarised, side by side. ' +
          'So notarised cannot mean final.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'Epochs 3, 4 and 5 have extended one branch in a row. It is final, and the other one ends.',
      },
    ],
    conclusion: 'Notarised blocks can compete. Only three epochs in a row rule out every rival.',
  },
  'streamlet-fork': {
    captions: [
      {
        on: 'start',
        say: 'R1 and R3 lie together, and R0 and R2 cannot hear each other. Four replicas tolerate one liar.',
      },
      {
        on: 'streamlet/propose',
        replica: 3,
        say: 'R3 proposes two blocks in epoch 4: one to R0, and one to R2. Both liars will vote for both.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'R2 has three epochs in a row, and its branch is final. R0 has notarised another branch.',
      },
    ],
    conclusion:
      'Each branch had three votes: one honest, and the same two liars. ' +
      'Their double votes convict them, but too late.',
  },
};
