/** Captions: Tendermint with one rule removed. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const bugs: Commentaries = {
  'bug-no-lock': {
    captions: [
      {
        on: 'start',
        say: 'A rule is missing: a replica that is locked may prevote another value. Nobody lies.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'R0, R2 and R3 have locked payment A. Only R3 got three PRECOMMITs, and has decided it.',
      },
      {
        on: 'tendermint/timeout',
        replica: 0,
        say: 'R1 proposes payment B in round 1. R0 and R2 prevote it, in spite of their locks.',
      },
    ],
    conclusion:
      'A replica that precommits cannot know whether somebody has decided. ' +
      'Its lock is what keeps that decision safe.',
  },
  'bug-polka-unchecked': {
    captions: [
      { on: 'start', say: 'A rule is missing: nobody checks the polka that a proposal names. R1 will lie.' },
      { on: 'decided', slot: 1, say: 'R0, R2 and R3 have locked payment A. Only R3 has decided it.' },
      {
        on: 'tendermint/timeout',
        replica: 0,
        say: 'R1 proposes payment B, and claims a polka for it. R0 and R2 believe that, and prevote it.',
      },
    ],
    conclusion: 'A bare claim opened the locks. Only three signed PREVOTEs may do that.',
  },
  'bug-lock-before': {
    captions: [
      {
        on: 'start',
        say:
          'A rule is changed: a lock opens only for a polka of a later round, not of its own. ' +
          'Does that matter?',
      },
      {
        on: 'tendermint/prevote-nil',
        say: 'R3 has decided alone, and R1 proposes another payment. R0 and R2 are locked, and prevote nil.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'R2 has proposed the locked payment again, and the others decide what R3 decided.',
      },
    ],
    conclusion: 'Nothing breaks, because a round has only one polka. Not every change of a rule is a bug.',
  },
  'bug-new-value-always': {
    captions: [
      { on: 'start', say: 'A rule is missing: a leader proposes a new value, even if it has seen a polka.' },
      {
        on: 'tendermint/lock',
        replica: 1,
        say: 'R0 is down, and only R1 is locked on its payment. Every quorum needs R1.',
      },
      {
        on: 'tendermint/prevote-nil',
        replica: 1,
        say:
          'R1 leads, proposes another payment, and must refuse it itself. ' +
          'Every later round will fail on this lock.',
      },
    ],
    conclusion:
      'Locks keep decisions safe, but can block all progress. ' +
      'Leaders must propose the value of the last polka again.',
  },
  'bug-late-polka-ignored': {
    captions: [
      { on: 'start', say: 'A rule is missing: after its PRECOMMIT, a replica takes no notice of a polka.' },
      {
        on: 'tendermint/timeout',
        replica: 1,
        say: 'R0 and R2 are locked. R1 still lacks one PREVOTE, gives up and precommits nil. It leads next.',
      },
    ],
    conclusion:
      'R1 saw the polka late, and proposes another payment. ' +
      'The locked replicas must refuse it, so the round is wasted.',
  },
  'bug-current-round-only': {
    captions: [
      { on: 'start', say: 'A rule is missing: PRECOMMITs count only in a replica’s current round.' },
      { on: 'decided', slot: 1, say: 'Three replicas have decided in round 0. R3 has missed the proposal.' },
      {
        on: 'PREVOTE',
        replica: 3,
        times: 2,
        say: 'R3 is alone in round 1. It will get the proof from round 0 again and again, and ignore it.',
      },
    ],
    conclusion:
      'A decision is a decision, in whichever round it fell. ' + 'R3 waits for votes that nobody will send.',
  },
  'bug-no-round-skip': {
    captions: [
      {
        on: 'start',
        say: 'A rule is missing: a replica does not follow others to a later round. R3 is down, and R0 lies.',
      },
      {
        on: 'tendermint/prevote-nil',
        replica: 0,
        times: 2,
        say:
          'R3 is back, in round 0, and the liar is silent. ' +
          'R1 and R2 are in round 2, and need R3’s vote there.',
      },
    ],
    conclusion:
      'Three honest replicas run, but never in one round. ' +
      'Messages from f + 1 others should have pulled R3 forward.',
  },
  'bug-short-precommit-quorum': {
    captions: [
      {
        on: 'start',
        say: 'A rule is changed: two PRECOMMITs decide, instead of three. R2 lies, and will ignore its lock.',
      },
      {
        on: 'decided',
        slot: 1,
        say: 'R3 has decided with its own PRECOMMIT and the liar’s. No other honest replica is locked.',
      },
      {
        on: 'tendermint/lock',
        say: 'In round 1, R0, R1 and the liar have made a polka for another payment.',
      },
    ],
    conclusion:
      'Too few locks guarded R3’s decision. ' +
      'Three PRECOMMITs leave two honest locks, which stop any other polka.',
  },
  'bug-first-vote-only': {
    captions: [
      {
        on: 'start',
        say:
          'A rule is missing: only a replica’s first vote counts, even inside the proof of a polka. ' +
          'R3 lies.',
      },
      {
        on: 'tendermint/lock',
        say: 'R3 prevoted the payment to R0, and nil to the others. Only R0 sees a polka, and locks.',
      },
      {
        on: 'tendermint/evidence',
        say:
          'R0 shows the PREVOTEs behind its lock. ' +
          'R1 and R2 do not count R3’s, because they heard its nil first.',
      },
    ],
    conclusion:
      'R0 can never prove its lock, and refuses everything else. ' +
      'A liar’s second vote must count for its own value.',
  },
  'bug-lock-forgotten': {
    captions: [
      { on: 'start', say: 'A rule is missing: locks are not written to disk. Nobody lies.' },
      { on: 'decided', slot: 1, say: 'R0, R2 and R3 have locked payment A. Only R3 has decided it.' },
      { on: 'recover', say: 'R0 and R2 have restarted, and their locks are gone.' },
    ],
    conclusion:
      'Two restarts did what two liars would do. ' + 'A lock must be on disk before the PRECOMMIT is sent.',
  },
};
