/**
 * Adds to a history the campaigns that nobody wins. They explain the candidates of the table, the votes for
 * replicas that never led, and how a follower came to a term without a leader.
 */
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import { isElected, logsAtStart } from './history.ts';
import { compareLogs, logOf, type PlannedTerm, replicasWhere, votersFor } from './logs.ts';
import { candidatesIn, mayReach, NOBODY, type Table, voteIn, voteOf } from './table.ts';

/** The candidate's request reaches only the hearers, and their answers are lost. */
export interface Campaign {
  readonly term: number;
  readonly candidate: ReplicaId;
  readonly hearers: readonly ReplicaId[];
}

type Plan = readonly PlannedTerm[];

/** Null if the stated votes do not fit this history. */
export function planCampaigns(plan: Plan, table: Table): readonly Campaign[] | null {
  const campaigns = listCurrentTerms(table).map((term) => planTerm(term, plan, table));
  return campaigns.every((planned) => planned !== null) ? campaigns.flat() : null;
}

/** Further histories. In each, a leader's heartbeat tells its term to replicas that have not voted. */
export function addLeaders(plan: Plan, table: Table): readonly Plan[] {
  const terms = listCurrentTerms(table).filter((term) => plan.every((step) => step.term !== term));
  const term = terms.find((unled) => planTerm(unled, plan, table) === null);
  if (term === undefined) return [];
  const logs = logsAtStart(plan, term, table);
  const steps = logs.map((_, leader) => ({ term, leader, logs }));
  return steps
    .filter((step) => isElected(step, logs, table))
    .map((step) => [...plan, step].sort((a, b) => a.term - b.term));
}

function listCurrentTerms({ terms }: Table): readonly number[] {
  return [...new Set(terms)].flatMap((term) => term || []);
}

function planTerm(term: number, plan: Plan, table: Table): readonly Campaign[] | null {
  const logs = logsAtStart(plan, term, table);
  const leader = plan.find((step) => step.term === term)?.leader;
  const grants = (voter: ReplicaId, candidate: ReplicaId): boolean =>
    votersFor(logOf(logs, candidate), logs, { ...table.voting, absent: [] }).includes(voter);
  const members = replicasWhere(
    logs,
    (_, id) => table.terms[id] === term && (table.roles[id] ?? table.votes[id]) !== null,
  );
  const named = candidatesIn(table, term);
  // These could have begun the term, too. The oldest log is the easiest to refuse.
  const unnamed = replicasWhere(logs, (_, id) => mayCampaign(table, id, term)).toSorted((a, b) =>
    compareLogs(logOf(logs, a), logOf(logs, b)),
  );
  const requests = new Map<ReplicaId, ReplicaId>();
  for (const id of members) {
    const vote = voteOf(table, id);
    const hasVoted = vote !== null && vote !== NOBODY;
    if (!hasVoted && leader !== undefined) continue;
    const candidates = hasVoted ? [vote] : [...named, ...unnamed];
    const heard = candidates.find((other) => vote === null || grants(id, other) === hasVoted);
    if (heard === undefined) return null;
    requests.set(id, heard);
  }
  const losers = [...new Set(requests.values())].filter((id) => id !== leader);
  return losers.map((candidate) => ({
    term,
    candidate,
    hearers: members.filter((id) => requests.get(id) === candidate && !losers.includes(id)),
  }));
}

/** Without a leader, only a restart makes a candidate a follower again, and that clears its commit index. */
function mayCampaign(table: Table, id: ReplicaId, term: number): boolean {
  const mustStayUp = table.roles[id] === 'follower' && Boolean(table.commits[id]);
  return mayReach(table, id, term) && voteIn(table, id, term) === null && !mustStayUp;
}
