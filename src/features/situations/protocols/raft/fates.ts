/** The questions about one entry: can it be lost, can it be committed, and may it have been executed? */

import { majority } from '../../../../protocols/kit/index.ts';
import type { RaftState } from '../../../../protocols/raft/state.ts';
import type { Explanation, Place } from '../../model/situation.ts';
import type { Claim, Question } from '../../model/solver.ts';
import { argue, unknown } from './arguments.ts';
import { closeLogs, type Search, supposeCommitted } from './cases.ts';
import { findHistory } from './commit-plan.ts';
import { objectToCommit } from './commit-rule.ts';
import { decide, findWitness, type Method, nextTerm, type Problem, type Witness } from './decide.ts';
import { explainWin } from './elections.ts';
import { explainDoom, explainSafety } from './fate-arguments.ts';
import {
  compareLogs,
  conflicts,
  entriesOf,
  type Log,
  type Logs,
  lastTerm,
  logOf,
  type PlannedTerm,
  replicasWhere,
  startsWith,
} from './logs.ts';
import { isSafe, planCommit, planLoss } from './loss.ts';
import { createScript } from './script.ts';
import { ANY, appendAsLeaders, entryName, type Table, upReplicas } from './table.ts';

/** The first question is about the unsafe entry with the most copies, or else about the last entry. */
export function lossQuestions(problem: Problem): readonly Question<RaftState>[] {
  const { table } = problem;
  const { logs, voting } = table;
  const entries = entriesOf(logs).filter((entry) => lastTerm(entry) !== ANY);
  const [first = entries.at(-1)] = entries
    .filter((entry) => !isSafe(entry, logs, voting))
    .sort((a, b) => copiesOf(b, logs).length - copiesOf(a, logs).length);
  if (first === undefined) return [];
  return [...new Set([first, ...entries])].map((entry) => {
    const name = entryName(table, entry);
    const column = entry.length - 1;
    const rivals = replicasWhere(logs, (log) => ![entry[column], ANY].includes(log[column] ?? ANY));
    const marks = { subject: copiesOf(entry, logs), rival: rivals.map((row) => ({ row, column })) };
    return {
      id: `lose-${entry.length}-${lastTerm(entry)}`,
      topic: 'loss',
      text: `Can ${name} still be lost?`,
      label: name,
      places: copiesOf(entry, logs),
      solve: () => ({ ...answerLoss(problem, entry), marks }),
      fate: {
        commit: {
          text: `Can ${name} still be committed?`,
          solve: () => ({ ...answerCommit(problem, entry), marks }),
        },
        executed: {
          text: `May ${name} already have been executed?`,
          solve: () => ({ ...answerExecuted(problem, entry), marks }),
        },
      },
    };
  });
}

function copiesOf(entry: Log, logs: Logs): readonly Place[] {
  const column = entry.length - 1;
  return replicasWhere(logs, (log) => log[column] === entry[column]).map((row) => ({ row, column }));
}

/** The user's entry may follow unknown ones. This passes it on with the terms that the case gives them. */
function withEntry<T>(
  written: Log,
  use: (table: Table, entry: Log, search: Search) => T | undefined,
): (table: Table, search: Search) => T | undefined {
  return (table, search) => {
    const log = table.logs.findLast((other) => other[written.length - 1] === lastTerm(written));
    return log && use(table, log.slice(0, written.length), search);
  };
}

/** Tries the promising ways to go on with an open log first. Others can help, if they make logs older. */
function findFuture(
  written: Log,
  show: (table: Table, entry: Log, logs: Logs) => Claim<RaftState> | undefined,
  isPromising: (log: Log, entry: Log) => boolean,
): Method['prove'] {
  return withEntry(written, (table, entry, search) => {
    function attempt(closed: Table): Claim<RaftState> | undefined {
      const direct = show(closed, entry, closed.logs);
      const logs = appendAsLeaders(closed);
      const leaders = replicasWhere(logs, (log, id) => log.length > logOf(closed.logs, id).length);
      if (direct !== undefined || leaders.length === 0) return direct;
      const claim = show(closed, entry, logs);
      const appends = leaders.map(
        (id) => `As leader of term ${closed.terms[id]}, ${table.name(id)} can still append an entry.`,
      );
      return claim && { ...claim, reason: [...appends, claim.reason].join(' ') };
    }
    const rows = upReplicas(table);
    const promising = findWitness(table, rows, search, attempt, (log) => isPromising(log, entry));
    return promising ?? findWitness(table, rows, search, attempt);
  });
}

function answerLoss(problem: Problem, written: Log): Claim<RaftState> {
  return decide(problem, {
    refute: withEntry(written, explainSafety),
    prove: findFuture(written, showLoss, (log, entry) => !startsWith(log, entry)),
    failure: 'We found neither a run that loses it nor an argument that it is safe.',
  });
}

function showLoss(table: Table, entry: Log, logs: Logs): Claim<RaftState> | undefined {
  const { voting, name } = table;
  const history = isSafe(entry, logs, voting) ? null : findHistory(table);
  const future = history && planLoss(entry, logs, nextTerm(table, history), voting);
  const last = future?.at(-1);
  if (!history || !future || !last) return undefined;
  const script = createScript('Watch it get lost', table, history, { start: logs, future });
  const isWithinReach = upReplicas(table).some((id) => startsWith(logOf(logs, id), entry));
  const result = isWithinReach ? 'overwrites the entry' : 'commits another entry in its place';
  if (future.length === 1) {
    const isOnMajority = copiesOf(entry, logs).length >= majority(logs.length);
    const headline = isOnMajority ? 'Yes, although a majority stores it.' : 'Yes, no majority stores it.';
    const reason = `${explainWin({ ...table, logs }, last.leader)} As leader, it then ${result}.`;
    return { answer: 'yes', headline, reason, script };
  }
  const detour = explainDetour({ ...table, logs }, future);
  const reason = `${detour} After that, ${name(last.leader)} gets enough votes and ${result}.`;
  return { answer: 'yes', headline: 'Yes, although everyone who can win now stores it.', reason, script };
}

/** How the terms before the last make room for its leader. */
function explainDetour({ logs, name }: Table, future: readonly PlannedTerm[]): string {
  const before = future.at(-2)?.logs ?? logs;
  const older = replicasWhere(before, (log, id) => compareLogs(log, logOf(logs, id)) < 0);
  const leaders = new Set(future.slice(0, -1).map(({ leader }) => leader));
  return `${name(...leaders)} can lead first and replace entries of ${name(...older)} with older ones.`;
}

function answerCommit(problem: Problem, written: Log): Claim<RaftState> {
  const committed = showCommitIndex(problem, written, 'Yes, it is already committed.');
  if (committed !== undefined) return committed;
  return decide(problem, {
    refute: withEntry(written, explainDoom),
    prove: findFuture(written, showCommit, (log, entry) => !conflicts(log, entry)),
    failure: 'We found neither a run that commits it nor an argument that none can.',
  });
}

function showCommit(table: Table, entry: Log, logs: Logs): Claim<RaftState> | undefined {
  const { voting, name } = table;
  const history = planCommit(entry, logs, nextTerm(table, null), voting) && findHistory(table);
  const future = history && planCommit(entry, logs, nextTerm(table, history), voting);
  const last = future?.at(-1);
  if (!history || !future || !last) return undefined;
  const election =
    future.length === 1
      ? explainWin({ ...table, logs }, last.leader)
      : `${explainDetour({ ...table, logs }, future)} After that, ${name(last.leader)} gets enough votes.`;
  return {
    answer: 'yes',
    headline: `Yes, if ${name(last.leader)} is elected, for example.`,
    reason:
      `${election} As leader, it appends an entry of its own term. Once a majority stores that, all ` +
      'entries before it are committed, too.',
    script: createScript('Watch it get committed', table, history, { start: logs, future, executes: entry }),
  };
}

/** A "yes" if some replica's commit index covers the entry, however the logs are filled in. */
function showCommitIndex(problem: Problem, written: Log, headline: string): Claim<RaftState> | undefined {
  const { table, cases, search } = problem;
  const covers = ({ logs }: Table, row: number): boolean =>
    (table.commits[row] ?? 0) >= written.length && logOf(logs, row)[written.length - 1] === lastTerm(written);
  const isCertain = (row: number): boolean =>
    covers(table, row) || (!search.doubt && cases.length > 0 && cases.every((each) => covers(each, row)));
  const row = [...table.logs.keys()].find(isCertain);
  if (row === undefined) return undefined;
  const reason =
    `${table.name(row)} has commit index ${(table.commits[row] ?? 0) + table.offset}, and a replica ` +
    'executes every entry up to its commit index.';
  function attempt(closed: Table): Claim<RaftState> | undefined {
    const history = findHistory(closed);
    if (history === null) return undefined;
    const script = createScript('Watch it get committed', closed, history, { executes: written });
    return { answer: 'yes', headline, reason, script };
  }
  const claim = decide(problem, {
    refute: () => undefined,
    prove: (supposed, proof) => findWitness(supposed, supposed.open, proof, attempt),
    failure: `${reason} But we found no run that ends in this state.`,
  });
  // The reason holds for all unknown entries, so it supposes nothing about them.
  return claim.answer === 'yes' ? { ...claim, reason } : claim;
}

function answerExecuted(problem: Problem, written: Log): Claim<RaftState> {
  const committed = showCommitIndex(problem, written, 'Yes, it is known to be committed.');
  if (committed !== undefined) return committed;
  return decide(problem, {
    refute: withEntry(written, explainNotExecuted),
    prove: withEntry(written, findExecution),
    failure: 'We found neither a history that commits it nor an argument that there is none.',
  });
}

function explainNotExecuted(table: Table, entry: Log, search: Search): Explanation | undefined {
  const [possible] = supposeCommitted(table, entry, Number.POSITIVE_INFINITY, search);
  if (possible !== undefined) return undefined;
  const objection = objectToCommit(table, entry);
  if (objection === undefined) return unknown('We found no history that commits it.');
  const { clash: _clash, ...why } = objection;
  return argue(table, { ...why, argument: 'commit-rule', headline: 'No, it has not been committed.' });
}

function findExecution(table: Table, entry: Log, search: Search): Witness | undefined {
  for (const supposed of supposeCommitted(table, entry, Number.POSITIVE_INFINITY, search)) {
    const witness = findWitness(supposed, supposed.open, search, (closed) => showExecution(closed, entry));
    if (witness !== undefined) return witness;
  }
  return table.bugs.includes('old-term-counted') ? findEarlyExecution(closeLogs(table), entry) : undefined;
}

function showExecution(table: Table, entry: Log): Claim<RaftState> | undefined {
  const history = findHistory(table);
  const carrier = table.committed.find((log) => startsWith(log, entry));
  if (history === null || carrier === undefined) return undefined;
  const stored =
    carrier.length === entry.length ? 'the entry' : `${entryName(table, carrier)}, which follows it`;
  return {
    answer: 'yes',
    headline: `Yes, it may have been committed in term ${lastTerm(carrier)}.`,
    reason:
      `The leader of that term may have heard that a majority stores ${stored}. It would then have ` +
      'executed the entry.',
    script: createScript('Watch it get executed', table, history, { executes: entry }),
  };
}

/** Without the rule about old terms, any leader commits the entry once it sees it on a majority. */
function findEarlyExecution(table: Table, entry: Log): Witness | undefined {
  const history = findHistory(table);
  const step = history?.find(({ leader, logs }) => {
    const holders = replicasWhere(logs, (log) => startsWith(log, entry));
    return holders.includes(leader) && holders.length >= table.voting.needed;
  });
  if (!history || !step) return undefined;
  const claim: Claim<RaftState> = {
    answer: 'yes',
    headline: `Yes, it may have been committed in term ${step.term}.`,
    reason: 'A majority stores it, and leaders also commit entries of old terms by counting their copies.',
    script: createScript('Watch it get executed', table, history, { executes: entry }),
  };
  return { table, claim };
}
