/** Captions: what one liar and two liars can do to PBFT. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const liars: Commentaries = {
  'equivocating-primary': {
    captions: [
      {
        on: 'start',
        say: 'The leader R0 lies. It will tell R1 one order of payments, and R2 and R3 another.',
      },
      {
        on: 'pbft/propose',
        replica: 0,
        say:
          'R0 proposes two payments for slot 2: one to R1, the other to R2 and R3. ' +
          'Only R1 hears of slot 1.',
      },
      {
        on: 'pbft/prepared',
        say:
          'With the liar, R2 and R3 are a quorum for their payment. ' +
          'R1’s can never get one, because two quorums share an honest replica.',
      },
      {
        on: 'pbft/request-timeout',
        say:
          'Slot 1 is stuck, and it blocks slot 2. ' +
          'The followers’ timers have run out, and they ask for a new leader.',
      },
      {
        on: 'pbft/send-new-view',
        replica: 1,
        say:
          'R1 leads view 1. ' +
          'It keeps the prepared payment in slot 2, and fills slot 1 with an empty request.',
      },
    ],
    conclusion:
      'One liar can delay a payment. It cannot make honest replicas disagree. ' +
      'Its two signed proposals prove the lie.',
  },
  'silent-backup': {
    captions: [
      {
        on: 'start',
        say:
          'R3 hears everything and says nothing. ' +
          'The others cannot know whether its votes are late or will never come.',
      },
      {
        on: 'pbft/prepared',
        say:
          'R0, R1 and R2 are a quorum, so nobody waits for R3. ' +
          'But now every one of their votes is needed.',
      },
    ],
    conclusion:
      'A silent follower costs nothing, not even time. ' +
      'That is why a quorum is three of four, and not all.',
  },
  'paid-twice': {
    captions: [
      {
        on: 'start',
        say:
          'Account 1 sends its only bitcoin to account 2, and also to account 3. R0 and R1 lie together: ' +
          'one more than four replicas tolerate.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'The liars and R2 are a quorum: the bitcoin goes to account 2. R3 was told nothing.',
      },
      {
        on: 'pbft/propose',
        replica: 0,
        say:
          'Now the liars turn to R3. ' +
          'They propose the other payment for the same slot 1, and will vote for it too.',
      },
    ],
    conclusion: 'At R2 account 2 has the bitcoin, and at R3 account 3. The two quorums share only liars.',
  },
  'fork-two-colluders': {
    captions: [
      { on: 'start', say: 'R0 and R1 lie together. Four replicas tolerate one liar. What can two do?' },
      {
        on: 'pbft/propose',
        replica: 0,
        say:
          'The leader proposes two orders: one to R2, and the opposite one to R3. ' +
          'Its accomplice will vote for both.',
      },
      {
        on: 'decided',
        slot: 1,
        say:
          'R3 has decided, on its own vote and two from liars. ' +
          'R2 is prepared for the other payment, by the same two liars.',
      },
    ],
    conclusion:
      'Each had a quorum of three, and the two quorums share only liars. ' +
      'Their signatures convict them, but too late.',
  },
  'hidden-liar': {
    captions: [
      {
        on: 'start',
        say:
          'One of the four tells different things to different replicas. ' +
          'Each replica sees only its own messages. Which one is it?',
      },
      {
        on: 'pbft/prepared',
        say: 'Compare the logs. The honest replicas were told different things, and slot 1 has no quorum.',
      },
    ],
    conclusion:
      'The lie cost one view change, and no agreement. ' +
      'Two signed messages that contradict each other prove who lied.',
  },
};
