/** The captions of the scenarios of HotStuff. The engine loads this file when one of them is opened. */
import type { Commentaries } from '../../../core/scenario/captions.ts';
import type { Caption } from '../../../core/scenario/types.ts';

const firstSteps: readonly Caption[] = [
  {
    on: 'start',
    say: 'Each view has one leader and one block. Votes go only to the leader of the next view.',
  },
  {
    on: 'hotstuff/certified',
    say: 'Three votes form a quorum certificate, or QC. The leader includes it in the next block.',
  },
  {
    on: 'hotstuff/lock',
    say: 'Block 2 now has a certificate too. A replica that sees this certificate locks on block 1.',
  },
  {
    on: 'decided',
    slot: 1,
    say:
      'Blocks 1, 2 and 3 are certified, and their views are consecutive, so block 1 is committed. ' +
      'The other replicas learn this from the next proposal.',
  },
];

export const captions: Commentaries = {
  'hotstuff-payment': {
    captions: firstSteps,
    conclusion:
      'The payment has been executed. It needed three certificates, so the leaders added empty ' +
      'blocks after its own.',
  },
  'hotstuff-first': {
    captions: firstSteps,
    conclusion:
      'All payments have been executed. ' +
      'Each round of votes certified one block, locked its parent and committed its grandparent.',
  },
  'hotstuff-leader-down': {
    captions: [
      {
        on: 'start',
        say: 'R1 is down. It was supposed to collect the votes of view 2 and to lead views 3 and 4.',
      },
      {
        on: 'hotstuff/timed-out',
        say:
          'The votes of view 2 went to R1, which is down. ' +
          'The block gets no certificate, and three TIMEOUTs end the view.',
      },
      {
        on: 'hotstuff/propose',
        say:
          'After three timeouts, R2 becomes the leader. ' +
          'It builds on the highest certified block and abandons block 2.',
      },
    ],
    conclusion:
      'The failed views interrupted the sequence of blocks. ' +
      'It took three new blocks in a row to commit the earlier payment.',
  },
  'hotstuff-lock-holds': {
    captions: [
      { on: 'start', say: 'R2 lies. When it leads, it will try to replace the first block.' },
      {
        on: 'partition',
        say:
          'R1 has committed block 1 and is now cut off. ' +
          'The others are locked on that block, but have not committed it.',
      },
      {
        on: 'refused',
        replica: 0,
        // R0 first refuses two requests that clients have sent again.
        times: 3,
        say:
          'R2 proposes a competing block with an older certificate. ' +
          'The locked replicas refuse to vote for it.',
      },
    ],
    conclusion:
      'A block is only committed after a quorum has locked on it. ' +
      'That is why a competing block cannot get a certificate.',
  },
  'hotstuff-fork': {
    captions: [
      {
        on: 'start',
        say:
          'R0 and R1 lie together, but four replicas tolerate only one liar. ' +
          'R2 and R3 cannot reach each other.',
      },
      {
        on: 'hotstuff/certified',
        say:
          'Two blocks get certificates in the same view. ' +
          'Each has the votes of both liars and one honest replica.',
      },
    ],
    conclusion:
      'Both chains are committed. Both liars voted twice in one view, and their signatures prove it.',
  },
  'bug-commit-on-one': {
    captions: [
      {
        on: 'start',
        say: 'This run has a planted bug. A single certificate is enough to commit a block. Nobody lies.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'Only R1 has the certificate. It commits the block and is then cut off.',
      },
      {
        on: 'hotstuff/propose',
        replica: 2,
        say: 'The others have not seen the certificate, so R2 proposes block 3 in place of block 1.',
      },
    ],
    conclusion:
      'A certificate only rules out other blocks in the same view. ' +
      'That is not enough to commit, because the next leader may never see it.',
  },
  'bug-commit-on-two': {
    captions: [
      {
        on: 'start',
        say: 'This run has a planted bug. Two certificates in a row are enough to commit a block. R3 lies.',
      },
      {
        on: 'decided',
        slot: 1,
        say:
          'Only R2 has the second certificate. ' +
          'It commits block 1, although no other replica is locked on that block.',
      },
      {
        on: 'hotstuff/propose',
        replica: 3,
        say:
          'R3 proposes block 4 in place of block 1. ' +
          'The others are not locked, so they are free to vote for it.',
      },
    ],
    conclusion:
      'A replica locks when it sees the second certificate. ' +
      'We need the third certificate to prove that a quorum has locked.',
  },
  'bug-lock-ignored': {
    captions: [
      { on: 'start', say: 'This run has a planted bug. Replicas ignore their locks when they vote.' },
      {
        on: 'decided',
        slot: 1,
        say:
          'Only R3 has the third certificate, so it commits the block. ' +
          'The others are locked on that block.',
      },
      {
        on: 'hotstuff/propose',
        replica: 0,
        say: 'The liar R0 proposes a competing block. The locked replicas ought to refuse it.',
      },
    ],
    conclusion:
      'The competing block got its three certificates. ' +
      'A committed block is only safe if the other replicas respect their locks.',
  },
  'bug-view-gaps': {
    captions: [
      {
        on: 'start',
        say:
          'This run has a planted bug. ' +
          'Three certified blocks commit the first even if their views are not consecutive. Nobody lies.',
      },
      {
        on: 'hotstuff/propose',
        replica: 1,
        say: 'Only R0 has seen the first certificate, so R1 starts a second branch.',
      },
      {
        on: 'decided',
        slot: 1,
        say:
          'R0 commits using blocks 1, 5 and 9. ' +
          'But the locks date from view 1, and the other branch has newer certificates.',
      },
    ],
    conclusion:
      'The two branches took turns growing. ' +
      'The views must be consecutive so that no competing block can be certified in between.',
  },
  'hotstuff-endless': {
    captions: [
      {
        on: 'start',
        say:
          'This run has a planted bug, so one certificate locks a block. ' +
          'The liars R1 and R2 will collect the first votes and hide the certificates.',
      },
      {
        on: 'hotstuff/lock',
        replica: 0,
        say:
          'R1 shows a hidden certificate to R0 alone, and R0 locks. ' +
          'The new leader R3 has not heard of it.',
      },
      {
        on: 'refused',
        replica: 0,
        say: 'R0 refuses the honest leader’s block because of its lock, so the block is one vote short.',
      },
    ],
    conclusion:
      'Hidden locks have spoiled the honest leaders’ views again and again. ' +
      'With a third phase, a quorum knows a certificate before anybody locks on it. ' +
      'The liars’ script ends here.',
  },
  'bug-lock-on-one': {
    captions: [
      {
        on: 'start',
        say:
          'This run has a planted bug. ' +
          'Replicas lock on a block after just one certificate and commit it after two.',
      },
      {
        on: 'hotstuff/lock',
        say: 'Only R1 has the first certificate, so only R1 locks on the block. Its messages are lost.',
      },
      {
        on: 'hotstuff/propose',
        replica: 2,
        say:
          'R2 has heard from three replicas, but none of them knew about the lock. ' +
          'It proposes block 3 in place of block 1.',
      },
      {
        on: 'refused',
        replica: 1,
        say:
          'R3 is down, and R1 refuses to vote because of its lock. ' +
          'The view fails even though its leader is honest.',
      },
    ],
    conclusion:
      'There was no fork, but a view was wasted. HotStuff avoids this, because a quorum holds a ' +
      'block’s certificate before any replica locks on it.',
  },
  'hotstuff-full-pipeline': {
    captions: [
      {
        on: 'start',
        say:
          'Here the leader changes in every view. Three payments will enter the pipeline, one in each ' +
          'block.',
      },
      {
        on: 'crash',
        say:
          'R3 crashes while three blocks are under way. It was about to collect the votes that would ' +
          'have committed A.',
      },
      {
        on: 'hotstuff/propose',
        replica: 0,
        say:
          'Two views have timed out, and R0 builds on block 2. Block 3 never got its certificate, so C ' +
          'returns in block 5.',
      },
      {
        on: 'hotstuff/propose',
        replica: 0,
        say:
          'The same has happened to block 7. R3’s turn comes every fourth view, so only two blocks in a ' +
          'row are ever certified, and a commit needs three.',
      },
      { on: 'recover', say: 'R3 is back. A quorum was up all the time, and yet nothing has been committed.' },
      {
        on: 'decided',
        say:
          'Four working leaders in a row have completed a three-chain. It commits all three payments at ' +
          'once.',
      },
    ],
    conclusion:
      'With one view for each leader, a single crash among four replicas stops all commits. With ' +
      'two views each, the other three would have managed.',
  },
};
