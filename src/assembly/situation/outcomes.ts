/** A sentence such as "Y was chosen" has no cell, but the solver can tell if the table contradicts it. */
import { show } from '../../core/scenario/problem.ts';
import type { Reading, Situation } from '../../core/situation/situation.ts';
import type { Question, Solver } from '../../core/situation/solver.ts';

/** Names the first such sentence, and what speaks against it. */
export function findFalseOutcome({ situation, outcomes = [] }: Reading, solver: Solver): string | null {
  if (outcomes.length === 0 || situation.bugs.length > 0) return null;
  const solution = solver.solve(situation, () => undefined);
  if ('expected' in solution || solution.reachable.answer !== 'yes') return null;
  for (const { line, text, subject } of outcomes) {
    const objection = findObjection(subject, situation, solution.questions, solver);
    if (objection === null) continue;
    const found = `${show(text)} although ${objection}`;
    return `expected an outcome that fits the table, found ${found}, at line ${line}`;
  }
  return null;
}

function findObjection(
  subject: string,
  { rows }: Situation,
  questions: readonly Question<unknown>[],
  { form }: Solver,
): string | null {
  const prefix = `${subject} `.toLowerCase();
  const own = questions.filter(({ fate, label }) => fate && `${label} `.toLowerCase().startsWith(prefix));
  const isComplete = !rows.flat().some((cell) => /\?|^un/.test(cell));
  // An unknown log may have another entry at the same index.
  if (form.isList && !isComplete) return null;
  if (own.length === 0)
    return isComplete && !form.isList && /^\p{L}\d*$/u.test(subject) ? `no replica holds ${subject}` : null;
  // A value can be committed before anybody executes it, but then it cannot be lost.
  const isRefuted = own.every(
    (question) => question.fate?.executed.solve().answer === 'no' && question.solve().answer === 'yes',
  );
  return isRefuted ? `${subject} can still be lost` : null;
}
