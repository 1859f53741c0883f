/** Captions: Raft while its members change. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const members: Commentaries = {
  'raft-members': {
    captions: [
      {
        on: 'start',
        say: 'R0, R1 and R2 are the members. R3 will join, and the leader will leave, while payments go on.',
      },
      {
        on: 'raft/members',
        replica: 0,
        say:
          'The change is an entry in the log. A replica counts R3 as a member as soon as it stores ' +
          'this entry, so a majority is now three out of four.',
      },
      {
        on: 'raft/retired',
        replica: 0,
        say: 'The leader has committed its own removal and steps down. The other three must elect a new one.',
      },
      {
        on: 'leader',
        replica: 1,
        say: 'R1 leads the new members. The waiting payment goes into its log.',
      },
    ],
    conclusion:
      'The members change one at a time. ' +
      'An old and a new majority therefore always overlap, so they cannot decide differently.',
  },
  'raft-removed-server': {
    captions: [
      {
        on: 'start',
        say: 'R3 will be removed without ever being told. What will it do when the heartbeats stop?',
      },
      {
        on: 'decided',
        slot: 3,
        say: 'The removal is committed. R3 still believes that it is a member, and its timer is running.',
      },
      {
        on: 'raft/deposed',
        replica: 0,
        say: 'R3 asks for votes in a higher term. It cannot win, but the healthy leader steps down.',
      },
      {
        on: 'raft/deposed',
        replica: 0,
        say: 'R3 has forced the leader to step down again. It will do so after every timeout.',
      },
    ],
    conclusion:
      'A removed replica can disrupt the others until it is switched off. ' +
      'With a pre-vote, it would first ask whether it could win.',
  },
};
