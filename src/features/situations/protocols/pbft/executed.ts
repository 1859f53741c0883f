/**
 * Whether an honest replica may already have executed a value. It does so as soon as it commits the value, so
 * the question is whether a cell says that, or whether an unknown cell could.
 */
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../protocols/pbft/rules.ts';
import { type Answer, UNDECIDED } from './decisions.ts';
import { describeAdditions } from './filled.ts';
import { findPlan } from './plan.ts';
import { createScript } from './script.ts';
import {
  type Column,
  findPlaces,
  findRows,
  formatHave,
  formatValue,
  formatView,
  listUnknown,
  listValues,
  type Phase,
  type Table,
} from './table.ts';
import { refuteTable } from './view-arguments.ts';

const LABEL = 'Watch it get executed';

/** The replicas whose cells say that they have executed the value. */
export function listExecutors(table: Table, value: string): readonly ReplicaId[] {
  return findRows(table, value, finalPhase(table));
}

/** True if no history that fits the table has an honest replica execute the value. */
export function isUnexecuted(table: Table, value: string): boolean {
  if (listExecutors(table, value).length > 0) return false;
  return listGuesses(table, value).every((guess) => refuteTable(guess) !== null);
}

export function answerExecuted(table: Table, value: string): Answer {
  if (isUnexecuted(table, value)) return explainUnexecuted(table, value);
  const phase = finalPhase(table);
  const rule = `A replica executes ${formatValue(value)} as soon as it has ${phase} it.`;
  const marks = { subject: findPlaces(table, value) };
  const executors = listExecutors(table, value);
  const histories = executors.length > 0 ? [table] : listGuesses(table, value);
  for (const history of histories) {
    const plan = refuteTable(history) ? null : findPlan(history);
    if (plan === null) continue;
    const script = createScript(LABEL, history, plan);
    if (executors.length > 0) {
      const headline = `Yes, ${formatHave(table, executors)} executed it.`;
      return { answer: 'yes', headline, reason: rule, marks, script };
    }
    const headline = `Yes, ${table.names(listExecutors(history, value))} may have executed it.`;
    const reason = `Suppose that ${describeAdditions(table, plan)}. ${rule}`;
    return { answer: 'yes', headline, reason, marks, script };
  }
  return UNDECIDED;
}

function finalPhase(table: Table): Phase {
  return isPlanted(table, 'no-commit-phase') ? 'prepared' : 'committed';
}

/** Each has a commit in place of one unknown cell. The views in which the table has the value come first. */
function listGuesses(table: Table, value: string): readonly Table[] {
  const cell = { phase: finalPhase(table), value };
  const hasValue = (column: Column): number => Number(listValues(column).includes(value));
  const views = [...table.columns.entries()].sort(([, a], [, b]) => hasValue(b) - hasValue(a));
  return views.flatMap(([view, column]) =>
    listUnknown(column, cell.phase).map((replica) => ({
      ...table,
      columns: table.columns.with(view, column.with(replica, cell)),
    })),
  );
}

function explainUnexecuted(table: Table, value: string): Answer {
  const phase = finalPhase(table);
  const name = formatValue(value);
  const [guess] = listGuesses(table, value);
  const refutation = guess && refuteTable(guess);
  const sentences = [`A replica executes ${name} only after it has ${phase} it, and no cell says that.`];
  if (guess && refutation)
    sentences.push(
      'An unknown cell cannot hide it either.',
      `Suppose, for example, that ${table.names(listExecutors(guess, value))} ${phase} it.`,
      `The table would then say that ${refutation.reason}`,
    );
  if (table.firstView > 0)
    sentences.push(`This assumes that the slot was first used in ${formatView(table, 0)}.`);
  const prepared = findRows(table, value, 'prepared');
  const furthest =
    prepared.length > 0
      ? { label: `Prepared ${value}`, value, rows: prepared }
      : { label: `Pre-prepared ${value}`, value, rows: findRows(table, value) };
  return {
    answer: 'no',
    headline: `No, no honest replica has ${phase} it.`,
    reason: sentences.join(' '),
    argument: 'not-committed',
    marks: { subject: findPlaces(table, value) },
    groups: refutation?.groups ?? [furthest, { label: `Have not ${phase} it`, rows: table.honest }],
  };
}
