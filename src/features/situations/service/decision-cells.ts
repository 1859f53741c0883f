/** Writes a stated outcome into an unknown cell, for the protocols whose cells show a replica's decision. */
import { nameOfRow, numberColumns, setCell } from '../model/cells.ts';
import { refuteOutcome, type StatedOutcome } from '../model/outcomes.ts';
import { type Filled, type Place, type Situation, type SituationForm, UNKNOWN } from '../model/situation.ts';
import { type CellMistake, type Solution, withoutQuestions } from '../model/solver.ts';
import { isNone } from './stated.ts';

export type Solve = (situation: Situation) => Solution<unknown> | CellMistake;

/** A cell of an honest replica that shows a decision, or whose `value` is unknown. */
interface DecisionCell extends Required<Omit<Place, 'detail'>> {
  readonly value: string;
  readonly prefix: string;
}

export function listDecisionCells(situation: Situation, form: SituationForm): readonly DecisionCell[] {
  return numberColumns(form, situation).columns.flatMap(({ decision: prefix, unknown }, column) =>
    situation.rows.flatMap((cells, row) => {
      if (prefix === undefined || cells[0] === 'lies') return [];
      const text = cells[column]?.trim() ?? '';
      // An empty row holds nothing, and so do the empty views after a row's last entry.
      const isOmitted = text === '' && cells.slice(form.hasViews ? column : 0).some(Boolean);
      if (isOmitted || text === UNKNOWN || text === unknown) return { row, column, prefix, value: UNKNOWN };
      if (isNone(text) || !text.startsWith(prefix)) return [];
      return { row, column, prefix, value: text.slice(prefix.length) };
    }),
  );
}

interface Attempt {
  readonly situation: Situation;
  readonly form: SituationForm;
  readonly solve: Solve;
  /** The solution that ignores the outcomes. */
  readonly plain: Solution<unknown>;
}

/** Once a value is decided, its fate does not depend on who knows it, so one case stands for all. */
export function placeOutcomes(outcomes: readonly StatedOutcome[], attempt: Attempt): Solution<unknown> {
  const { situation, form, solve, plain } = attempt;
  const cells = listDecisionCells(situation, form);
  const outcome = outcomes.find(({ value }) => cells.every((cell) => cell.value !== value));
  if (outcome?.value === undefined) return plain;
  const { value, verb } = outcome;
  let isRefuted = situation.bugs.length === 0;
  let example = '';
  for (const cell of cells.filter((one) => one.value === UNKNOWN)) {
    const { rows } = setCell(situation, cell.row, cell.column, cell.prefix + value);
    const solution = solve({ ...situation, rows });
    if ('expected' in solution) return plain;
    const { answer, reason, filled } = solution.reachable;
    const condition = describeCell({ ...cell, value }, attempt);
    const fits = answer === 'yes' && !overridesDenial(filled?.rows ?? rows, attempt);
    if (fits) return withCase(solution, cell.row, { rows, condition });
    if (answer !== 'no') isRefuted = false;
    example ||= ` No way to fill in the table helps. Suppose, for example, that ${condition}. ${reason}`;
  }
  // The check of the run has the last word on this solution.
  if (!isRefuted) return plain;
  const reason = `No cell shows that an honest replica has ${verb} ${value}.`;
  return withoutQuestions(refuteOutcome(outcome, { reason: reason + example }));
}

/**
 * A last cell such as "unprepared" may mean "never", so that replica must stay out of the views that we add.
 */
function overridesDenial(rows: Situation['rows'], { situation, form }: Attempt): boolean {
  const { plainChoices = [], unknown } = form.columns[1] ?? {};
  const ends = situation.rows.map((cells) => cells.findLastIndex((cell) => cell !== '' && cell !== unknown));
  const last = Math.max(...ends);
  return situation.rows.some((cells, row) => {
    const added = rows[row]?.slice(last + 1) ?? [];
    const holdsMore = added.some((cell) => cell !== '' && !plainChoices.includes(cell));
    return holdsMore && plainChoices.includes(cells[last] ?? '');
  });
}

function describeCell({ row, column, prefix, value }: DecisionCell, { situation, form }: Attempt): string {
  const view = form.hasViews ? ` in ${numberColumns(form, situation).columns[column]?.title}` : '';
  return `${nameOfRow(situation, row)} has ${prefix || 'decided '}${value}${view}`;
}

function withCase(
  solution: Solution<unknown>,
  decider: number,
  { rows, condition }: Filled,
): Solution<unknown> {
  const { reachable, suspects } = solution;
  const reason = `We take the case in which ${condition}, also for the further answers. ${reachable.reason}`;
  const filled = reachable.filled
    ? { ...reachable.filled, condition: `${condition}, and ${reachable.filled.condition}` }
    : { rows, condition };
  // The outcome needs an honest replica, so the one that we chose cannot be a further liar.
  const others = suspects?.rows.filter((row) => row !== decider) ?? [];
  return {
    ...solution,
    reachable: { ...reachable, reason, filled },
    ...(suspects && { suspects: { ...suspects, rows: others } }),
  };
}
