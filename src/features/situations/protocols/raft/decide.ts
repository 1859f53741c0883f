/** Answers a question about a table from its cases: yes if one of them has a run, and no if all fail. */

import { joinWithAnd } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { RaftState } from '../../../../protocols/raft/state.ts';
import { type Explanation, type Filled, NOTHING } from '../../model/situation.ts';
import type { Claim } from '../../model/solver.ts';
import { unknown } from './arguments.ts';
import { closeLogs, extendLog, guessVoterTerms, keepKnownParts, listCases, Search } from './cases.ts';
import type { History } from './commit-plan.ts';
import { type Log, logOf, replicasWhere } from './logs.ts';
import { ANY, hasUnknownCells, type Table, upReplicas } from './table.ts';

export interface Problem {
  readonly table: Table;
  /** The cases that we could not rule out. */
  readonly cases: readonly Table[];
  /** The search that listed them. */
  readonly search: Search;
}

/** A "yes", and the table without unknown entries in which its run arrives. */
export interface Witness {
  readonly table: Table;
  readonly claim: Claim<RaftState>;
}

export interface Method {
  /** An argument that holds however the open logs of this table go on. */
  refute(table: Table, search: Search): Explanation | undefined;
  prove(table: Table, search: Search): Witness | undefined;
  /** The reason if neither succeeds. */
  readonly failure: string;
}

export function splitIntoCases(table: Table): Problem {
  const search = new Search();
  return { table, cases: [...listCases(table, search)], search };
}

export function decide({ table, cases, search: listing }: Problem, method: Method): Claim<RaftState> {
  const general = new Search();
  const generalNo = method.refute(keepKnownParts(table), general);
  if (generalNo?.answer === 'no' && general.doubt === undefined) return generalNo;

  const search = new Search();
  const unrefuted: Table[] = [];
  let firstNo: Explanation | undefined;
  let doubt = listing.doubt;
  for (const supposed of cases) {
    const no = method.refute(supposed, search);
    if (no?.answer === 'no') firstNo ??= explainCase(table, supposed, no);
    else unrefuted.push(supposed);
    if (no?.answer === 'unknown') doubt ??= no;
  }
  const proof = new Search();
  for (const supposed of unrefuted) {
    const witness = method.prove(supposed, proof);
    if (witness !== undefined) return explainWitness(table, witness);
  }
  doubt ??= search.doubt;
  return doubt ?? (unrefuted.length === 0 ? firstNo : undefined) ?? unknown(method.failure);
}

/** Tries the case with its shortest logs, and then with one of these rows' logs made longer. */
export function findWitness(
  table: Table,
  rows: readonly ReplicaId[],
  search: Search,
  attempt: (closed: Table) => Claim<RaftState> | undefined,
  isWanted: (log: Log) => boolean = () => true,
): Witness | undefined {
  function* listCandidates(): Generator<Table> {
    yield table;
    for (const row of rows) yield* extendLog(table, row, isWanted, search);
  }
  for (const candidate of listCandidates()) {
    if (!search.mayPlan(candidate)) break;
    for (const closed of guessVoterTerms(closeLogs(candidate))) {
      const claim = attempt(closed);
      if (claim !== undefined) return { table: closed, claim };
    }
  }
  return undefined;
}

/** A term in which every replica that is up can still vote. */
export function nextTerm(table: Table, history: History | null): number {
  const last = history?.at(-1);
  const reached = last === undefined ? 0 : last.term + (last.deposer === undefined ? 0 : 1);
  const current = upReplicas(table).map((id) => table.terms[id] ?? 0);
  // Somebody had to campaign in the term of a replica with a stated role or vote.
  const contested = table.terms.map((term, id) =>
    (table.roles[id] ?? table.votes[id]) === null ? 0 : (term ?? 0),
  );
  return 1 + Math.max(reached, ...current, ...contested, ...table.logs.flat());
}

/** "R2’s log is 1 1 3", for each log about which the case supposes more than the table says. */
function describeChanges(table: Table, { logs, terms }: Table): string {
  const changed = replicasWhere(logs, (log, id) => `${log}` !== `${logOf(table.logs, id)}`);
  const print = (id: ReplicaId): string =>
    logOf(logs, id)
      .map((term) => (term === ANY ? '?' : term))
      .join(' ');
  const leaders = replicasWhere(
    logs,
    (_, id) => table.roles[id] === 'leader' && table.terms[id] !== terms[id],
  );
  return joinWithAnd([
    ...changed.map((id) => `${table.name(id)} stores “${print(id)}”`),
    ...leaders.map((id) => `${table.name(id)} leads term ${terms[id]}`),
  ]);
}

/** The argument about one case stands for those about all others. */
export function explainCase(table: Table, supposed: Table, no: Explanation): Explanation {
  const changes = describeChanges(table, supposed);
  if (changes === '') return no;
  const reason = `Suppose that ${changes}. ${no.reason} Every other way to fill in the table fails, too.`;
  return { ...no, reason };
}

function explainWitness(table: Table, { table: closed, claim }: Witness): Claim<RaftState> {
  if (!hasUnknownCells(table)) return claim;
  const changes = describeChanges(table, { ...closed, terms: table.terms });
  const isBlank = table.open.every((id) => logOf(table.logs, id).length === 0);
  const unchanged = `the unknown logs ${isBlank ? 'are empty' : 'have no further entries'}`;
  const filled: Filled = {
    rows: closed.logs.map((log) => (log.length === 0 ? [NOTHING] : log.map(String))),
    condition: changes || unchanged,
  };
  return { ...claim, reason: `Suppose that ${filled.condition}. ${claim.reason}`, filled };
}
