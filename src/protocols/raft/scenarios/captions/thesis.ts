/** Captions: CheckQuorum, pre-votes, reads and joint consensus. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

const deaf = 'The links to R0 break. It still reaches R1 and R2, but their answers are lost.';
const cutOff = 'R0 is cut off. It does not hear of any later term, so it believes that it still leads.';
const paid =
  'R1 leads term 2 and has committed the payment. Account 1 now has 75 USD, but R0’s ledger still says 100.';

export const thesis: Commentaries = {
  'raft-deaf-leader': {
    captions: [
      {
        on: 'start',
        say:
          'R0 will become the leader and then stop receiving messages. ' +
          'R1 and R2 can still talk and form a majority. Is that enough?',
      },
      { on: 'cut', times: 2, say: deaf },
      {
        on: 'raft/store',
        replica: 2,
        say:
          'All three replicas store the new payment. ' +
          'Only R0 may commit it, but the acknowledgements do not reach R0.',
      },
      {
        on: 'HEARTBEAT',
        times: 6,
        say: 'Nobody replaces R0. Each of its heartbeats restarts the timers of R1 and R2.',
      },
      {
        on: 'mend',
        times: 2,
        say: 'The links work again, so the answers to the next heartbeat will reach R0.',
      },
    ],
    conclusion:
      'A working majority had to wait for a leader that received no messages. ' +
      'The extension CheckQuorum makes such a leader step down.',
  },
  'raft-check-quorum': {
    captions: [
      {
        on: 'start',
        say:
          'R0 will become the leader and then stop receiving messages. ' +
          'With CheckQuorum, it checks whether a majority answers its heartbeats.',
      },
      { on: 'cut', times: 2, say: deaf },
      {
        on: 'raft/unheard',
        say: 'No majority has answered for a whole election timeout. R0 steps down, and its heartbeats stop.',
      },
      {
        on: 'leader',
        replica: 1,
        say:
          'Without the heartbeats, R1’s timer has finally run out. ' +
          'R1 leads term 2 and will commit the payment.',
      },
      {
        on: 'raft/campaign',
        replica: 0,
        times: 2,
        say:
          'R0 can still send, so it asks for votes in a higher term. ' +
          'Replicas that are in touch with a leader ignore this request.',
      },
    ],
    conclusion:
      'Only the leader could notice that it was receiving nothing. ' +
      'CheckQuorum made it step down so that another replica could take over.',
  },
  'raft-pre-vote': {
    captions: [
      {
        on: 'start',
        say: 'With pre-vote, a replica first asks whether it could win. Only then does it begin a term.',
      },
      {
        on: 'partition',
        say: 'R2 is cut off. It hears no heartbeat, so its timer will run out. Watch its term.',
      },
      {
        on: 'raft/pre-campaign',
        replica: 2,
        say: 'R2 asks for pre-votes and gets none. It stays in term 1, however often it asks.',
      },
      { on: 'heal', say: 'R2 is back. Its term has not increased, so it cannot force R0 to step down.' },
    ],
    conclusion:
      'R0 has remained the leader. ' +
      'Without pre-vote, R2 would have returned with a higher term and forced an election.',
  },
  'raft-read-index': {
    captions: [
      {
        on: 'start',
        say:
          'A read does not need an entry in the log. ' +
          'But how does a leader know that its ledger is up to date?',
      },
      { on: 'partition', say: cutOff },
      { on: 'answered', say: paid },
      {
        on: 'raft/read',
        replica: 0,
        say:
          'Client c1 asks R0 for the balance. R0 first checks whether it is still the leader. ' +
          'No majority confirms this, so R0 does not answer.',
      },
      {
        on: 'raft/read',
        replica: 1,
        say:
          'Client c1 has asked again. ' +
          'R1 notes how far its log is committed, and then asks the others to confirm that it still leads.',
      },
      {
        on: 'raft/read-answered',
        say:
          'A majority is still in term 2, so no later leader has committed anything. ' +
          'R1 can safely answer that the balance is 75 USD.',
      },
    ],
    conclusion:
      'A read needs no log entry, but it does need a round trip to a majority. ' +
      'This check keeps a leader from giving an outdated answer.',
  },
  'bug-read-unconfirmed': {
    captions: [
      {
        on: 'start',
        say:
          'This run has a planted bug. ' +
          'A leader answers a read without checking that it is still the leader.',
      },
      { on: 'partition', say: cutOff },
      { on: 'answered', say: paid },
      {
        on: 'raft/read-answered',
        say:
          'Client c1 asks for the balance after the payment has been confirmed. ' +
          'R0 answers with the old balance of 100 USD.',
      },
    ],
    conclusion:
      'The client got an outdated balance, although no log is wrong. ' +
      'A leader must confirm that it still leads before it answers a read.',
  },
  'raft-joint-consensus': {
    captions: [
      { on: 'start', say: 'R0, R1 and R2 are the members. One change will replace R0 and R1 by R3 and R4.' },
      {
        on: 'raft/joint',
        replica: 0,
        say:
          'The first entry starts joint consensus. A replica that stores it needs both a majority ' +
          'of the old members and a majority of the new ones.',
      },
      {
        on: 'APPENDED',
        times: 4,
        say:
          'R1 and R2 answer first. Now all the old members store the entry, but of the new members ' +
          'only R2 has answered, so R0 must wait.',
      },
      {
        on: 'raft/members',
        replica: 0,
        say:
          'Both majorities store the entry, so R0 commits it. ' +
          'R0 then appends a second entry, after which only the new members count.',
      },
      {
        on: 'raft/retired',
        say: 'The second entry is committed. R0 is no longer a member, so it steps down.',
      },
      { on: 'leader', replica: 2, say: 'R2 leads the new members. R0 and R1 could be switched off.' },
    ],
    conclusion:
      'There was never a moment at which the old and the new members could both decide on their own.',
  },
  'bug-new-members-only': {
    captions: [
      {
        on: 'start',
        say:
          'This run has a planted bug. ' +
          'Several members can be changed without a majority of the old members.',
      },
      {
        on: 'raft/members',
        replica: 0,
        say:
          'R0 has added R3 and R4. These three are a majority of the five new members, so they ' +
          'commit the change without R1 and R2.',
      },
      {
        on: 'leader',
        replica: 1,
        say:
          'R1 and R2 know nothing about the change. ' +
          'They are a majority of the three old members, so they elect R1.',
      },
    ],
    conclusion:
      'An old and a new majority had no replica in common. ' +
      'Joint consensus prevents this fork by requiring both majorities during the change.',
  },
};
