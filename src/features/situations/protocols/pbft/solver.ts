/**
 * Answers questions about one slot of PBFT. A "no" comes from an argument, and a "yes" from a planned run.
 */

import { numberWord, plural } from '../../../../core/text/names.ts';
import { byzantineCluster } from '../../../../protocols/kit/index.ts';
import type { PbftState } from '../../../../protocols/pbft/state.ts';
import { ROLE } from '../../model/leaders.ts';
import type { StatedOutcome } from '../../model/outcomes.ts';
import {
  addCondition,
  describeOrder,
  isOrderOpen,
  listOtherOrders,
  refuteLeaders,
} from '../../model/rotation.ts';
import type { Explanation, Situation } from '../../model/situation.ts';
import {
  type CellMistake,
  type Claim,
  type Solution,
  type Solver,
  withoutQuestions,
} from '../../model/solver.ts';
import { addEmptyViews, findCurrentView, readCurrentView } from './current-view.ts';
import { UNDECIDED } from './decisions.ts';
import { isUnexecuted } from './executed.ts';
import { fillSituation } from './filled.ts';
import { listFollowUps } from './follow-ups.ts';
import { form } from './form.ts';
import { notation } from './notation/notation.ts';
import { findPlan } from './plan.ts';
import { parseTable } from './rows.ts';
import { createScript } from './script.ts';
import { describeHistory } from './story.ts';
import {
  type Column,
  formatView,
  isPrimary,
  leaderOf,
  liarsTolerated,
  listUnknown,
  listValues,
  type Table,
  whoReached,
} from './table.ts';
import { refuteTable } from './view-arguments.ts';

export const solver: Solver<PbftState> = {
  form,
  notation,
  quorumOf: (replicas) => byzantineCluster.quorum(replicas, byzantineCluster.faultsOf(replicas)),
  implies,
  usesSentence,
  solve,
  supportedBugs: [
    'classic-quorum',
    'no-pre-prepare',
    'primary-prepares',
    'duplicates-counted',
    'short-prepare-quorum',
    'short-commit-quorum',
    'no-commit-phase',
    'executed-again',
    'timeout-fixed',
    'empty-prepared-set',
    'certificates-forgotten',
    'checkpoint-unproved',
    'nobody-joins',
    'lowest-view-wins',
    'gaps-unfilled',
    'new-view-unchecked',
    'stable-alone',
    'first-reply-taken',
    'weak-tentative-quorum',
  ],
};

/** The paper calls a request committed as soon as f + 1 honest replicas have prepared it (§4.2). */
function implies(situation: Situation, { verb, value = '', isDenied }: StatedOutcome): Explanation['answer'] {
  const table = parseTable(situation);
  if ('expected' in table || verb !== 'committed' || isDenied) return 'no';
  const countMissing = (column: Column): number =>
    table.faults + 1 - whoReached(column, 'prepared', value).length;
  const columns = table.columns.filter((column) => listValues(column).includes(value));
  if (columns.some((column) => countMissing(column) <= 0)) return 'yes';
  const isOpen = columns.some((column) => countMissing(column) <= listUnknown(column, 'prepared').length);
  return isOpen && isUnexecuted(table, value) ? 'unknown' : 'no';
}

function usesSentence(situation: Situation, sentence: string): boolean {
  const table = parseTable(situation);
  return !('expected' in table) && readCurrentView(table, sentence) !== undefined;
}

function solve(situation: Situation): Solution<PbftState> | CellMistake {
  const table = parseTable(situation);
  if ('expected' in table) return table;
  const conflict = refuteLeaders(situation, 'view');
  if (conflict !== null) return withoutQuestions(conflict);
  const refutation = refuteTable(table);
  if (refutation === null) return answerYes(situation, table);
  const others = listUnrefutedOrders(situation, table);
  const other = others.find((each) => findPlan(each) !== null);
  const hasViewZero = table.firstView === 0 && listValues(table.columns[0] ?? []).length > 0;
  if (others.length > 0 && isOrderOpen(situation, hasViewZero)) {
    if (other === undefined) return withoutQuestions(UNDECIDED);
    const solution = answerYes(situation, other);
    return { ...solution, reachable: addCondition(solution.reachable, describeLeader(other)) };
  }
  const { clash, ...argument } = refutation;
  const order = other
    ? `The state can happen if ${describeLeader(other)}.`
    : describeOrder(situation, table.order, table.firstView, 'view');
  const reason = `The table says that ${argument.reason} ${order}`.trim();
  return withoutQuestions({ answer: 'no', ...argument, reason, marks: { clash } });
}

/** The run ends in the current view. If that comes after the table, the further questions are about it. */
function answerYes(situation: Situation, table: Table): Solution<PbftState> {
  const current = findCurrentView(situation, table);
  const reachable = planTable(situation, addEmptyViews(table, current + 1));
  return { reachable, ...listFollowUps(addEmptyViews(table, current)) };
}

/** The table with other leaders. For R0, R1 and so on, the paper fixes the order. */
function listUnrefutedOrders(situation: Situation, table: Table): readonly Table[] {
  if (situation.names === undefined) return [];
  const others = listOtherOrders(situation, table.order).map((order) => ({ ...table, order }));
  const backups = (situation.details?.[ROLE] ?? []).flatMap((role, row) => (role ? row : []));
  return others.filter((other) => !backups.some((row) => isPrimary(other, row)) && !refuteTable(other));
}

function describeLeader(table: Table): string {
  const view = table.pastViews - 1;
  return `${table.names([leaderOf(table, view)])} leads ${formatView(table, view)}`;
}

function describeExcessLiars(table: Table): string {
  const { liars, replicas, faults } = table;
  const note = `Note that ${liars.length} replicas lie`;
  const tolerated = liarsTolerated(table);
  if (liars.length <= tolerated) return `${note}. Agreement tolerates that, but a client only ${faults}.`;
  const subject = tolerated > faults ? `agreement among ${replicas}` : `a cluster of ${replicas}`;
  return `${note}, but ${subject} tolerates only ${tolerated}.`;
}

function planTable(situation: Situation, table: Table): Claim<PbftState> {
  const plan = findPlan(table);
  if (plan === null) return UNDECIDED;
  const { liars, faults } = table;
  const changes = plan.length - 1;
  const when =
    changes === 0
      ? 'without a view change'
      : `after ${numberWord(changes).toLowerCase()} ${plural(changes, 'view change')}`;
  const isStart = plan.length === 1 && table.values.length === 0;
  const sentences = [
    isStart ? 'No cell says that a replica has accepted a request.' : describeHistory(table, plan),
    describeOrder(situation, table.order, table.firstView, 'view'),
    liars.length > faults && describeExcessLiars(table),
  ];
  const filled = fillSituation(situation, table, plan);
  return {
    answer: 'yes',
    headline: isStart
      ? 'Yes, nothing needs to have happened yet.'
      : `Yes, ${table.firstView > 0 ? `by the end of ${formatView(table, changes)}` : when}.`,
    reason: sentences.filter(Boolean).join(' '),
    script: createScript('Watch it happen', table, plan),
    ...(filled && { filled }),
  };
}
