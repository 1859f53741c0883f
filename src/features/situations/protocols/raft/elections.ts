/** The questions about the next election: who can win it with the log that it has? */

import { joinWithAnd, plural } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { RaftState } from '../../../../protocols/raft/state.ts';
import type { Explanation, RowNote } from '../../model/situation.ts';
import type { Claim, Question } from '../../model/solver.ts';
import { argue, besideMajority, findDroppedRule } from './arguments.ts';
import { mayCatchUp, Search } from './cases.ts';
import { findHistory, type History } from './commit-plan.ts';
import { decide, findWitness, nextTerm, type Problem } from './decide.ts';
import { explainByCommit, explainNoMajorityUp } from './fate-arguments.ts';
import { canWin, highestTerm, type Log, lastTerm, logOf, newestWhere, votersFor } from './logs.ts';
import { createScript } from './script.ts';
import {
  hasUnknownCells,
  inWords,
  listElections,
  NOBODY,
  otherReplicas,
  possibleHolders,
  type Table,
  upReplicas,
  voteOf,
} from './table.ts';

export function canBeElected({ logs, voting }: Table, row: ReplicaId): boolean {
  return !voting.absent.includes(row) && canWin(logOf(logs, row), logs, voting);
}

/** Null if we could not tell. */
export function noteOnElection(problem: Problem, row: ReplicaId): RowNote | null {
  const { table } = problem;
  const { logs, voting, name } = table;
  if (hasUnknownCells(table)) {
    const { answer } = decideElection(problem, row);
    if (answer === 'unknown') return null;
    return { text: answer === 'yes' ? 'can be elected' : 'cannot be elected', canLead: answer === 'yes' };
  }
  if (!canBeElected(table, row)) return { text: 'cannot be elected', canLead: false };
  const voters = votersFor(logOf(logs, row), logs, voting);
  const isUnanimous = voters.length === logs.length && logs.length > 2;
  const who = isUnanimous ? `all ${inWords(logs.length)}` : voters.map((id) => name(id)).join(', ');
  return { text: 'can be elected', detail: `by ${who}`, canLead: true };
}

/** The first question is about the replica that comes closest to winning without doing so. */
export function electionQuestions(problem: Problem): readonly Question<RaftState>[] {
  const { logs, voting, name } = problem.table;
  const first = newestWhere(logs, (log) => !canWin(log, logs, voting)) ?? 0;
  return [...new Set([first, ...logs.keys()])].map((row) => ({
    id: `elect-${row}`,
    topic: 'leader',
    text: `Can ${name(row)} win an election now?`,
    label: name(row),
    places: [{ row }],
    solve: () => answerElection(problem, row),
  }));
}

function answerElection(problem: Problem, row: ReplicaId): Claim<RaftState> {
  const { table } = problem;
  if (hasUnknownCells(table)) return decideElection(problem, row);
  const absence = explainAbsence(table, row);
  if (absence !== undefined) return absence;
  function attempt(closed: Table): Claim<RaftState> | undefined {
    const history = findHistory(closed);
    return history === null ? undefined : holdElection(closed, history, row, table);
  }
  const search = new Search();
  for (const supposed of problem.cases) {
    const witness = findWitness(supposed, [], search, attempt);
    if (witness !== undefined) return witness.claim;
  }
  return holdElection(table, null, row);
}

function decideElection(problem: Problem, row: ReplicaId): Claim<RaftState> {
  function attempt(closed: Table): Claim<RaftState> | undefined {
    const history = canBeElected(closed, row) ? findHistory(closed) : null;
    return history === null ? undefined : holdElection(closed, history, row, problem.table);
  }
  return decide(problem, {
    refute: (table, search) => explainAbsence(table, row) ?? explainDefeat(table, row, search),
    prove: (table, search) => findWitness(table, [row], search, attempt),
    failure: 'We found neither logs with which it wins nor an argument that there are none.',
  });
}

function explainAbsence(table: Table, row: ReplicaId): Explanation | undefined {
  if (!table.voting.absent.includes(row)) return explainNoMajorityUp(table);
  return argue(table, {
    argument: 'down',
    headline: `No, ${table.name(row)} is down.`,
    reason: 'A replica that is down asks for no votes.',
    groups: [
      { label: 'Down', rows: table.voting.absent },
      { label: 'Up', rows: upReplicas(table) },
    ],
  });
}

/** Further entries only make a voter's log newer, so it is enough to try those of the candidate. */
function explainDefeat(table: Table, row: ReplicaId, search: Search): Explanation | undefined {
  const lacked = table.committed.find((entry) => !possibleHolders(table, entry).includes(row));
  if (lacked !== undefined)
    return explainByCommit(table, lacked, 'No, it lacks a committed entry.', `${table.name(row)} lacks it.`);
  const isNewEnough = (log: Log): boolean => canWin(log, table.logs.with(row, log), table.voting);
  if (mayCatchUp(table, row, { isWanted: () => true, isNewEnough }, search)) return undefined;
  const no = holdElection(table, null, row);
  if (!table.open.includes(row)) return no;
  const reason = `${no.reason} No history gives ${table.name(row)} further entries that would be enough.`;
  return { ...no, headline: 'No, it cannot get a majority.', reason };
}

/** @param stated the table without the terms that we only suppose */
function holdElection(
  table: Table,
  history: History | null,
  leader: ReplicaId,
  stated = table,
): Claim<RaftState> {
  const { logs, voting, name } = table;
  const voters = votersFor(logOf(logs, leader), logs, voting);
  const refusing = otherReplicas(table, [...voters, ...voting.absent]);
  const wins = voters.length >= voting.needed;
  const term = nextTerm(table, history);
  const goal = { future: [{ term, leader, logs }] };
  const votes =
    voters.length === logs.length
      ? 'it gets every vote'
      : `it gets ${table.open.length > 0 ? 'at most ' : ''}${inWords(voters.length, 'vote')} of ` +
        inWords(logs.length);
  const shown = {
    marks: { agrees: voters.map((row) => ({ row })), refuses: refusing.map((row) => ({ row })) },
    ...(history && { script: createScript(`Watch it ${wins ? 'win' : 'try'}`, table, history, goal) }),
  };
  if (wins) {
    const { when = '', why = '' } = explainTerm({ ...table, terms: stated.terms }, leader, voters);
    return {
      answer: 'yes',
      headline: `Yes, ${votes}${when}.`,
      reason: explainWin(table, leader) + why,
      ...shown,
    };
  }
  const reason = plural(
    refusing.length,
    `The log of ${name(...refusing)} is more up to date, so it refuses.`,
    `The logs of ${name(...refusing)} are more up to date, so they refuse.`,
  );
  const groups = besideMajority(table, `Refuse ${name(leader)}`, refusing);
  return {
    answer: 'no',
    argument: 'election-restriction',
    headline: `No, ${votes}.`,
    reason,
    groups,
    ...shown,
  };
}

/** A lower limit for the term of the election, and the term from which all these voters can agree. */
function explainTerm(
  table: Table,
  leader: ReplicaId,
  voters: readonly ReplicaId[],
): { readonly when?: string; readonly why?: string } {
  const { logs, terms, voting, name } = table;
  const own = terms[leader] ?? null;
  if (own === null || findDroppedRule(table, 'election-safety') !== undefined) return {};
  // A voter may not have voted yet in its current term.
  const hasVoted = (id: ReplicaId): boolean => (voteOf(table, id) ?? NOBODY) !== NOBODY;
  const firstTermOf = (id: ReplicaId): number => (terms[id] ?? 0) + (hasVoted(id) ? 1 : 0);
  const others = voters.filter((id) => id !== leader);
  const firstTerms = others.map(firstTermOf).sort((a, b) => a - b);
  const afterLeaders = listElections(table).map(({ term }) => term + 1);
  const earliest = Math.max(
    own + 1,
    highestTerm(logs) + 1,
    ...afterLeaders,
    ...firstTerms.slice(0, voting.needed - 1),
  );
  const limit =
    earliest === own + 1
      ? ` Its current term is ${own}, so it needs at least term ${earliest}.`
      : ` But ${name(leader)} is still in term ${own}, and the others have moved on. ` +
        `It cannot win a term below ${earliest}.`;
  const ahead = others.filter((id) => firstTermOf(id) > earliest);
  if (ahead.length === 0) return { why: limit };
  const refusals = ahead.map(
    (id) => `${name(id)} ${hasVoted(id) ? 'has voted' : 'is already'} in term ${terms[id]}`,
  );
  const votes = inWords(voters.length - ahead.length, 'vote');
  return {
    when: ` once it reaches term ${Math.max(...firstTerms)}`,
    why: `${limit} In that term it can get only ${votes}, because ${joinWithAnd(refusals)}.`,
  };
}

export function explainWin({ logs, voting, name }: Table, leader: ReplicaId): string {
  const own = logOf(logs, leader);
  const others = votersFor(own, logs, voting).filter((id) => id !== leader);
  if (others.length === 0) return `${name(leader)} needs only its own vote.`;
  if (!voting.comparesLogs) return `Voters do not compare logs, so they can elect ${name(leader)}.`;
  const isLater = others.every(
    (id) => logOf(logs, id).length > 0 && lastTerm(logOf(logs, id)) < lastTerm(own),
  );
  return (
    `${name(leader)}’s log ${isLater ? 'ends in a later term than' : 'is at least as up to date as'} ` +
    `${plural(others.length, 'that', 'those')} of ${name(...others)}, so it can get ` +
    `${plural(others.length, 'that vote', 'their votes')}.`
  );
}
