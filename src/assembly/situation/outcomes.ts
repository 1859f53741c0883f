/**
 * Makes the stated outcomes bind. If no cell of a protocol shows a decision, its solver must read the
 * outcomes itself. Either way, `confirm.ts` checks each run against them.
 */
import { nameOfRow } from '../../core/situation/cells.ts';
import {
  isCommitOf,
  listOutcomes,
  type Outcome,
  quoteSentences,
  refuteOutcomes,
} from '../../core/situation/outcomes.ts';
import {
  type Explanation,
  type Situation,
  type SituationForm,
  UNKNOWN,
} from '../../core/situation/situation.ts';
import { type Question, type Solver, withoutQuestions } from '../../core/situation/solver.ts';
import { listDecisionCells, placeOutcomes, type Solve } from './decision-cells.ts';

interface SortedSentences {
  /** The outcomes that add something to the table. */
  readonly binding: readonly string[];
  readonly unchecked: readonly string[];
}

export function sortSentences(situation: Situation, { form, implies }: Solver): SortedSentences {
  const { sentences = [] } = situation;
  const outcomes = listOutcomes(situation).filter(({ value, column }) =>
    form.isList ? value === undefined && (column ?? 0) < form.columns.length : column === undefined,
  );
  return {
    binding: outcomes.filter((outcome) => !implies?.(situation, outcome)).map(({ text }) => text),
    unchecked: sentences.filter((sentence) => !outcomes.some(({ text }) => text === sentence)),
  };
}

export function solveWithOutcomes(
  situation: Situation,
  form: SituationForm,
  solve: Solve,
): ReturnType<Solve> {
  const outcomes = listOutcomes(situation);
  const plain = solve(situation);
  if ('expected' in plain || outcomes.length === 0) return plain;
  const denials = outcomes.filter(({ isDenied }) => isDenied);
  const affirmed = outcomes.filter(({ isDenied }) => !isDenied);
  const [conflict] = denials.flatMap((denial) => findConflict(denial, affirmed, situation, form) ?? []);
  if (conflict) return withoutQuestions(conflict);
  const hasDecisions = form.columns.some(({ decision }) => decision !== undefined);
  const isPlaced = hasDecisions && plain.reachable.answer !== 'no';
  const solution = isPlaced ? placeOutcomes(affirmed, { situation, form, solve, plain }) : plain;
  return { ...solution, questions: solution.questions.map((question) => applyDenials(question, denials)) };
}

/** Another outcome, or a cell, that says the opposite of this denial. */
function findConflict(
  denial: Outcome,
  affirmed: readonly Outcome[],
  situation: Situation,
  form: SituationForm,
): Explanation | undefined {
  const opposite = affirmed.find((outcome) => outcome.verb === denial.verb && isCommitOf(denial, outcome));
  if (opposite) {
    const reason = `${quoteSentences([opposite.text, denial.text])} cannot both be true.`;
    return {
      answer: 'no',
      argument: 'stated-outcome',
      headline: 'No, your text contradicts itself.',
      reason,
    };
  }
  // A replica may have decided a value without having executed it, although ours never do.
  if (['executed', 'applied'].includes(denial.verb)) return undefined;
  const cells = listDecisionCells(situation, form);
  const cell = cells.find(({ value }) => value !== UNKNOWN && isCommitOf(denial, { value }));
  if (cell === undefined) return undefined;
  const reason = `It says that ${nameOfRow(situation, cell.row)} has ${denial.verb} ${cell.value}.`;
  return refuteOutcomes([denial], { reason, marks: { clash: [{ row: cell.row, column: cell.column }] } });
}

/** A denial answers the question whether its subject may have been executed. */
function applyDenials(question: Question<unknown>, denials: readonly Outcome[]): Question<unknown> {
  const { fate, label, places } = question;
  const denial = denials.find((one) => isCommitOf(one, { value: label, column: places[0]?.column }));
  if (fate === undefined || denial === undefined) return question;
  const solve = (): Explanation => ({
    answer: 'no',
    argument: 'stated-outcome',
    headline: 'No, your text rules that out.',
    reason: `It says “${denial.text}”.`,
  });
  return { ...question, fate: { ...fate, executed: { ...fate.executed, solve } } };
}
