/** Captions: Raft’s elections, and Figure 8 of its paper. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const elections: Commentaries = {
  'raft-first': {
    captions: [
      {
        on: 'start',
        say:
          'Nobody leads yet, so the client’s payment must wait. Each replica has drawn a random timeout. ' +
          'Watch which timer runs out first.',
      },
      {
        on: 'raft/campaign',
        replica: 2,
        say:
          'R2’s timer ran out first. ' +
          'It becomes a candidate for term 1, votes for itself, and asks the others.',
      },
      {
        on: 'raft/vote',
        say: 'R0 and R1 vote for R2. Each has one vote in a term, so only one candidate can get a majority.',
      },
      {
        on: 'leader',
        replica: 2,
        say:
          'R2 leads term 1. ' +
          'It writes an empty entry and the payment into its log, and sends both to the followers.',
      },
      {
        on: 'raft/store',
        say:
          'The followers have stored the entries. Stored is not committed: ' +
          'only the leader can count the copies.',
      },
      {
        on: 'decided',
        slot: 1,
        say:
          'A majority holds the payment, so R2 commits it and pays. ' +
          'The followers learn that from its next heartbeat.',
      },
    ],
    conclusion:
      'One election, then one round trip for each payment. ' +
      'A majority is enough, because Raft assumes that replicas may crash but never lie.',
  },
  'raft-split-vote': {
    captions: [
      {
        on: 'start',
        say:
          'Nobody leads, and four timers run. A leader needs three votes. ' +
          'What if two timers run out together?',
      },
      {
        on: 'raft/campaign',
        replica: 0,
        say:
          'R0 and R2 are both candidates for term 1. ' +
          'Each has voted for itself, and neither has heard of the other.',
      },
      {
        on: 'raft/vote',
        replica: 1,
        say:
          'R1 votes for R0, and R3 for R2: each heard its neighbour first. ' +
          'All four votes of term 1 are spent.',
      },
      {
        on: 'VOTE',
        replica: 2,
        say:
          'Two against two: a split vote. ' +
          'Everybody refuses the second candidate, so term 1 will have no leader. Only a timer can help.',
      },
      {
        on: 'raft/campaign',
        replica: 0,
        say:
          'The new timeouts were random again, and R0’s ran out first. ' +
          'In term 2 everybody has a fresh vote.',
      },
      {
        on: 'leader',
        replica: 0,
        say: 'R0 has a majority and leads term 2. The payment that has waited goes into its log.',
      },
    ],
    conclusion:
      'A split vote costs time, never safety. ' +
      'Random timeouts make it unlikely to happen twice in a row.',
  },
  'raft-figure-8': {
    captions: [
      {
        on: 'start',
        say:
          'Is an entry safe once a majority stores it? Watch slot 2: ' +
          'two leaders will each write a payment there, and crash.',
      },
      {
        on: 'crash',
        replica: 0,
        say: 'R0, the leader of term 1, is down. Its payment B in slot 2 has reached only R1.',
      },
      {
        on: 'crash',
        replica: 4,
        say: 'R4 won term 2, wrote payment C into slot 2, and is down too. Nobody else holds C.',
      },
      {
        on: 'raft/old-term',
        replica: 1,
        say:
          'R1 leads, and B is on four of five replicas. Still R1 does not commit it: ' +
          'B is from an old term, and C is newer.',
      },
      {
        on: 'leader',
        replica: 4,
        say:
          'R4 is back, and has won term 5. ' +
          'Its log ends with term 2 and all others with term 1, so they voted for it. Watch B.',
      },
      {
        on: 'decided',
        replica: 0,
        slot: 2,
        say:
          'C has replaced B everywhere. An entry that four of five had stored is gone. ' +
          'That is why R1 did not commit it.',
      },
    ],
    conclusion:
      'A majority of copies is not enough. A leader may count copies only for entries of its own term. ' +
      'B’s client asked again, so B is paid in slot 4.',
  },
};
