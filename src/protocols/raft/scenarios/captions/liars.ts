/** Captions: Raft with one liar. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const liars: Commentaries = {
  'raft-double-vote': {
    captions: [
      {
        on: 'start',
        say: 'Raft tolerates crashes, but R2 lies: it will vote twice. R0 and R1 cannot hear each other.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'With R2’s vote R0 leads term 1, and with R2’s copy it commits a payment in slot 2.',
      },
      {
        on: 'raft/elected',
        replica: 1,
        say: 'R2 has voted for R1 as well. Term 1 has two leaders, and each counts two of three.',
      },
    ],
    conclusion:
      'Two majorities of three share one replica. ' +
      'Here that was the liar, and Raft has no defence against it.',
  },
  'raft-fake-log': {
    captions: [
      { on: 'start', say: 'R2 lies about its log. In Raft, voters must take a candidate’s word for that.' },
      { on: 'decided', replica: 1, say: 'R0 and R1 have committed a payment. R2’s log is empty.' },
      {
        on: 'leader',
        replica: 2,
        say: 'R2 claimed a log up to slot 99 of term 99, and is elected. Followers copy their leader’s log.',
      },
    ],
    conclusion: 'The liar’s empty log replaces a committed payment. PBFT would have asked for signed proof.',
  },
  'raft-two-values': {
    captions: [
      { on: 'start', say: 'Nobody leads yet, and R2 lies. In Raft, a leader never has to show its votes.' },
      {
        on: 'refused',
        replica: 0,
        say:
          'R2 simply acts as leader. ' +
          'It sends R0 a payment and R1 an empty entry, and calls both committed.',
      },
    ],
    conclusion: 'Two messages were enough. Raft’s followers never compare what they were told.',
  },
  'raft-usurper': {
    captions: [
      {
        on: 'start',
        say: 'R0 will be elected by the rules. Then the liar R2 will claim a term that it never won.',
      },
      {
        on: 'decided',
        slot: 3,
        say: 'R1 believed that R2 leads term 2, and has committed an empty slot 3. R0 puts a payment there.',
      },
      {
        on: 'raft/elected',
        replica: 0,
        say:
          'R0 is elected again, with the liar’s vote. ' +
          'It needs one more copy, and the liar will supply it.',
      },
    ],
    conclusion: 'Any replica can name a higher term, and followers obey. One liar is too many for Raft.',
  },
  'raft-early-commit': {
    captions: [
      { on: 'start', say: 'R2 will win an election by the rules, and then lie about what is committed.' },
      {
        on: 'decided',
        slot: 1,
        say: 'R0 has committed slots 1 and 2, with R2’s copy. R1 has heard nothing.',
      },
      {
        on: 'leader',
        replica: 2,
        say: 'R2 leads now. It sends R1 another entry for slot 1, and calls it committed.',
      },
    ],
    conclusion: 'A follower cannot check that a majority holds an entry. It takes the leader’s word.',
  },
  'raft-false-acknowledgement': {
    captions: [
      { on: 'start', say: 'R2 will say that it stores a payment, and then vote as if it did not.' },
      {
        on: 'decided',
        slot: 1,
        say: 'R0 has committed a payment, because R2 acknowledged it. R1 has heard nothing.',
      },
      {
        on: 'raft/elected',
        replica: 1,
        say: 'R1 leads without the payment. An honest R2 would have refused a candidate whose log is behind.',
      },
    ],
    conclusion:
      'The only replica in both majorities was the liar. ' + 'So nothing protected the committed payment.',
  },
  'raft-term-bomb': {
    captions: [
      { on: 'start', say: 'R2 lies: it asks for votes whenever somebody leads. It never has to win.' },
      {
        on: 'raft/deposed',
        replica: 0,
        say: 'R2 has named a higher term, and the leader steps down at once. Nothing was committed yet.',
      },
      {
        on: 'raft/deposed',
        replica: 0,
        say: 'R0 was elected again, and is deposed again. One message for each election is enough.',
      },
    ],
    conclusion: 'The payment waits for ever. In Raft one voice ends a term; PBFT demands f + 1.',
  },
};
