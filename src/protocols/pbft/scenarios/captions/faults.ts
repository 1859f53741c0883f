/** Captions: PBFT with cuts, losses and damage. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const faults: Commentaries = {
  'corrupted-state': {
    captions: [
      {
        on: 'start',
        say:
          'Agreeing on the order is not enough if a replica’s memory fails. ' +
          'Watch the state hash at the end of R2’s row.',
      },
      {
        on: 'corrupt',
        replica: 2,
        say:
          'A memory error gives account 1 one USD more at R2: 1,001 instead of 1,000. ' +
          'Its state hash differs, but no message shows that yet.',
      },
      {
        on: 'pbft/diverged',
        replica: 2,
        say:
          'The checkpoint gives it away. ' +
          'Three replicas signed one state after slot 8, and R2 has another. It asks for theirs.',
      },
      {
        on: 'pbft/restored',
        replica: 2,
        say:
          'R2 has replaced its ledger. ' +
          'It checked the state against the hash that a quorum had signed, so it had to trust nobody.',
      },
    ],
    conclusion:
      'Votes compare requests, and checkpoints compare states. ' +
      'That is how R2 found an error that no vote could show.',
  },
  'partition-2-2': {
    captions: [
      {
        on: 'start',
        say:
          'The network will split into two halves. Nobody crashes or lies. ' +
          'Should each half go on paying by itself?',
      },
      {
        on: 'partition',
        say:
          'The network is cut: R0 and R1 on one side, R2 and R3 on the other. ' +
          'A quorum is three, and neither side has one.',
      },
      {
        on: 'pbft/request-timeout',
        replica: 3,
        say:
          'Three replicas have given up on the leader. ' +
          'But a new view needs three VIEW-CHANGEs in one place, and the cut prevents that too.',
      },
      {
        on: 'heal',
        say: 'The cut is mended. Nothing new was ordered while it lasted, so there is nothing to take back.',
      },
      {
        on: 'pbft/status',
        replica: 0,
        times: 3,
        say: 'The VIEW-CHANGEs get through, and R1 leads view 1. The payment that has waited gets slot 7.',
      },
    ],
    conclusion:
      'PBFT waits rather than guess. ' +
      'During the cut no new payment was made, but the ledgers never disagreed.',
  },
  'partition-3-1': {
    captions: [
      {
        on: 'start',
        say:
          'One replica will be cut off. ' +
          'The others cannot tell that from a crash, and it cannot tell their silence from a bad leader.',
      },
      {
        on: 'partition',
        say: 'R3 is cut off. The other three are a quorum, so they go on. Watch R3’s log fall behind.',
      },
      {
        on: 'pbft/request-timeout',
        replica: 3,
        say: 'R3 blames the leader and asks for view 1. One voice changes nothing: it could be a liar’s.',
      },
      {
        on: 'heal',
        say:
          'The cut is mended. ' +
          'R3 is ten slots behind, and the others have deleted most of the messages that it missed.',
      },
      {
        on: 'pbft/restored',
        replica: 3,
        say: 'R3 has fetched the state after slot 16. A quorum had signed its hash, so R3 could check it.',
      },
    ],
    conclusion: 'The majority went on, and R3 caught up from proofs. It was behind, but never wrong.',
  },
  'lossy-network': {
    captions: [
      {
        on: 'start',
        say: 'The network loses one message in ten, and delivers some twice. Nobody crashes or lies.',
      },
      {
        on: 'pbft/request-timeout',
        replica: 1,
        say:
          'R1 missed votes, and blames the leader. ' +
          'To a replica, a lost message looks just like a faulty sender.',
      },
      {
        on: 'decided',
        replica: 1,
        say:
          'R1 and R3 have caught up. ' +
          'Another replica sent them the quorum of COMMITs that they had missed.',
      },
      {
        on: 'pbft/send-new-view',
        replica: 1,
        say:
          'Losses have cost an honest leader its place: R1 leads now. ' +
          'A needless view change is slow, but safe.',
      },
    ],
    conclusion:
      'All twenty payments are made, each exactly once. ' + 'Losses cost time and leaders, never agreement.',
  },
  'long-crash': {
    captions: [
      {
        on: 'start',
        say:
          'R3 will be down for a long time. The others will delete the messages that it misses. ' +
          'How can it come back?',
      },
      {
        on: 'crash',
        replica: 3,
        say: 'R3 is down. The other three are a quorum and go on, from checkpoint to checkpoint.',
      },
      {
        on: 'recover',
        replica: 3,
        say:
          'R3 is back, with what its disk holds. ' +
          'The others are at slot 26, and their old messages are gone.',
      },
      {
        on: 'pbft/restored',
        replica: 3,
        say:
          'R3 has fetched the state after slot 24, and checked it against the signed checkpoint. ' +
          'It skips the slots in between.',
      },
    ],
    conclusion:
      'A checkpoint replaces the history before it. ' + 'R3 votes again, and its ledger equals the others.',
  },
  'lost-disk': {
    captions: [
      {
        on: 'start',
        say:
          'R2 will lose its disk. ' +
          'A replica that forgets its own votes can contradict them, just like a liar.',
      },
      {
        on: 'lose-disk',
        replica: 2,
        say: 'R2 is down, and its disk is gone. It has used up the one fault that four replicas tolerate.',
      },
      {
        on: 'recover',
        replica: 2,
        say:
          'R2 is back, with an empty log. ' +
          'It does not know what it voted for, so it still counts as faulty.',
      },
      {
        on: 'pbft/restored',
        replica: 2,
        say:
          'R2 has fetched the state after slot 12. ' +
          'Its forgotten votes were for older slots, which are closed now.',
      },
    ],
    conclusion:
      'Forgetting is a fault, even in an honest replica. ' +
      'The others carried R2 until a checkpoint made its past harmless.',
  },
  'proving-ground': {
    captions: [
      {
        on: 'start',
        say:
          'Account 1 holds 100 USD and signs two payments of all of it. ' +
          'Only the first in the log can be paid.',
      },
      { on: 'decided', slot: 1, say: 'One payment has slot 1 at every replica. Account 1 is empty now.' },
      {
        on: 'decided',
        slot: 2,
        say: 'The other payment has slot 2, and every ledger refuses it. The order decided which one counts.',
      },
    ],
    conclusion:
      'One order, so the money is spent once. To spend it twice, you must make honest replicas disagree. ' +
      'How many liars does that take?',
  },
};
