/** The parts from which packs build their exam questions about states. */

import type { Solution, Solver } from '../../../situations/model/solver.ts';
import type { ExamRandom, SolverFinding, StateDraft, StateRows } from './exam.ts';
import { range } from './parts.ts';
import type { SeatTable } from './shown.ts';

export interface SolvedState extends Solution<unknown> {
  readonly rows: StateRows;
}

/** Null if the solver cannot tell whether the state can occur. */
export function solveRows(protocol: string, solver: Solver, rows: StateRows): SolvedState | null {
  const solution = solver.solve({ protocol, rows, bugs: [] }, () => undefined);
  return 'expected' in solution || solution.reachable.answer === 'unknown' ? null : { ...solution, rows };
}

/** The key of a question that has one finding for each item. */
function keyFromFindings(
  items: readonly string[],
  findings: readonly SolverFinding[],
): Pick<StateDraft, 'items' | 'right' | 'findings'> {
  return { items, findings, right: items.filter((_, index) => findings[index]?.claim.answer === 'yes') };
}

/** The items that each wrong rule selects. */
export function applyWrongRules<T>(
  items: readonly string[],
  subjects: readonly T[],
  rules: Readonly<Record<string, (subject: T) => boolean>>,
): StateDraft['mistakes'] {
  return Object.fromEntries(
    Object.entries(rules).map(([mistake, selects]) => [
      mistake,
      subjects.flatMap((subject, index) => (selects(subject) ? (items[index] ?? []) : [])),
    ]),
  );
}

/** A question with yes and no is asked about two states, so that it has four choices. */
export const TWO_STATES = ['state 1', 'state 2'] as const;

export function replicaNames(replicas: number): readonly string[] {
  return range(0, replicas - 1).map((replica) => `R${replica}`);
}

/** Each row begins with its label. */
export function textTable(title: string, columns: readonly string[], rows: StateRows): SeatTable {
  return {
    title,
    columns,
    rows: rows.map(([label = '', ...cells]) => ({
      label,
      cells: columns.map((_, column) => ({ values: [], text: cells[column] || '–' })),
    })),
  };
}

/** The first of up to 200 results that is not null. */
export function firstFound<T>(generate: () => T | null): T | null {
  for (let tried = 0; tried < 200; tried++) {
    const found = generate();
    if (found !== null) return found;
  }
  return null;
}

export function findReachable({ rows, reachable }: SolvedState): SolverFinding {
  return { question: 'Can it occur?', rows, claim: reachable };
}

/** Null if the state cannot occur, or has no such question. */
export function findFollowUp(state: SolvedState | null, id: string): SolverFinding | null {
  const found = state?.questions.find((question) => question.id === id);
  return state && found ? { question: found.text, rows: state.rows, claim: found.solve() } : null;
}

/** The key of a question with one follow-up for each item. Null if the solver leaves one open. */
export function solveItems(
  state: SolvedState,
  idByItem: Readonly<Record<string, string>>,
): Pick<StateDraft, 'states' | 'items' | 'right' | 'findings'> | null {
  const items = Object.keys(idByItem);
  const findings = Object.values(idByItem).flatMap((id) => findFollowUp(state, id) ?? []);
  if (findings.filter(({ claim }) => claim.answer !== 'unknown').length < items.length) return null;
  return { states: [state.rows], ...keyFromFindings(items, findings) };
}

interface StateComparison extends Pick<StateDraft, 'intro' | 'prompt'> {
  /** Answers the question for a random state. */
  generate(): SolverFinding | null;
  show(rows: StateRows, title: string): SeatTable;
  readonly wrongRules: Readonly<Record<string, (rows: StateRows) => boolean>>;
}

/** Asks one question about two states. Their answers are picked first, so that a rare one comes up too. */
export function compareStates(random: ExamRandom, comparison: StateComparison): StateDraft | null {
  const { generate, show, wrongRules, ...texts } = comparison;
  const findings = TWO_STATES.flatMap((_, index) => {
    const wanted = random.pick('answer', ['yes', 'no']);
    const found = firstFound(() => {
      const finding = generate();
      return finding?.claim.answer === wanted ? finding : null;
    });
    return found ? { ...found, question: `State ${index + 1}: ${found.question}` } : [];
  });
  if (findings.length < TWO_STATES.length) return null;
  const states = findings.map(({ rows }) => rows);
  return {
    ...texts,
    ...keyFromFindings(TWO_STATES, findings),
    states,
    tables: states.map((rows, index) => show(rows, `State ${index + 1}`)),
    mistakes: applyWrongRules(TWO_STATES, states, wrongRules),
  };
}
