/** Writes a stated outcome into an unknown cell, for the protocols whose cells show a replica's decision. */
import { nameOfRow, numberColumns } from '../../core/situation/cells.ts';
import { type Outcome, refuteOutcomes } from '../../core/situation/outcomes.ts';
import {
  type Filled,
  type Place,
  type Situation,
  type SituationForm,
  UNKNOWN,
} from '../../core/situation/situation.ts';
import { type CellMistake, type Solution, withoutQuestions } from '../../core/situation/solver.ts';
import { isNone } from './stated.ts';

export type Solve = (situation: Situation) => Solution<unknown> | CellMistake;

/** A cell of an honest replica that shows a decision, or whose `value` is unknown. */
interface DecisionCell extends Required<Omit<Place, 'detail'>> {
  readonly value: string;
  readonly prefix: string;
}

const MAX_TABLES = 100;

export function listDecisionCells(situation: Situation, form: SituationForm): readonly DecisionCell[] {
  return numberColumns(form, situation).columns.flatMap(({ decision: prefix, unknown }, column) =>
    situation.rows.flatMap((cells, row) => {
      if (prefix === undefined || cells[0] === 'lies') return [];
      const text = cells[column]?.trim() ?? '';
      if (text === UNKNOWN || text === unknown) return { row, column, prefix, value: UNKNOWN };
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
export function placeOutcomes(outcomes: readonly Outcome[], attempt: Attempt): Solution<unknown> {
  const { situation, form, solve, plain } = attempt;
  const cells = listDecisionCells(situation, form);
  const missing = [...new Set(outcomes.flatMap(({ value }) => value ?? []))].filter((value) =>
    cells.every((cell) => cell.value !== value),
  );
  if (missing.length === 0) return plain;
  const cases = listCases(
    missing,
    cells.filter(({ value }) => value === UNKNOWN),
  );
  let isRefuted = cases.length < MAX_TABLES && situation.bugs.length === 0;
  let example = '';
  for (const chosen of cases) {
    const rows = situation.rows.map((own, row) =>
      own.map((text, column) => {
        const cell = chosen.find((one) => one.row === row && one.column === column);
        return cell ? cell.prefix + cell.value : text;
      }),
    );
    const solution = solve({ ...situation, rows });
    if ('expected' in solution) return plain;
    const { answer, reason, filled } = solution.reachable;
    const condition = chosen.map((cell) => describeCell(cell, attempt)).join(', and ');
    const fits = answer === 'yes' && !overridesDenial(filled?.rows ?? rows, attempt);
    if (fits) return withCase(solution, chosen, { rows, condition });
    if (answer !== 'no') isRefuted = false;
    example ||= ` No unknown cell can hide it either. Suppose, for example, that ${condition}. ${reason}`;
  }
  // The check of the run has the last word on this solution.
  if (!isRefuted) return plain;
  const reason = `No cell shows that an honest replica has ${outcomes[0]?.verb} ${missing.join(' or ')}.`;
  return withoutQuestions(refuteOutcomes(outcomes, { reason: reason + example }));
}

/**
 * A last cell such as "unprepared" may mean "never", so that replica must stay out of the views that we add.
 */
function overridesDenial(rows: Situation['rows'], { situation, form }: Attempt): boolean {
  const { plainChoices = [], unknown } = form.columns[1] ?? {};
  return situation.rows.some((cells, row) => {
    const last = cells.findLastIndex((cell) => cell !== '' && cell !== unknown);
    const added = rows[row]?.slice(last + 1) ?? [];
    const holdsMore = added.some((cell) => cell !== '' && !plainChoices.includes(cell));
    return holdsMore && plainChoices.includes(cells[last] ?? '');
  });
}

/** The ways to give each value an unknown cell. */
function listCases(
  values: readonly string[],
  open: readonly DecisionCell[],
): readonly (readonly DecisionCell[])[] {
  let cases: readonly (readonly DecisionCell[])[] = [[]];
  for (const value of values) {
    const longer = cases.flatMap((chosen) => {
      const free = open.filter(({ row }) => chosen.every((cell) => cell.row !== row));
      return free.map((cell) => [...chosen, { ...cell, value }]);
    });
    cases = longer.slice(0, MAX_TABLES);
  }
  return cases;
}

function describeCell({ row, column, prefix, value }: DecisionCell, { situation, form }: Attempt): string {
  const view = form.hasViews ? ` in ${numberColumns(form, situation).columns[column]?.title}` : '';
  return `${nameOfRow(situation, row)} has ${prefix || 'decided '}${value}${view}`;
}

function withCase(
  solution: Solution<unknown>,
  chosen: readonly DecisionCell[],
  { rows, condition }: Filled,
): Solution<unknown> {
  const { reachable, suspects } = solution;
  const reason = `We take the case in which ${condition}, also for the further answers. ${reachable.reason}`;
  const filled = reachable.filled
    ? { ...reachable.filled, condition: `${condition}, and ${reachable.filled.condition}` }
    : { rows, condition };
  // The outcome needs an honest replica, so the one that we chose cannot be a further liar.
  const others = suspects?.rows.filter((row) => chosen.every((cell) => cell.row !== row)) ?? [];
  return {
    ...solution,
    reachable: { ...reachable, reason, filled },
    ...(suspects && { suspects: { ...suspects, rows: others } }),
  };
}
