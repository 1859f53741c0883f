/** The captions of the scenarios of Gasper. The engine loads this file when one of them is opened. */
import type { Commentaries } from '../../../core/scenario/captions.ts';

export const captions: Commentaries = {
  'gasper-first': {
    captions: [
      {
        on: 'start',
        say: 'This is Ethereum’s protocol, scaled down to 4 slots in an epoch. Each slot has a leader.',
      },
      {
        on: 'gasper/tentative',
        say: 'Payment A is in a block, so it is tentative. Votes for it or a later block add to its weight.',
      },
      {
        on: 'gasper/justified',
        say: 'Two thirds have voted for the block with which epoch 2 began. That checkpoint is justified.',
      },
      {
        on: 'gasper/final',
        say: 'Two thirds have linked it to the next checkpoint. Now it is final, with all blocks before it.',
      },
    ],
    conclusion: 'A was tentative at once, and final epochs later. The head has moved on meanwhile.',
  },
  'gasper-cut': {
    captions: [
      {
        on: 'partition',
        say: 'The network is cut into two halves. Each has a payment, and goes on adding blocks.',
      },
      {
        on: 'gasper/propose',
        times: 10,
        say: 'Both heads grow. But each link has only half of the stake, so no checkpoint is justified.',
      },
      {
        on: 'gasper/dropped',
        say: 'The cut is over. A validator changes to the other branch, and drops a tentative payment.',
      },
      {
        on: 'gasper/justified',
        say: 'All vote for one chain again, and justify it. A later block holds the dropped payment.',
      },
    ],
    conclusion: 'The head was available during the cut, and one side was wrong. Nothing final was undone.',
  },
  'gasper-leak': {
    captions: [
      { on: 'start', say: 'R2 and R3 are down for good. R0 and R1 hold only half of the stake.' },
      {
        on: 'gasper/propose',
        times: 16,
        say: 'Nothing has become final, so the leak has begun. The absent lose stake, and the total falls.',
      },
      {
        on: 'gasper/justified',
        say: 'R0 and R1 now hold two thirds of what is left. Their votes justify a checkpoint.',
      },
    ],
    conclusion:
      'Finality is back. The price: in a long cut, both sides would do this, and finalise two chains.',
  },
  'gasper-reorg': {
    captions: [
      { on: 'start', say: 'There are 11 validators. R5 will hide its block of slot 5, and its vote for it.' },
      {
        on: 'gasper/propose',
        replica: 6,
        say: 'R6 has seen no block of slot 5, and builds beside it. Now R5 shows its block and its vote.',
      },
      {
        on: 'gasper/boost',
        replica: 10,
        say: 'The hidden vote weighs 1, and the boost of the timely block 1.1. So R6’s block gets the votes.',
      },
    ],
    conclusion: 'The honest block has stayed. The liar has signed nothing for which it could be slashed.',
  },
  'gasper-double-vote': {
    captions: [
      {
        on: 'start',
        say: 'R2 and R3 lie together, one liar more than four validators tolerate. R0 and R1 are cut apart.',
      },
      {
        on: 'gasper/justified',
        replica: 0,
        say: 'The liars vote on both sides. So each chain has links of three validators.',
      },
    ],
    conclusion: 'Two chains are final. Each liar has signed two votes for one epoch, and that convicts it.',
  },
  'gasper-surround': {
    captions: [
      { on: 'start', say: 'R1 is cut off. R2 and R3 will lie, but at first they follow the rules.' },
      { on: 'decided', replica: 0, say: 'With their votes, R0 makes its chain final.' },
      {
        on: 'gasper/attest',
        replica: 3,
        say: 'The liars have joined R1. There they sign a link from genesis, around an earlier one.',
      },
    ],
    conclusion:
      'Two chains are final, and nobody voted twice in an epoch. The surround votes convict both liars.',
  },
  'bug-half-justifies': {
    captions: [
      {
        on: 'start',
        say: 'A rule is changed: half of the stake justifies a checkpoint. The network is cut in two.',
      },
      { on: 'gasper/justified', say: 'Each half justifies a checkpoint of its own chain.' },
    ],
    conclusion: 'Two chains are final, and nobody has lied. Two halves need not share a validator.',
  },
  'bug-surround-allowed': {
    captions: [
      { on: 'start', say: 'A rule is missing: a link around another one is no evidence. R1 lies.' },
      {
        on: 'gasper/justified',
        say: 'Epoch 2 is justified. R1 will link it to epoch 3, and then genesis to epoch 4.',
      },
    ],
    conclusion: 'R1 keeps its weight. With enough such liars, two chains could be final and nobody slashed.',
  },
  'bug-any-link-finalises': {
    captions: [
      { on: 'start', say: 'A rule is missing: a link of any length makes its source final.' },
      { on: 'partition', say: 'Epoch 2 has had its votes. Now a cut leaves several epochs without enough.' },
    ],
    conclusion: 'A long link has made epoch 2 final. It does not rule out a justified rival in the gap.',
  },
  'bug-vote-not-saved': {
    captions: [
      { on: 'start', say: 'A rule is missing: a validator does not write its vote to disk.' },
      {
        on: 'gasper/attest',
        replica: 2,
        say: 'The block of slot 2 is late, so R2 votes for the one before.',
      },
      { on: 'crash', say: 'The block has come, and R2 restarts. It has forgotten its vote.' },
    ],
    conclusion: 'R2 has voted twice in one epoch. It is honest, and will be slashed.',
  },
  'bug-lost-disk-votes': {
    captions: [
      { on: 'start', say: 'A rule is missing: after a lost disk, a validator votes as if it were new.' },
      { on: 'recover', say: 'R1 has lost its disk, and hears nothing. It knows only genesis.' },
    ],
    conclusion:
      'Its link from genesis surrounds one that it has forgotten. R1 is honest, and will be slashed.',
  },
};
