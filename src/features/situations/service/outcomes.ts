/**
 * Makes the stated outcomes bind. If no cell of a protocol shows a decision, its solver must read the
 * outcomes itself. Either way, `confirm.ts` checks each run against them.
 */
import { byzantineCluster } from '../../../core/kernel/cluster.ts';
import { nameOfRow } from '../model/cells.ts';
import {
  isCommitOf,
  listOutcomes,
  quoteSentences,
  refuteOutcome,
  type StatedOutcome,
} from '../model/outcomes.ts';
import { type Explanation, type Situation, type SituationForm, UNKNOWN } from '../model/situation.ts';
import { type Question, withoutQuestions } from '../model/solver.ts';
import { listDecisionCells, placeOutcomes, type Solve } from './decision-cells.ts';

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
  const conflict = findConflict(outcomes, situation, form);
  if (conflict) return withoutQuestions(conflict);
  const hasDecisions = form.columns.some(({ decision }) => decision !== undefined);
  const isPlaced = hasDecisions && plain.reachable.answer !== 'no';
  const solution = isPlaced ? placeOutcomes(affirmed, { situation, form, solve, plain }) : plain;
  return { ...solution, questions: solution.questions.map((question) => applyDenials(question, denials)) };
}

/** Two outcomes that exclude each other, or a denial of what a cell says. */
export function findConflict(
  outcomes: readonly StatedOutcome[],
  situation: Situation,
  form: SituationForm,
): Explanation | undefined {
  const { rows, bugs } = situation;
  const liars = rows.filter(([role]) => role === 'lies').length;
  const hasAgreement = bugs.length === 0 && liars <= byzantineCluster.faultsOf(rows.length);
  for (const one of outcomes.filter(({ isDenied }) => !isDenied)) {
    const other = outcomes.find((each) =>
      each.isDenied
        ? each.verb === one.verb && isCommitOf(each, one)
        : hasAgreement && each.value !== one.value,
    );
    if (other === undefined) continue;
    const rule = other.isDenied ? '' : ', because the protocol decides only one value';
    const reason = `${quoteSentences([one.text, other.text])} cannot both be true${rule}.`;
    return { answer: 'no', argument: 'stated-outcome', headline: 'No, two of your facts conflict.', reason };
  }
  const denials = outcomes.filter(({ isDenied }) => isDenied);
  return denials.map((denial) => refuteDenial(denial, situation, form)).find(Boolean);
}

function refuteDenial(
  denial: StatedOutcome,
  situation: Situation,
  form: SituationForm,
): Explanation | undefined {
  // A replica may have decided a value without having executed it, although ours never do.
  if (['executed', 'applied'].includes(denial.verb)) return undefined;
  const cells = listDecisionCells(situation, form);
  const cell = cells.find(({ value }) => value !== UNKNOWN && isCommitOf(denial, { value }));
  if (cell === undefined) return undefined;
  const reason = `It says that ${nameOfRow(situation, cell.row)} has ${denial.verb} ${cell.value}.`;
  return refuteOutcome(denial, { reason, marks: { clash: [{ row: cell.row, column: cell.column }] } });
}

/** A denial answers the question whether its subject may have been executed. */
function applyDenials(question: Question<unknown>, denials: readonly StatedOutcome[]): Question<unknown> {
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
