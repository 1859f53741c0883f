/** What can become of a value: whether it can be lost, also to liars that are not named, or be committed. */

import { plural } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { PbftState } from '../../../../protocols/pbft/state.ts';
import type { FateQuestions, Solution } from '../../model/solver.ts';
import { type Answer, describeFuture, findDecision, toAnswer, UNDECIDED } from './decisions.ts';
import { answerExecuted, isUnexecuted, listExecutors } from './executed.ts';
import {
  addLiars,
  findPlaces,
  findRows,
  formatHave,
  formatValue,
  formatView,
  hasQuorumUp,
  isOpen,
  liarsTolerated,
  listCandidates,
  type Table,
} from './table.ts';
import { describeConclusion, type Obstacle, refuteForGood } from './view-arguments.ts';

export function listFateQuestions(table: Table, value: string): FateQuestions<PbftState> {
  const name = formatValue(value);
  return {
    commit: { text: `Can ${name} still be committed?`, solve: () => answerCommit(table, value) },
    executed: { text: `May ${name} already have been executed?`, solve: () => answerExecuted(table, value) },
    loseWith: (liars) => answerLossWith(table, value, liars),
  };
}

export function findSuspects(table: Table): Solution<PbftState>['suspects'] {
  const max = liarsTolerated(table) - table.liars.length;
  const rows = table.honest.filter((id) => !table.down.includes(id));
  return max > 0 && rows.length > 0 ? { rows, max } : undefined;
}

/** Why no other value can be committed. Without a quorum, only the past can hold such a commit. */
export function refuteLoss(table: Table, value: string): Obstacle | null {
  const rivals = listRivals(table, value);
  if (!hasQuorumUp(table) && !rivals.every((rival) => isUnexecuted(table, rival))) return null;
  return refuteForGood(table, rivals);
}

export function answerLoss(table: Table, value: string): Answer {
  const answer = judgeLoss(table, value);
  if (answer.answer !== 'no' || findSuspects(table) === undefined) return answer;
  const who = table.liars.length === 0 ? 'nobody' : 'nobody else';
  return { ...answer, reason: `${answer.reason} This assumes that ${who} lies.` };
}

function listRivals(table: Table, value: string): readonly string[] {
  return listCandidates(table).filter((rival) => rival !== value);
}

/** A value is lost if a later view commits another one in its slot. */
function judgeLoss(table: Table, value: string): Answer {
  const obstacle = refuteLoss(table, value);
  if (obstacle !== null) {
    const { clash, ...argument } = obstacle;
    const no = { answer: 'no', ...argument, marks: { subject: clash } } as const;
    if (!hasQuorumUp(table)) return { ...no, headline: 'No, because no quorum is up.' };
    const reason = `${obstacle.reason} No other value can get a later certificate.`;
    return { ...no, headline: 'No, every later view must keep it.', reason };
  }
  if (!hasQuorumUp(table)) return findEarlierLoss(table, value);
  const decision = findDecision(table, listRivals(table, value), 'Watch it get lost');
  if (decision === null) return UNDECIDED;
  return {
    ...toAnswer(table, decision, value, describeLoss(table, value)),
    reason: describeFuture(table, decision),
  };
}

function findEarlierLoss(table: Table, value: string): Answer {
  for (const rival of listRivals(table, value)) {
    const executed = answerExecuted(table, rival);
    if (executed.answer !== 'yes') continue;
    const verb = listExecutors(table, rival).length > 0 ? 'has already been' : 'may already have been';
    const marks = { subject: findPlaces(table, value), rival: findPlaces(table, rival) };
    return { ...executed, headline: `Yes, ${formatValue(rival)} ${verb} committed in its place.`, marks };
  }
  return UNDECIDED;
}

function describeLoss(table: Table, value: string): string {
  for (const phase of ['committed', 'prepared'] as const) {
    const rows = findRows(table, value, phase);
    if (rows.length > 0) return `Yes, although ${formatHave(table, rows)} ${phase} it.`;
  }
  const mayBePrepared = table.columns.flat().some((cell) => isOpen(cell, 'prepared'));
  return mayBePrepared
    ? 'Yes, because it may be only pre-prepared.'
    : 'Yes, because it is only pre-prepared.';
}

function answerLossWith(table: Table, value: string, liars: readonly ReplicaId[]): Answer {
  const answer = judgeLoss(addLiars(table, liars), value);
  if (answer.answer !== 'yes') return answer;
  const holders = findRows(table, value, 'prepared').filter((id) => liars.includes(id));
  const claim =
    `${table.names(holders)} ${plural(holders.length, 'claims', 'claim')} to hold a certificate for ` +
    `${formatValue(value)}, but a liar need not report it. `;
  return {
    ...answer,
    headline: `Yes, if ${table.names(liars)} ${plural(liars.length, 'lies', 'lie')}.`,
    reason: holders.length > 0 ? claim + answer.reason : answer.reason,
  };
}

function answerCommit(table: Table, value: string): Answer {
  const executors = listExecutors(table, value);
  if (executors.length > 0) {
    const headline = `Yes, ${formatHave(table, executors)} already committed it.`;
    return retitleYes(answerExecuted(table, value), headline);
  }
  const obstacle = refuteForGood(table, [value]);
  const decision = obstacle ? null : findDecision(table, [value], 'Watch it get committed');
  if (decision !== null) {
    const answer = toAnswer(table, decision, value, `Yes, in ${formatView(table, decision.view)}.`);
    return { ...answer, reason: describeFuture(table, decision) };
  }
  const executed = answerExecuted(table, value);
  if (executed.answer === 'yes') return retitleYes(executed, 'Yes, it may already have been committed.');
  if (obstacle === null || executed.answer === 'unknown') return UNDECIDED;
  const { clash, ...argument } = obstacle;
  const marks = { subject: findPlaces(table, value), rival: clash };
  const no = { answer: 'no', ...argument, marks } as const;
  if (!hasQuorumUp(table)) return { ...no, headline: 'No, because no quorum is up.' };
  const reason = `${obstacle.reason} ${describeConclusion(table, value)}`;
  return { ...no, headline: 'No, no later view can propose it.', reason };
}

function retitleYes(answer: Answer, headline: string): Answer {
  return answer.answer === 'yes' ? { ...answer, headline } : answer;
}
