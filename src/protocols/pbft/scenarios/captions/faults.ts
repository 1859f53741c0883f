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
          'A memory error at R2 changes account 1 from 1,000 to 1,001 USD. ' +
          'R2’s state hash is now different, but no message has revealed that yet.',
      },
      {
        on: 'pbft/diverged',
        replica: 2,
        say:
          'The checkpoint reveals the error. Three replicas signed the same state after slot 8, but ' +
          'R2’s state is different, so it asks for theirs.',
      },
      {
        on: 'pbft/restored',
        replica: 2,
        say:
          'R2 has replaced its ledger. It did not have to trust the sender, because it checked the ' +
          'state against the hash that a quorum had signed.',
      },
    ],
    conclusion:
      'R2 found its error through a checkpoint. Votes could not have revealed it, because they ' +
      'compare only the requests and not the resulting states.',
  },
  'partition-2-2': {
    captions: [
      {
        on: 'start',
        say:
          'The network will split into two halves. Nobody crashes or lies. ' +
          'Should each half keep executing payments on its own?',
      },
      {
        on: 'partition',
        say:
          'R0 and R1 are now cut off from R2 and R3. ' +
          'A quorum needs three replicas, so neither side can form one.',
      },
      {
        on: 'pbft/request-timeout',
        replica: 3,
        say:
          'Three replicas have given up on the leader. ' +
          'But the next leader has to receive three VIEW-CHANGEs, and the partition prevents that too.',
      },
      {
        on: 'heal',
        say:
          'The network has healed. ' +
          'Nothing new was ordered during the partition, so nothing has to be undone.',
      },
      {
        on: 'pbft/status',
        replica: 0,
        times: 3,
        say: 'The VIEW-CHANGEs get through, and R1 leads view 1. The waiting payment gets slot 7.',
      },
    ],
    conclusion:
      'PBFT waits when it cannot reach a quorum. ' +
      'No new payment went through during the partition, but the ledgers never disagreed.',
  },
  'partition-3-1': {
    captions: [
      {
        on: 'start',
        say:
          'One replica will be cut off. To the others, this looks like a crash. ' +
          'To the replica itself, it looks like a faulty leader.',
      },
      {
        on: 'partition',
        say: 'R3 is cut off. The other three form a quorum, so they go on. Watch R3’s log fall behind.',
      },
      {
        on: 'pbft/request-timeout',
        replica: 3,
        say:
          'R3 blames the leader and asks for view 1. ' +
          'A single request cannot change the view, because it could come from a liar.',
      },
      {
        on: 'heal',
        say:
          'The network has healed. ' +
          'R3 is ten slots behind, and the others have deleted most of the messages that it missed.',
      },
      {
        on: 'pbft/restored',
        replica: 3,
        say: 'R3 has fetched the state after slot 12. A quorum had signed its hash, so R3 could check it.',
      },
    ],
    conclusion:
      'The majority kept working, and R3 caught up by checking their proofs. ' +
      'R3 fell behind, but it never decided a wrong value.',
  },
  'lossy-network': {
    captions: [
      {
        on: 'start',
        say: 'The network loses one message in ten and delivers some twice. Nobody crashes or lies.',
      },
      {
        on: 'pbft/request-timeout',
        replica: 1,
        say:
          'R1 has missed some votes and blames the leader. ' +
          'A replica cannot tell whether a message was lost or never sent.',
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
          'Lost messages have made R1 take over from an honest leader. ' +
          'An unnecessary view change takes time, but it is safe.',
      },
    ],
    conclusion:
      'All twenty payments have been executed exactly once. ' +
      'Lost messages caused delays and changes of leader, but never a disagreement.',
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
        say: 'R3 is down. The other three form a quorum, so they keep deciding slots and taking checkpoints.',
      },
      {
        on: 'recover',
        replica: 3,
        say:
          'R3 is back, but it knows only what is on its disk. ' +
          'The others have reached slot 26 and deleted their old messages.',
      },
      {
        on: 'pbft/restored',
        replica: 3,
        say:
          'R3 has fetched the state after slot 24 and checked it against the signed checkpoint. ' +
          'It skips the slots in between.',
      },
    ],
    conclusion:
      'Thanks to the checkpoint, R3 did not need the old messages. ' +
      'It is voting again, and its ledger matches those of the others.',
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
      'A replica that forgets its votes is faulty, even if it is honest. ' +
      'The others kept working until a checkpoint made R2’s old votes irrelevant.',
  },
  'proving-ground': {
    captions: [
      {
        on: 'start',
        say:
          'Account 1 has 100 USD and signs two payments for the full amount. ' +
          'Only the one that comes first in the log can succeed.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'Every replica has put the same payment into slot 1. Account 1 is now empty.',
      },
      {
        on: 'decided',
        slot: 2,
        say:
          'The other payment gets slot 2, where it fails for lack of money. ' +
          'The order alone determined which payment succeeded.',
      },
    ],
    conclusion:
      'The replicas agree on the order, so the money is spent only once. ' +
      'To spend it twice, you must make honest replicas disagree. How many liars does that take?',
  },
};
