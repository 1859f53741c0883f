/** The questions that the runs of Tendermint answer, in the words of Buchman, Kwon and Milosevic. */
import type { Questions } from '../../../core/scenario/questions.ts';

export const questions: Questions = {
  'tendermint-first': {
    questions: ['When does the proposer change?', 'Does Tendermint need a view change like that of PBFT?'],
    moment: { on: 'decided' },
  },
  'tendermint-silent-proposer': {
    questions: ['What happens if the proposer is offline or silent?', 'When does a validator prevote nil?'],
    moment: { on: 'tendermint/propose' },
    secondMoment: { on: 'tendermint/timeout' },
  },
  'tendermint-equivocation': {
    questions: ['What if the proposer sends different proposals to different validators?'],
    moment: { on: 'tendermint/lock' },
  },
  'tendermint-hidden-lock': {
    questions: [
      'What if only one validator is locked, and the others do not know?',
      'Why must validators gossip the votes that they receive?',
    ],
    moment: { on: 'tendermint/timeout' },
    secondMoment: { on: 'tendermint/lock', nth: 2 },
  },
  'tendermint-hidden-polka': {
    questions: [
      'What if a faulty validator lets only one correct validator see a polka?',
      'What if one validator locks, and the next proposer offers another value?',
    ],
    moment: { on: 'tendermint/prevote-nil' },
  },
  'tendermint-amnesia': {
    questions: ['Can faulty validators cause a fork without double signing?', 'What is an amnesia attack?'],
  },
  'tendermint-fork': {
    questions: [
      'What happens if more than a third of the validators are Byzantine?',
      'Can we tell who is to blame for a fork?',
    ],
  },
  'tendermint-weights': {
    questions: [
      'Does a quorum count validators or voting power?',
      'What happens if a third of the stake goes offline?',
    ],
    moment: { on: 'decided' },
    secondMoment: { on: 'tendermint/prevote' },
  },
  'tendermint-members': {
    questions: ['How does the validator set change, and when does the change take effect?'],
    moment: { on: 'tendermint/members' },
  },
  'nine-keys-one-firm': {
    questions: [
      'What if one operator runs most of the validators?',
      'Do more validators always make a chain safer?',
    ],
  },
  'tendermint-endless': {
    questions: ['Can one faulty validator delay a decision for ever if validValue is not updated?'],
    moment: { on: 'tendermint/lock', nth: 2 },
  },
  'tendermint-payment': {
    questions: ['How is a block decided?', 'What do the prevote and precommit steps do?'],
    moment: { on: 'decided' },
    secondMoment: { on: 'tendermint/lock' },
  },
  'bug-no-lock': {
    questions: [
      'What if validators do not lock on the value that they precommit?',
      'Why is the locking rule needed?',
    ],
    answer:
      'A validator that precommits cannot know whether another has decided, so its lock must protect ' +
      'that value in later rounds. Here R3 decides A in round 0. Without locks, the others decide B in ' +
      'round 1, although nobody lies.',
  },
  'bug-polka-unchecked': {
    questions: [
      'What if validators take the proposer’s validRound on trust?',
      'Why must a proposal with a validRound be backed by 2f + 1 prevotes?',
    ],
    answer:
      'A valid round opens older locks, so a false claim would open them too. R3 has decided A. The liar ' +
      'R1 proposes B and claims a polka for it, and the locked validators go on to decide B.',
  },
  'bug-lock-before': {
    questions: ['Does it matter whether a lock opens for lockedRound ≤ vr or only for lockedRound < vr?'],
    moment: { on: 'decided' },
  },
  'bug-new-value-always': {
    questions: [
      'What if a proposer always proposes a new value?',
      'Why must the proposer propose its validValue again?',
    ],
    answer:
      'A locked validator refuses new values, and every quorum may need its vote. Here R0 is down and R1 ' +
      'is locked on A. The leaders keep proposing B, so no round ever decides.',
    moment: { on: 'tendermint/prevote-nil' },
  },
  'bug-late-polka-ignored': {
    questions: [
      'What if a polka arrives after a validator has precommitted nil?',
      'Why is there a validValue as well as a lockedValue?',
    ],
    answer:
      'It is too late to lock, but the validator must still note the value as its validValue, because ' +
      'others may be locked on it. With this bug, R1 proposes another value, which the locked validators ' +
      'refuse. The round is wasted.',
  },
  'bug-current-round-only': {
    questions: ['What if the precommits of an earlier round arrive after a validator has moved on?'],
    answer:
      'A correct validator decides on a quorum of precommits from any round. With this bug, R3 ignores ' +
      'those of round 0. It waits in round 1 for ever, because the others have decided and will not vote ' +
      'there.',
    moment: { on: 'PREVOTE' },
  },
  'bug-no-round-skip': {
    questions: [
      'What if a validator falls several rounds behind?',
      'Why does a validator skip to a higher round after f + 1 messages from it?',
    ],
    answer:
      'It must jump ahead when it hears f + 1 validators in a later round, because one of them is ' +
      'correct. Here the liar R0 makes two rounds fail, and falls silent. With this bug, R3 stays in ' +
      'round 0 while R1 and R2 need its votes in round 2, so nothing is decided.',
    moment: { on: 'tendermint/prevote-nil' },
  },
  'bug-short-precommit-quorum': {
    questions: ['Why does a decision need precommits from more than two thirds?'],
    answer:
      'That many precommits leave enough correct validators locked to deny any other value a polka. With ' +
      'one fewer, R3 decides A when only itself and the liar R2 are locked. The others decide B in round ' +
      '1.',
  },
  'bug-first-vote-only': {
    questions: ['Should a validator discard the second vote of one that has voted twice?'],
    answer:
      'It must still count that vote as part of a polka. The liar R3 prevotes A to R0 and nil to the ' +
      'others, and R0 locks on A. With this bug, the others never accept the polka behind that lock, so ' +
      'nothing is decided.',
    moment: { on: 'tendermint/evidence' },
  },
  'bug-lock-forgotten': {
    questions: [
      'What if a validator loses its lock when it restarts?',
      'Why must the lock be written to disk before the precommit is sent?',
    ],
    answer:
      'The lock protects a value that another validator may have decided. R3 decides A, and then R0 and ' +
      'R2 restart without their locks. They decide B in round 1, although nobody lies.',
  },
  'bug-prevotes-twice': {
    questions: ['Why may a validator prevote only once in a round?'],
    answer:
      'Two polkas of one round share a correct validator, so one prevote each allows only one polka. The ' +
      'liar R0 proposes A and B, and with this bug, R2 prevotes both. R3 decides A, and the polka for B ' +
      'opens R2’s lock, so the others decide B.',
  },
  'bug-short-polka': {
    questions: ['Why does a polka need prevotes from more than two thirds?'],
    answer:
      'After a decision, more than a third of the validators are locked, so no other value can get that ' +
      'many prevotes. With a smaller polka, R1 and the liar R2 move R0’s lock to B, although R3 has ' +
      'decided A.',
  },
  'bug-precommits-late': {
    questions: ['May a validator still precommit in a round that it has left?'],
    answer:
      'It may not, because its lock would come too late for the votes that it has sent since. With this ' +
      'bug, R3 prevotes B in round 1, and then precommits and decides A in round 0. The liar R2 ignores ' +
      'its lock and prevotes B too, so the others decide B.',
  },
  'lock-never-opens': {
    questions: ['What if a locked validator could never unlock?', 'Why does a newer polka release a lock?'],
  },
  'no-precommit-wait': {
    questions: ['Why does a validator wait for timeoutPrecommit before it starts the next round?'],
  },
  'no-prevote-wait': {
    questions: ['Why does a validator wait for timeoutPrevote before it precommits nil?'],
  },
  'any-proposer': {
    questions: ['What if any validator could propose in any round?'],
  },
};
