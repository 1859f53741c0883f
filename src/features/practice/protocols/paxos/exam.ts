/** Exam questions for Paxos: random acceptors, whose keys come from the solver of situations. */

import { majority } from '../../../../protocols/kit/index.ts';
import { solver } from '../../../situations/protocols/paxos/solver.ts';
import type { ExamRandom, PackExam, SolverFinding, StateDraft, StateRows } from '../../model/pack/exam.ts';
import {
  applyWrongRules,
  compareStates,
  findFollowUp,
  findReachable,
  replicaNames,
  type SolvedState,
  solveItems,
  solveRows,
  textTable,
} from '../../model/pack/exam-parts.ts';
import { distinct, range } from '../../model/pack/parts.ts';
import type { SeatTable } from '../../model/pack/shown.ts';

const ACCEPTORS = 5;
const QUORUM = majority(ACCEPTORS);
const INTRO = 'Five Paxos acceptors decide on a single value. Nobody lies, and no disk is lost.';
const AT_REST = `${INTRO} No message is in flight, and all earlier proposers have stopped.`;
const NEW_VALUE = 'a new value';

/**
 * Each ballot has one value, at least two values are accepted, and at least `empty` acceptors have accepted
 * nothing. The state may still be impossible.
 */
function randomState(random: ExamRandom, empty = 0): SolvedState | null {
  const top = random.whole('ballots', 3, 5);
  const values = range(0, top).map(() => random.pick('value', ['A', 'A', 'A', 'B', 'B', 'C']));
  const rows = random.shuffled('acceptors', ACCEPTORS).map((rank) => {
    const ballot = rank < empty ? 0 : random.whole('accepted', 0, top);
    const promise = `${Math.min(top, Math.max(1, ballot) + random.whole('promised', 0, top))}`;
    return ballot === 0 ? [promise, '', ''] : [promise, `${ballot}`, values[ballot] ?? ''];
  });
  return listValues(rows).join('').startsWith('AB') ? solveRows('paxos', solver, rows) : null;
}

function listValues(rows: StateRows): readonly string[] {
  return distinct(rows.map(([, , value]) => value || null)).toSorted();
}

function listBallots(rows: StateRows, value: string): readonly number[] {
  return rows.flatMap(([, ballot, accepted]) => (accepted === value ? Number(ballot) : []));
}

function highestValue(rows: StateRows): string | undefined {
  return rows.toSorted(([, one], [, other]) => Number(other) - Number(one))[0]?.[2];
}

function isOnMajority(rows: StateRows, value: string): boolean {
  return listBallots(rows, value).length >= QUORUM;
}

function showsChosen(rows: StateRows, value: string): boolean {
  const ballots = listBallots(rows, value);
  return ballots.some((ballot) => ballots.filter((other) => other === ballot).length >= QUORUM);
}

function show(rows: StateRows, title: string): SeatTable {
  const labels = ['promised ballot', 'accepted ballot', 'accepted value'];
  const lines = labels.map((label, column) => [label, ...rows.map((row) => row[column] ?? '')]);
  return textTable(title, replicaNames(ACCEPTORS), lines);
}

function askProposable(random: ExamRandom): StateDraft | null {
  // Without states in which a majority is empty, a new value would never be part of the key.
  const state = randomState(random, random.pick('empty', [0, 0, 0, QUORUM]));
  if (state === null) return null;
  const { rows } = state;
  const values = listValues(rows);
  const ids = Object.fromEntries(values.map((value) => [value, `propose-${value}`]));
  const key = solveItems(state, { ...ids, [NEW_VALUE]: 'new-value' });
  // A single value would be the one with the highest ballot, which takes no reasoning.
  if (key === null || key.right.length === 1) return null;
  return {
    ...key,
    intro: `${AT_REST} A new proposer wants a new value, and gets promises from some majority.`,
    tables: [show(rows, 'Acceptors')],
    prompt: 'Depending on which majority answers, which values can it end up proposing?',
    mistakes: applyWrongRules(key.items, key.items, {
      'a proposer always learns of the highest accepted ballot': (value) => value === highestValue(rows),
      'a proposer may pick any reported value': (value) => value !== NEW_VALUE,
      'a proposer is free until a majority has accepted one value': (value) =>
        values.every((other) => other === value || !isOnMajority(rows, other)),
    }),
    plausible: [key.items, ...values.map((omitted) => values.filter((value) => value !== omitted))],
  };
}

function askLoss(random: ExamRandom): StateDraft | null {
  return compareStates(random, {
    intro: AT_REST,
    prompt: 'In which of these two states can a value other than A still be chosen?',
    generate(): SolverFinding | null {
      const state = randomState(random);
      const looksSafe = state && isOnMajority(state.rows, 'A') && highestValue(state.rows) === 'A';
      return looksSafe ? findFollowUp(state, 'lose-A') : null;
    },
    show,
    wrongRules: {
      'a value is chosen once a majority holds it, in whichever ballots': (rows) => !isOnMajority(rows, 'A'),
      'a value is safe only while a majority holds it in one ballot': (rows) => !showsChosen(rows, 'A'),
    },
  });
}

function askReachable(random: ExamRandom): StateDraft | null {
  return compareStates(random, {
    intro: INTRO,
    prompt: 'Which of these two states can occur?',
    generate(): SolverFinding | null {
      const state = randomState(random);
      return state && state.reachable.argument !== 'no-majority' ? findReachable(state) : null;
    },
    show,
    wrongRules: {
      'a proposer always adopts an earlier value, so acceptors never disagree': () => false,
      'a proposer is free until a majority has accepted one value': (rows) =>
        listValues(rows).every((value) => value === highestValue(rows) || !isOnMajority(rows, value)),
    },
  });
}

export const exam: PackExam = {
  topics: { proposable: askProposable, loss: askLoss, reachable: askReachable },
  changes: {
    'reports-ignored': {},
    'lowest-ballot': { argument: 'The run has a restart, but a slow replica would have the same effect.' },
    'promise-ignored': {},
    'promise-not-raised': { assumption: 'An acceptor remembers only the proposal that it accepted last.' },
    'promise-forgotten': { needsFault: true, argument: 'Without a restart, the change has no effect.' },
    'gaps-left': {
      assumption: 'The replicas execute a log in order, as in Multi-Paxos.',
      argument: 'Safety holds, because each slot still follows the rules of Paxos.',
    },
    'accepted-forgotten': {
      setting: { replicas: 3, outcome: 'unsafe with fault' },
      argument:
        'R0 and R1 accept A, so A is chosen. R1 restarts, and then reports nothing to the proposer R2. ' +
        'With that promise and its own, R2 is free to propose B, which is chosen too. Without a restart, ' +
        'the change has no effect.',
    },
    'short-promise-quorum': {
      setting: { replicas: 5, outcome: 'unsafe' },
      assumption: 'Before the change, both phases need a majority.',
      argument:
        'R0, R1 and R2 accept A, so A is chosen. R3 then leads a higher ballot with the promises of R3 ' +
        'and R4 alone. Neither has heard of A, so R3 proposes B, and everybody accepts it.',
    },
    'short-promise-quorum-of-four': {
      bug: 'short-promise-quorum',
      setting: { replicas: 4, outcome: 'harmless' },
      assumption: 'Before the change, both phases need a majority.',
      argument:
        'Three of the four replicas have accepted a chosen value, so any two promises include one of ' +
        'them. The proof of agreement needs no other fact about the quorums, and waiting for fewer ' +
        'answers blocks nobody.',
    },
    'short-accept-quorum-of-four': {
      bug: 'short-accept-quorum',
      setting: { replicas: 4, outcome: 'harmless' },
      assumption: 'Before the change, both phases need a majority.',
      argument:
        'Two of the four replicas have accepted a decided value, so any three promises include one of ' +
        'them. The proof of agreement needs no other fact about the quorums, and waiting for fewer ' +
        'answers blocks nobody.',
    },
  },
};
