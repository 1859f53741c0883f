/** Answers questions about Raft logs that the user sets up. `history.ts` explains the method. */

import { majority } from '../../../../protocols/kit/index.ts';
import type { RaftState } from '../../../../protocols/raft/state.ts';
import { listOutcomes } from '../../model/outcomes.ts';
import type { Situation } from '../../model/situation.ts';
import type { CellMistake, Claim, Solution, Solver } from '../../model/solver.ts';
import { planCampaigns } from './campaigns.ts';
import { findObstacle } from './cases.ts';
import { findHistory, type History } from './commit-plan.ts';
import { decide, explainCase, findWitness, type Problem, splitIntoCases } from './decide.ts';
import { canBeElected, electionQuestions, noteOnElection } from './elections.ts';
import { lossQuestions } from './fates.ts';
import { form, MAX_ENTRIES, MAX_TERM, parseTable } from './form.ts';
import { highestTerm } from './logs.ts';
import { notation } from './notation/notation.ts';
import { createScript } from './script.ts';
import { applyOutcomes } from './stated-commits.ts';
import { describeVotes, toSteps } from './steps.ts';
import { hasDetails, hasRoles, hasUnknownCells, inWords, type Table } from './table.ts';

export const solver: Solver<RaftState> = {
  form,
  notation,
  quorumOf: majority,
  supportedBugs: [
    'equal-timeouts',
    'any-candidate',
    'vote-forgotten',
    'small-majority',
    'no-step-down',
    'vote-kept',
    'tail-dropped',
    'always-truncate',
    'own-length-acked',
    'sent-counted',
    'old-term-counted',
    'commit-unchecked',
    'read-unconfirmed',
    'change-too-early',
    'new-members-only',
  ],
  solve,
};

function solve(situation: Situation): Solution<RaftState> | CellMistake {
  const table = parseTable(situation);
  if ('expected' in table) return table;
  const rows = [...table.logs.keys()];
  const problem = applyOutcomes(splitIntoCases(table), listOutcomes(situation));
  if ('answer' in problem) return toRefusal(table, problem);
  const reachable = answerReachable(problem);
  if (reachable.answer === 'no') return toRefusal(table, reachable);
  const notes = rows.map((row) => noteOnElection(problem, row));
  const facts = { electable: rows.filter((row) => notes[row]?.canLead) };
  return { reachable, facts, notes, questions: [...lossQuestions(problem), ...electionQuestions(problem)] };
}

function toRefusal(table: Table, reachable: Claim<RaftState>): Solution<RaftState> {
  const rows = [...table.logs.keys()];
  const electable = hasUnknownCells(table) ? [] : rows.filter((row) => canBeElected(table, row));
  return { reachable, facts: { electable }, notes: rows.map(() => null), questions: [] };
}

function answerReachable(problem: Problem): Claim<RaftState> {
  const { table, cases, search } = problem;
  const obstacle = cases.length === 0 ? findObstacle(table) : undefined;
  if (obstacle?.answer === 'no') return obstacle;
  if (cases.length === 0 && search.doubt === undefined && search.firstFailure !== undefined)
    return explainCase(table, search.firstFailure.table, search.firstFailure.obstacle);
  const answer = decide(problem, {
    refute: () => undefined,
    prove: (supposed, proof) => findWitness(supposed, supposed.open, proof, showHistory),
    failure:
      table.commits.some(Boolean) || hasRoles(table)
        ? 'We could neither build a run that ends in exactly this state nor rule one out.'
        : 'A run would need a leader that won with an entry that was later overwritten everywhere. ' +
          'We could neither build such a run nor rule it out.',
  });
  // If a dropped rule defeats the argument against the table, the user should hear that.
  return answer.answer === 'yes' ? answer : (findObstacle(table) ?? answer);
}

function showHistory(table: Table): Claim<RaftState> | undefined {
  const { logs, roles, terms, name } = table;
  const fitsForm = highestTerm(logs) <= MAX_TERM && logs.every((log) => log.length <= MAX_ENTRIES);
  const history = fitsForm ? findHistory(table) : null;
  if (history === null) return undefined;
  const start = table.terms.some(Boolean) ? 'before any leader is elected' : 'every run begins this way';
  const when = history.length === 0 ? start : `after ${inWords(history.length, 'election')}`;
  const story = tellElections(table, history);
  const outdated = history
    .slice(0, -1)
    .find(({ term, leader }) => roles[leader] === 'leader' && terms[leader] === term);
  if (outdated) story.push(`${name(outdated.leader)} has not heard of any term after its own.`);
  const goal = hasDetails(table) ? 'with exactly this table' : 'with exactly these logs';
  return {
    answer: 'yes',
    headline: outdated ? `Yes, with ${name(outdated.leader)} as an outdated leader.` : `Yes, ${when}.`,
    reason: [`We built a run that ends ${goal}.`, ...story].join(' '),
    script: createScript('Watch it happen', table, history),
  };
}

/** One sentence for each election. The script's check compares the voters with those of the run. */
function tellElections(table: Table, history: History): string[] {
  const { name } = table;
  const wins = toSteps(history, [], table).map((step) => {
    const text = `${name(step.leader)} wins with ${describeVotes(step, name)}`;
    return { term: step.term, text: step.payments.length > 0 ? text : `${text}, and adds no entry` };
  });
  const others = (planCampaigns(history, table) ?? []).map(({ term, candidate }) => ({
    term,
    text: `${name(candidate)} campaigns without winning`,
  }));
  return [...others, ...wins]
    .sort((a, b) => a.term - b.term)
    .map(({ term, text }) => `In term ${term}, ${text}.`);
}
