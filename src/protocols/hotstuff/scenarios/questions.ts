/** The questions that the runs of HotStuff answer. */
import type { Questions } from '../../../core/scenario/questions.ts';

export const questions: Questions = {
  'hotstuff-first': {
    questions: [
      'How does chained HotStuff pipeline its phases?',
      'What is a quorum certificate (QC), and who collects the votes?',
    ],
    answer:
      'The next leader collects the votes for a block, combines a quorum of them into a certificate, and ' +
      'puts that into its own block. Each certificate serves three blocks at once: it certifies one, ' +
      'locks its parent and commits its grandparent.',
    moment: { on: 'decided' },
    secondMoment: { on: 'hotstuff/certified' },
  },
  'hotstuff-leader-down': {
    questions: [
      'What happens if the next leader has crashed?',
      'How does a view change work, and which block does the new leader extend?',
    ],
    moment: { on: 'hotstuff/timed-out' },
    secondMoment: { on: 'hotstuff/propose' },
  },
  'hotstuff-full-pipeline': {
    questions: [
      'What if a leader dies while the pipeline is full?',
      'Can one crash stall the three-chain if leaders rotate in every view?',
    ],
    moment: { on: 'hotstuff/propose' },
    secondMoment: { on: 'hotstuff/propose', nth: 2 },
  },
  'hotstuff-lock-holds': {
    questions: [
      'What if a faulty leader proposes a block that conflicts with a committed one?',
      'How does the locked QC protect a commit?',
    ],
    moment: { on: 'refused' },
  },
  'hotstuff-fork': {
    questions: ['What happens if more than f replicas are Byzantine?'],
  },
  'hotstuff-endless': {
    questions: ['Is HotStuff with only two phases still live?', 'Why does HotStuff need three phases?'],
    answer:
      'With two phases, one replica can lock on a certificate that the next leader has never heard of. ' +
      'Here liars arrange that again and again, so R0 refuses the honest leaders’ blocks. The third ' +
      'phase makes sure that a quorum knows a certificate before anybody locks on it.',
    moment: { on: 'refused' },
  },
  'hotstuff-payment': {
    questions: ['When is a block committed?', 'What is the three-chain commit rule?'],
    moment: { on: 'decided' },
  },
  'bug-commit-on-one': {
    questions: [
      'What if a block were committed as soon as it has a quorum certificate?',
      'Why is a one-chain not enough to commit?',
    ],
  },
  'bug-commit-on-two': {
    questions: ['What if a two-chain were enough to commit, with the lock left as it is?'],
    answer:
      'Replicas only lock when they see the second certificate, and it takes a third to show that a ' +
      'quorum has done so. Here R2 commits on the second certificate and is cut off. Nobody else is ' +
      'locked, so the others commit a rival block that the liar R3 proposes.',
  },
  'bug-lock-ignored': {
    questions: [
      'What if a replica votes for a block that conflicts with its lock?',
      'Why is the safety rule of the safeNode predicate needed?',
    ],
  },
  'bug-view-gaps': {
    questions: [
      'Must the blocks of a three-chain have consecutive views?',
      'Why does the commit rule require direct parents?',
    ],
    answer:
      'The views must be consecutive, or a rival block can be certified in between and open the locks. ' +
      'Here two branches grow in each other’s gaps. Each gets three certified blocks and is committed, ' +
      'although nobody lies.',
  },
  'bug-lock-on-one': {
    questions: [
      'What if a replica locks on the first certificate that it sees?',
      'What is the hidden lock problem, and how does it cost optimistic responsiveness?',
    ],
    answer:
      'One replica may then hold a lock that the next leader has not heard of. Here R1 refuses an honest ' +
      'leader’s block for that reason. To be sure of hearing of every lock, a leader would have to wait ' +
      'for the longest possible delay, so it would not be responsive.',
    moment: { on: 'refused' },
  },
  'newer-qc-ignored': {
    questions: [
      'What if a replica never votes against its lock, even for a higher QC?',
      'Why does the safeNode predicate have a liveness rule?',
    ],
  },
  'votes-again': {
    questions: ['Why may a replica vote only once in a view?'],
  },
  'anyone-proposes': {
    questions: ['What if replicas vote for a block that the leader did not propose?'],
  },
  'lock-not-saved': {
    questions: ['What if a replica loses its locked QC when it restarts?'],
  },
};
