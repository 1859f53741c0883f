/** Exam questions for PBFT: random views of one slot, whose keys come from the solver of situations. */

import { solver } from '../../../situations/protocols/pbft/solver.ts';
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
import { range } from '../../model/pack/parts.ts';
import type { SeatTable } from '../../model/pack/shown.ts';

const REPLICAS = 4;
const INTRO =
  'Four PBFT replicas work on one slot. R0 leads view 0, R1 leads view 1, and so on. A cell shows the ' +
  'furthest phase that a correct replica reached in a view. The Byzantine replica may have received every ' +
  'message that was sent.';
const AT_REST = `${INTRO} These views are over, and no message is in flight.`;
const NEW_VALUE = 'a new request';
const PHASES = ['', '', 'pre-prepared', 'pre-prepared', 'pre-prepared', 'prepared', 'prepared'];

/** Both values appear, and a correct leader proposes just one. The state may still be impossible. */
function randomState(random: ExamRandom, views: number, liar: number): SolvedState | null {
  const columns = range(0, views - 1).map((leader) => {
    const proposed = random.pick('value', ['A', 'B']);
    return range(0, REPLICAS - 1).map((replica) => {
      const phase = random.pick('phase', replica === leader ? PHASES.filter(Boolean) : PHASES);
      return phase ? `${phase} ${leader === liar ? random.pick('value', ['A', 'B']) : proposed}` : 'nothing';
    });
  });
  const rows = range(0, REPLICAS - 1).map((replica) =>
    replica === liar ? ['lies'] : ['', ...columns.map((column) => column[replica] ?? '')],
  );
  const hasBoth = ['A', 'B'].every((value) => rows.flat().some((cell) => cell.endsWith(value)));
  return hasBoth && listPrepared(rows).length > 0 ? solveRows('pbft', solver, rows) : null;
}

/** The value of each cell that says "prepared", from the lowest view to the highest. */
function listPrepared(rows: StateRows): readonly string[] {
  return listViews(rows)
    .flat()
    .flatMap((cell) => (cell.startsWith('prepared') ? cell.slice(-1) : []));
}

function listViews(rows: StateRows): StateRows {
  const views = Math.max(...rows.map((row) => row.length)) - 1;
  return range(1, views).map((column) => rows.map((row) => row[column] ?? '?'));
}

function show(rows: StateRows, title: string): SeatTable {
  const names = replicaNames(REPLICAS).map((name, id) => (rows[id]?.[0] ? `${name} (Byzantine)` : name));
  return textTable(
    title,
    names,
    listViews(rows).map((cells, view) => [`view ${view}`, ...cells]),
  );
}

/** The liar leads next, so the key does not depend on whether a leader must use its own VIEW-CHANGE. */
function askProposable(random: ExamRandom): StateDraft | null {
  const next = random.whole('views', 2, 3);
  const state = randomState(random, next, next);
  const key = state && solveItems(state, { A: 'propose-A', B: 'propose-B', [NEW_VALUE]: 'propose-C' });
  if (state === null || key === null) return null;
  const prepared = listPrepared(state.rows);
  // If only one value is prepared and it is the key, the answer can be copied.
  if (prepared.every((value) => value === key.right.join())) return null;
  return {
    ...key,
    intro: AT_REST,
    tables: [show(state.rows, 'The slot so far')],
    prompt: `R${next} leads view ${next}. Which values can it get the correct replicas to accept?`,
    mistakes: applyWrongRules(key.items, key.items, {
      'every quorum reports the highest certificate of a correct replica': (value) =>
        value === prepared.at(-1),
      'a leader may propose exactly the values that correct replicas have prepared': (value) =>
        prepared.includes(value),
      'a leader is free until somebody has committed': () => true,
    }),
    plausible: [['A'], ['B'], ['A', 'B'], key.items],
  };
}

function askLoss(random: ExamRandom): StateDraft | null {
  return compareStates(random, {
    intro: AT_REST,
    prompt:
      'No correct replica has committed. ' +
      'In which of these two states can a value other than A still be committed?',
    generate(): SolverFinding | null {
      const state = randomState(random, 3, random.whole('liar', 0, REPLICAS - 1));
      const prepared = state ? listPrepared(state.rows) : [];
      const looksSafe = prepared.at(-1) === 'A' && prepared.filter((value) => value === 'A').length > 1;
      return looksSafe ? findFollowUp(state, 'lose-A') : null;
    },
    show,
    wrongRules: {
      'any value can be lost until somebody has committed it': () => true,
      'the value that was prepared last is safe': () => false,
      'a value is safe only if two correct replicas prepared it in the same view': (rows) =>
        listViews(rows).every((cells) => cells.filter((cell) => cell === 'prepared A').length < 2),
    },
  });
}

function askReachable(random: ExamRandom): StateDraft | null {
  return compareStates(random, {
    intro: INTRO,
    prompt: 'Which of these two states can occur?',
    generate(): SolverFinding | null {
      const state = randomState(random, random.whole('views', 2, 3), random.whole('liar', 0, REPLICAS - 1));
      return state && state.reachable.argument !== 'own-certificate' ? findReachable(state) : null;
    },
    show,
    wrongRules: {
      'anything can happen until somebody has committed': () => true,
      'the only restriction is that all prepared values are equal': (rows) =>
        new Set(listPrepared(rows)).size === 1,
    },
  });
}

const ONE_PROPOSAL = 'Without a liar, each view has only one proposal for a slot.';
const QUORUMS_UNCHANGED = 'Safety holds, because the quorums and the reported certificates are unchanged.';

export const exam: PackExam = {
  topics: { proposable: askProposable, loss: askLoss, reachable: askReachable },
  changes: {
    'short-prepare-quorum': { needsFault: true, argument: ONE_PROPOSAL },
    'primary-prepares': { needsFault: true, argument: ONE_PROPOSAL },
    'short-commit-quorum': {
      needsFault: true,
      argument:
        'Without a liar, two COMMITs come from two prepared replicas, and every quorum has one of them.',
    },
    'new-view-unchecked': {
      needsFault: true,
      argument: 'A correct leader’s NEW-VIEW passes the check anyway.',
    },
    'no-commit-phase': {},
    'commits-after-leaving': {},
    'empty-prepared-set': {},
    'certificates-forgotten': {},
    'lowest-view-wins': {},
    'classic-quorum': { assumption: 'The cluster is configured with f = 1.' },
    'gaps-unfilled': { argument: QUORUMS_UNCHANGED },
    'timeout-fixed': { argument: QUORUMS_UNCHANGED, assumption: 'Nobody knows a bound on the delays.' },
    'certificate-unchecked': {
      needsFault: true,
      argument: 'A correct replica reports only what it has really prepared.',
    },
    'votes-twice': {
      setting: { replicas: 4, outcome: 'unsafe with fault' },
      argument:
        'The lying leader R0 proposes A to R1 and R2, and R1 decides A. It then proposes B to R2 and R3. ' +
        'R2 votes again, so R3 decides B. A correct leader never makes a second proposal.',
    },
    'short-commit-quorum-of-five': {
      bug: 'short-commit-quorum',
      setting: { replicas: 5, outcome: 'harmless' },
      assumption: 'Before the change, every quorum has four replicas.',
      argument:
        'A decision now takes three COMMITs, so at least two correct replicas are prepared. A new leader ' +
        'needs reports from four of the five replicas, so it hears from one of those two. Being prepared ' +
        'still takes four votes, and waiting for fewer COMMITs blocks nobody.',
    },
    'classic-quorum-of-seven': {
      bug: 'classic-quorum',
      setting: { replicas: 7, outcome: 'harmless' },
      assumption: 'The cluster is configured with f = 2.',
      argument:
        'Two quorums of five among seven replicas share at least three, and at most two of those lie. The ' +
        'five correct replicas are a quorum by themselves. The change matters only if n > 3f + 1.',
    },
  },
};
