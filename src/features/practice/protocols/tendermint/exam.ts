/**
 * Exam questions for Tendermint. Each state is a table of votes, from which the student derives the locks.
 */

import { endpointName, endpointNames } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { ExamRandom, PackExam, StateDraft } from '../../model/pack/exam.ts';
import { applyWrongRules, replicaNames, textTable } from '../../model/pack/exam-parts.ts';
import {
  bestProposal,
  findLock,
  listPrevoters,
  QUORUM,
  REPLICAS,
  randomProposal,
  randomRounds,
  type VotedRounds,
} from './votes.ts';

const NAMES = replicaNames(REPLICAS.length);
const INTRO =
  'Four Tendermint replicas have sent these votes for one slot, and no others. All values are valid.';
const NEVER_UNLOCKS = 'a locked replica never prevotes for another value';
const NIL_UNLOCKS = 'a PRECOMMIT for nil releases a lock';
const ANY_POLKA = 'any polka overrides a lock, even one that is older than the lock';
/** It leads the next round. */
const LIAR = 3;

function showVotes(rounds: VotedRounds): Pick<StateDraft, 'states' | 'tables'> {
  const rows = rounds.flatMap(({ value, prevoters, precommitters }, round) =>
    Object.entries({ PREVOTE: prevoters, PRECOMMIT: precommitters }).map(([type, voters]) => [
      `round ${round}, ${type}`,
      ...REPLICAS.map((replica) => (voters.includes(replica) ? value : 'nil')),
    ]),
  );
  const byReplica = REPLICAS.map((replica) => rows.map((row) => row[replica + 1] ?? ''));
  return { states: [byReplica], tables: [textTable('Votes', NAMES, rows)] };
}

function describeLocks(rounds: VotedRounds): string {
  const locks = REPLICAS.map((replica) => {
    const { value, round } = findLock(rounds, replica);
    return `R${replica} is ${value ? `locked on ${value} from round ${round}` : 'not locked'}.`;
  });
  return `A replica is locked on the last value that it precommitted. ${locks.join(' ')}`;
}

function hasRivals(rounds: VotedRounds): boolean {
  const locks = rounds.filter(({ precommitters }) => precommitters.length > 0);
  return new Set(rounds.map(({ value }) => value)).size > 1 && locks.length > 1;
}

/** The rounds as somebody reads them who thinks that only the last PRECOMMIT counts. */
function withoutOldLocks(rounds: VotedRounds): VotedRounds {
  return rounds.map((round) => (round === rounds.at(-1) ? round : { ...round, precommitters: [] }));
}

function askPrevoters(random: ExamRandom): StateDraft | null {
  const rounds = randomRounds(random);
  const proposal = randomProposal(rounds, random);
  const { value, round } = proposal;
  if (!hasRivals(rounds) || round < 0) return null;
  const lockedByPrevotes = rounds.map((voted) => ({ ...voted, precommitters: voted.prevoters }));
  return {
    ...showVotes(rounds),
    intro: `${INTRO} All replicas are correct. They are in round 3, and have now received all the votes.`,
    prompt: `A proposal for ${value} with valid round ${round} arrives in time. Who prevotes for ${value}?`,
    items: NAMES,
    right: listPrevoters(rounds, proposal).map(endpointName),
    mistakes: {
      [NEVER_UNLOCKS]: listPrevoters(rounds, { value, round: -1 }).map(endpointName),
      [ANY_POLKA]: NAMES,
      [NIL_UNLOCKS]: listPrevoters(withoutOldLocks(rounds), proposal).map(endpointName),
      'a PREVOTE already locks a replica': listPrevoters(lockedByPrevotes, proposal).map(endpointName),
    },
    // The leader always prevotes for its own proposal.
    plausible: [[0], [1], [2], [0, 1], [0, 2], [1, 2]].map((others) =>
      [...others, rounds.length].map(endpointName),
    ),
    findings: [
      describeLocks(rounds),
      `Round ${round} has a polka for ${value}. So a replica prevotes for ${value} unless it is locked on ` +
        `another value from a round after round ${round} (lines 28 to 32).`,
    ],
  };
}

/** A value that cannot get a polka now never can, because locks only move to later rounds. */
function askDecidable(random: ExamRandom): StateDraft | null {
  const rounds = randomRounds(random);
  if (!hasRivals(rounds)) return null;
  const items = ['A', 'B', 'a new value'];
  const polkaRound = (value: string): number => bestProposal(rounds, value, [LIAR]).round;
  const refusers = (value: string, round = polkaRound(value)): readonly ReplicaId[] =>
    REPLICAS.filter((id) => id !== LIAR && !listPrevoters(rounds, { value, round }).includes(id));
  const leavesQuorum = (refusing: readonly ReplicaId[]): boolean =>
    REPLICAS.length - refusing.length >= QUORUM;
  function explain(value: string): string {
    const [refusing, round] = [refusers(value), polkaRound(value)];
    if (!leavesQuorum(refusing))
      return (
        `No later round can have a polka for ${value}. ${endpointNames(refusing)} refuse it, because ` +
        'it has no polka as recent as their locks, even with an extra PREVOTE from R3.'
      );
    const voters = endpointNames(REPLICAS.filter((replica) => !refusing.includes(replica)));
    const extra =
      round > bestProposal(rounds, value).round ? ', whose polka it completes with a second PREVOTE' : '';
    const proof = round < 0 ? '' : ` with valid round ${round}${extra}`;
    return `R3 can propose ${value}${proof}. Then ${voters} prevote for it, so it can be decided.`;
  }
  return {
    ...showVotes(rounds),
    intro: `${INTRO} R3 is Byzantine and leads round 3. It may also send further votes for earlier rounds.`,
    prompt: 'Nobody has decided yet. Which of A, B and a new value can still be decided?',
    items,
    right: items.filter((value) => leavesQuorum(refusers(value))),
    mistakes: applyWrongRules(items, items, {
      'any value can win until somebody decides': () => true,
      'the latest lock settles the value': (value) =>
        value === rounds.findLast(({ precommitters }) => precommitters.length > 0)?.value,
      [ANY_POLKA]: (value) => polkaRound(value) >= 0 || leavesQuorum(refusers(value)),
      [NEVER_UNLOCKS]: (value) => leavesQuorum(refusers(value, -1)),
      'a Byzantine replica respects its own lock': (value) =>
        listPrevoters(rounds, { value, round: polkaRound(value) }).length >= QUORUM,
    }),
    plausible: [['A'], ['B'], ['A', 'B'], items],
    findings: [describeLocks(rounds), ...items.map(explain)],
  };
}

interface VoteAgainstLock {
  readonly isAllowed: boolean;
  readonly isRightAfterLock: boolean;
  readonly text: string;
}

function listVotesAgainstLock(rounds: VotedRounds, replica: ReplicaId): readonly VoteAgainstLock[] {
  return rounds.flatMap(({ value, prevoters }, round) => {
    const before = rounds.slice(0, round);
    const [lock, proposal] = [findLock(before, replica), bestProposal(before, value)];
    if (!prevoters.includes(replica) || (lock.value ?? value) === value) return [];
    const isAllowed = listPrevoters(before, proposal).includes(replica);
    const verdict = isAllowed
      ? `That is allowed, because ${value} had a polka in round ${proposal.round}.`
      : `That breaks the rules, because ${value} had no polka in between.`;
    const text =
      `R${replica} locked ${lock.value} in round ${lock.round}, ` +
      `and prevoted for ${value} in round ${round}.`;
    return { isAllowed, isRightAfterLock: lock.round === round - 1, text: `${text} ${verdict}` };
  });
}

function askCulprit(random: ExamRandom): StateDraft | null {
  const rounds = randomRounds(random, [random.pick('liar', REPLICAS)]);
  const votes = REPLICAS.map((replica) => listVotesAgainstLock(rounds, replica));
  if (votes.flat().length === 0) return null;
  return {
    ...showVotes(rounds),
    intro: `${INTRO} At most one replica is Byzantine, and messages may have been slow.`,
    prompt: 'Which replica, if any, has cast a vote that a correct replica could not have cast?',
    items: NAMES,
    right: NAMES.filter((_, replica) => votes[replica]?.some(({ isAllowed }) => !isAllowed)),
    mistakes: Object.fromEntries(
      Object.entries({
        ...applyWrongRules(NAMES, votes, {
          [NEVER_UNLOCKS]: (own) => own.length > 0,
          [NIL_UNLOCKS]: (own) =>
            own.some(({ isAllowed, isRightAfterLock }) => !isAllowed && isRightAfterLock),
        }),
        ...applyWrongRules(NAMES, REPLICAS, {
          'a replica must not precommit a value after it has prevoted nil': (id) =>
            rounds.some(
              ({ prevoters, precommitters }) => precommitters.includes(id) && !prevoters.includes(id),
            ),
        }),
      }).filter(([, accused]) => accused.length <= 1),
    ),
    plausible: [[], ...NAMES.map((name) => [name])],
    findings: [
      ...votes.flat().map(({ text }) => text),
      'No other PREVOTE conflicts with a lock. Every PRECOMMIT for a value follows a polka in its ' +
        'round, and a timeout can explain every vote for nil.',
    ],
  };
}

const LOCKS_UNCHANGED =
  'Safety holds, because it rests only on the locks and the quorums, which are unchanged.';

export const exam: PackExam = {
  topics: { prevoters: askPrevoters, decidable: askDecidable, culprit: askCulprit },
  changes: {
    'no-lock': { argument: 'A correct leader that missed the polka may propose that other value.' },
    'lock-forgotten': { assumption: 'Correct replicas may restart.' },
    'polka-unchecked': { needsFault: true, argument: 'A correct proposer only names a polka that exists.' },
    'short-precommit-quorum': {
      needsFault: true,
      argument: 'That takes a liar: two correct replicas that are locked on a value prevent any other polka.',
    },
    'lock-before': {
      assumption: 'In the paper, a polka from the round of the lock is enough too.',
      argument: 'A polka from the round of the lock is for the locked value anyway.',
    },
    'new-value-always': { argument: LOCKS_UNCHANGED },
    'current-round-only': { argument: LOCKS_UNCHANGED, assumption: 'There is no separate way to catch up.' },
    'lock-never-opens': {
      setting: { replicas: 4, outcome: 'stall' },
      argument:
        'R0 locks on A in round 0, and R1 and R2 lock on B in round 1. Then R3 falls silent. A polka now ' +
        'needs all three, but R0 refuses B, and the others refuse A. Safety holds, because the change ' +
        'only makes replicas refuse more proposals.',
    },
    'short-precommit-quorum-of-six': {
      bug: 'short-precommit-quorum',
      setting: { replicas: 6, outcome: 'harmless' },
      argument:
        'A decision now takes four PRECOMMITs. At most one replica lies, so three correct ones are locked ' +
        'on the value. A polka still takes five of the six PREVOTEs, so no other value can get one. ' +
        'Waiting for fewer PRECOMMITs blocks nobody.',
    },
  },
};
