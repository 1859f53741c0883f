/** What can become of a value: can it still be decided or lost, and may it be decided already? */

import type { ReplicaId } from '../../../../../protocols/kit/index.ts';
import type { TendermintState } from '../../../../../protocols/tendermint/state.ts';
import { type Explanation, UNKNOWN } from '../../../model/situation.ts';
import type { Claim } from '../../../model/solver.ts';
import { createScript } from '../run/script.ts';
import { findHistories, findSimpleHistories, type Search } from '../search/histories.ts';
import { addOtherRounds, blocksValueForGood, hasOpenRounds } from '../search/other-rounds.ts';
import { listAttempts, type Plan, planDecision, planOldDecision, planTable } from '../search/plan.ts';
import { findPlaces, formatRound, idsOf, type Table } from '../table.ts';
import { CANNOT_TELL, formatValue, withVerb } from '../wording.ts';
import { explainNoOldDecision, explainNoPolka, explainWithoutSearch, type Goal } from './later-arguments.ts';
import { describeLaterRound, describeOldDecision } from './later-story.ts';
import { findArgument } from './table-arguments.ts';

type Answer = Claim<TendermintState>;

export function listRivals({ values, newValue }: Table, value: string): readonly string[] {
  return [...values, newValue].filter((rival) => rival !== value);
}

function listDeciders({ rows }: Table, decision: string): readonly ReplicaId[] {
  return idsOf(rows.filter((row) => row.decision === decision));
}

/**
 * Marks the cells of the value. A "no" covers only the rounds that were searched, unless a decision binds.
 */
export function aboutValue(table: Table, value: string, answer: Answer): Answer {
  const marked = { ...answer, marks: { ...answer.marks, subject: findPlaces(table, value) } };
  if (answer.answer !== 'no' || answer.argument === 'decision-locks' || !hasOpenRounds(table)) return marked;
  const rounds = `${formatRound(table, 0)} to ${formatRound(table, table.maxRound)}`;
  return { ...marked, reason: `${answer.reason} This assumes that all cells are from ${rounds}.` };
}

export function answerNoPolka(search: Search, goal: Goal): Explanation {
  const obstacle = search.isComplete
    ? explainNoPolka(search, goal)
    : explainWithoutSearch(search.table, goal);
  return obstacle === undefined ? CANNOT_TELL : { answer: 'no', ...obstacle };
}

/** The plan decides this value: before the situation, from an old round after it, or in a later round. */
function answerYes(table: Table, plan: Plan, value: string, label: string): Omit<Answer, 'headline'> {
  const { laterRound, lateDecision } = plan;
  const script = createScript(label, table, plan);
  if (laterRound) return { answer: 'yes', ...describeLaterRound(table, plan, laterRound), script };
  const deciders = listDeciders(table, value);
  const decision = lateDecision ?? plan.decisions.at(-1);
  if (deciders.length === 0 && decision)
    return { answer: 'yes', ...describeOldDecision(table, plan, decision), script };
  const reason = `${withVerb(table, deciders, 'has', 'have')} decided and executed ${value}.`;
  return { answer: 'yes', reason, script };
}

export function answerCommit(search: Search, value: string): Answer {
  const { table } = search;
  const plan = planDecision(search, value);
  if (plan === null) {
    const attempts = [...listAttempts(search, value)];
    return answerNoPolka(search, { values: [value], subject: value, attempts });
  }
  const headline = `Yes, ${describeWhen(table, plan, value)}.`;
  return { ...answerYes(table, plan, value, 'Watch it get decided'), headline };
}

function describeWhen(table: Table, { laterRound, lateDecision }: Plan, value: string): string {
  const name = formatValue(table, value);
  if (laterRound) return `${formatRound(table, laterRound.round)} can decide ${name}`;
  if (lateDecision) return `${formatRound(table, lateDecision.round)} can still decide ${name}`;
  return `${name} ${listDeciders(table, value).length > 0 ? 'has' : 'may have'} been decided already`;
}

export function answerExecuted(search: Search, value: string): Answer {
  const { table } = search;
  const isKnown = listDeciders(table, value).length > 0;
  const plan = isKnown ? planTable(search) : planOldDecision(search, value, listDeciders(table, UNKNOWN));
  if (plan === null) {
    if (!search.isComplete) return CANNOT_TELL;
    return answerFromOtherRounds(table, value) ?? { answer: 'no', ...explainNoOldDecision(search, value) };
  }
  const headline = isKnown
    ? 'Yes, the table says so.'
    : `Yes, in ${formatRound(table, plan.decisions.at(-1)?.round ?? 0)}.`;
  return { ...answerYes(table, plan, value, 'Watch it get decided'), headline };
}

/** A cell without its round leaves room for a decision outside the search. Null if we find none. */
function answerFromOtherRounds(table: Table, value: string): Answer | null {
  const [decider] = listDeciders(table, UNKNOWN);
  if (decider === undefined || !hasOpenRounds(table)) return null;
  const rows = table.rows.map((row) => (row.replica === decider ? { ...row, decision: value } : row));
  const supposed = { ...table, rows };
  if (findArgument(supposed) !== undefined || blocksValueForGood(supposed)) return null;
  const { histories } = findSimpleHistories(addOtherRounds(supposed));
  if (histories.length === 0) return null;
  const longer = { table: addOtherRounds(table), isComplete: false };
  const undecided = histories.map((history) => ({
    ...history,
    decisions: history.decisions.filter(({ replica }) => replica !== decider),
  }));
  return answerExecuted({ ...longer, histories: undecided }, value);
}

/** A value is lost if an honest replica decides another one. */
export function answerLoss(search: Search, value: string): Answer {
  const { table } = search;
  const rivals = listRivals(table, value);
  const ways = rivals.flatMap((rival) => {
    const plan = planDecision(search, rival);
    const when = listDeciders(table, rival).length > 0 ? -1 : (plan?.laterRound?.round ?? Number.MAX_VALUE);
    return plan === null ? [] : { rival, plan, when };
  });
  const [earliest] = ways.toSorted((a, b) => a.when - b.when);
  if (earliest === undefined) {
    const attempts = rivals.flatMap((rival) => [...listAttempts(search, rival)]);
    return answerNoPolka(search, { values: rivals, subject: 'another value', attempts });
  }
  const { rival, plan } = earliest;
  const answer = answerYes(table, plan, rival, 'Watch it get lost');
  const marks = { ...answer.marks, rival: findPlaces(table, rival) };
  return { ...answer, headline: `Yes, ${describeWhen(table, plan, rival)}.`, marks };
}

/** What the rows of these replicas say is only what they claim, so the search starts again without them. */
export function answerLossWith(table: Table, value: string, liars: readonly ReplicaId[]): Answer {
  const suspected = {
    ...table,
    liars: [...table.liars, ...liars].sort(),
    rows: table.rows.filter(({ replica }) => !liars.includes(replica)),
  };
  const goal = { values: listRivals(table, value), subject: 'another value' };
  const obstacle = explainWithoutSearch(suspected, goal);
  const answer: Answer = obstacle
    ? { answer: 'no', ...obstacle }
    : answerLoss(findHistories(suspected), value);
  const claims = withVerb(table, liars, 'lies, and only claims', 'lie, and only claim');
  return { ...answer, reason: `Say that ${claims} what the table shows. ${answer.reason}` };
}
