/** Captions: PBFT in the normal case, and with crashed leaders. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const crashes: Commentaries = {
  'first-light': {
    captions: [
      {
        on: 'start',
        say:
          'Four replicas keep one ledger, and any one may lie. ' +
          'A client asks them to pay 25 USD from account 1 to account 2.',
      },
      {
        on: 'pbft/propose',
        replica: 0,
        say:
          'R0 leads, so it chooses the order. It gives the payment slot 1 and tells the others. ' +
          'They do not take its word for it.',
      },
      {
        on: 'PREPARE',
        say:
          'Did the leader tell everybody the same? ' +
          'Each follower tells all others which payment it was given for slot 1.',
      },
      {
        on: 'pbft/prepared',
        say:
          'Three of four agree: a quorum. No other payment can get one for slot 1 in this view. ' +
          'A second round of votes makes sure that a later leader learns of it.',
      },
      {
        on: 'decided',
        slot: 1,
        say:
          'Three COMMITs decide. Each replica pays 25 USD in its own ledger and answers the client. ' +
          'All four state hashes are equal.',
      },
    ],
    conclusion:
      'Paid, in five message delays. The client believes two equal replies: ' +
      'at most one replica lies, so one of the two is honest.',
  },
  'fault-free': {
    captions: [
      {
        on: 'start',
        say:
          'Twenty payments, and nothing goes wrong. ' +
          'Watch the logs fill, one slot after the other, in the same order at every replica.',
      },
      {
        on: 'answered',
        say:
          'The first answer took five message delays: request, proposal, two rounds of votes, and reply. ' +
          'Every later payment costs the same.',
      },
      {
        on: 'pbft/stable',
        say:
          'A checkpoint is stable. A quorum signed the same state after slot 4, so each replica may ' +
          'delete its messages up to there.',
      },
    ],
    conclusion:
      'Twenty payments, one order, four equal ledgers. ' +
      'One leader did all the proposing, and checkpoints kept the logs short.',
  },
  'primary-crash': {
    captions: [
      {
        on: 'start',
        say:
          'R0 leads, and it will crash. Nobody will tell the others. ' +
          'How do they notice, and what becomes of the payments that R0 has ordered?',
      },
      {
        on: 'crash',
        replica: 0,
        say:
          'The leader is down. Its proposal for slot 5 has already left, and three replicas are a quorum, ' +
          'so they finish that slot alone.',
      },
      {
        on: 'pbft/request',
        say:
          'The client got no answer and has asked everybody. Now the followers know that a request waits. ' +
          'Watch their timers run down.',
      },
      {
        on: 'pbft/request-timeout',
        say:
          'The timers have run out. Each follower leaves view 0 and sends a VIEW-CHANGE, with proof of ' +
          'everything that it has prepared.',
      },
      {
        on: 'pbft/send-new-view',
        replica: 1,
        say:
          'R1 holds three VIEW-CHANGEs and leads view 1. It must propose again what may have been ' +
          'decided: slot 5 keeps its payment. The waiting request gets slot 6.',
      },
      {
        on: 'answered',
        say:
          'The client has its answer again. ' +
          'The followers checked the new leader’s work against the same VIEW-CHANGEs before they voted.',
      },
    ],
    conclusion:
      'A leader that is down costs time, and nothing else. ' +
      'All twenty payments are made once, in one order, by the three replicas that are left.',
  },
  'two-primaries-crash': {
    captions: [
      {
        on: 'start',
        say:
          'Seven replicas tolerate two faults. ' +
          'The leader will crash together with its successor, and nobody can know that in advance.',
      },
      {
        on: 'crash',
        say:
          'R0 and R1 are down. R0 led view 0, and view 1 belongs to R1. ' +
          'The five others are exactly a quorum.',
      },
      {
        on: 'pbft/request-timeout',
        replica: 3,
        say:
          'All five have given up on R0 and ask for view 1. ' +
          'But its leader is down too, so no NEW-VIEW will come.',
      },
      {
        on: 'pbft/new-view-timeout',
        replica: 4,
        say:
          'View 1 never began, and the timers ran out again. ' +
          'The replicas ask for view 2, and will wait twice as long.',
      },
      {
        on: 'pbft/send-new-view',
        replica: 2,
        say:
          'R2 leads view 2. ' +
          'It proposes again what was prepared before the crash, and then the request that waits.',
      },
    ],
    conclusion:
      'Leaders take turns, so f faulty ones cost at most f view changes in a row. ' +
      'All twenty payments are made.',
  },
};
