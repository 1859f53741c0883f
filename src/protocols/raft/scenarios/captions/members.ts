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
          'The change is an entry in the log. Whoever stores it counts R3 at once: ' +
          'a majority is now three of four.',
      },
      {
        on: 'raft/retired',
        replica: 0,
        say:
          'The leader has committed its own removal, and steps down. ' +
          'The other three must elect a new one.',
      },
      {
        on: 'leader',
        replica: 1,
        say: 'R1 leads the new members. The payment that has waited goes into its log.',
      },
    ],
    conclusion:
      'Members change one at a time. ' +
      'So an old and a new majority always share a replica, and cannot decide differently.',
  },
  'raft-removed-server': {
    captions: [
      {
        on: 'start',
        say: 'R3 will be removed, but never hear of it. What does a replica do when no heartbeat comes?',
      },
      {
        on: 'decided',
        slot: 3,
        say: 'The removal is committed. R3 still takes itself for a member, and its timer runs.',
      },
      {
        on: 'raft/deposed',
        replica: 0,
        say: 'R3 asks for votes in a higher term. It cannot win, but the healthy leader steps down.',
      },
      {
        on: 'raft/deposed',
        replica: 0,
        say: 'R3 has deposed the leader again. It will do that after every timeout.',
      },
    ],
    conclusion:
      'A removed replica can disturb until it is switched off. ' +
      'With the option preVote, it would first ask whether it can win.',
  },
};
