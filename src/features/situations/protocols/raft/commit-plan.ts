/**
 * Adds to a history when each replica learns its commit index. A restart resets that index, so a leader that
 * has reached its own must stay up, and one that goes beyond it must restart and learn it again.
 */
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import { findContradiction } from './arguments.ts';
import { addLeaders, type Campaign, planCampaigns } from './campaigns.ts';
import { isElected, logsAtStart, planHistories, winsEveryElection } from './history.ts';
import { type Logs, lastTerm, logOf, type PlannedTerm, replicasWhere, sharedLength } from './logs.ts';
import { findRoleConflict } from './role-arguments.ts';
import { hasRoles, mayReach, type Table, voteIn } from './table.ts';

export interface HistoryTerm extends PlannedTerm {
  /** In this order, the leader commits up to each index, and tells these followers. */
  readonly announcements?: readonly { readonly index: number; readonly followers: readonly ReplicaId[] }[];
  /** The leader does not restart at the end of the term. */
  readonly keepsCommit?: boolean;
  /** This replica then times out, so that the leader steps down. */
  readonly deposer?: ReplicaId;
}

export type History = readonly HistoryTerm[];
type Plan = readonly PlannedTerm[];

/** How many choices of leaders we try for one plan. */
const MAX_CHOICES = 60;

const histories = new WeakMap<Table, History | null>();

/** A history that ends in exactly these logs, and in which the supposed commits happen. */
export function findHistory(table: Table): History | null {
  if (!histories.has(table)) histories.set(table, searchHistory(table));
  return histories.get(table) ?? null;
}

function searchHistory(table: Table): History | null {
  if (findContradiction(table) ?? findRoleConflict(table)) return null;
  const plans = planHistories(table);
  if (table.committed.length === 0 && !hasRoles(table)) return plans[0] ?? null;
  const choices = [...plans, ...plans.flatMap((plan) => addLeaders(plan, table))].flatMap((plan) =>
    varyLeaders(plan, table),
  );
  for (const schedule of [scheduleCommits, scheduleWithExtraTerm]) {
    for (const plan of choices) {
      const history = schedule(plan, table);
      if (history !== null) return history;
    }
  }
  return null;
}

/** A follower that ends a term with the leader's log could have been the leader, if both swap their pasts. */
function varyLeaders(plan: Plan, table: Table): readonly Plan[] {
  const firstCommit = Math.min(...table.committed.map(lastTerm));
  let choices = [plan];
  for (const [at, { term }] of [...plan.entries()].reverse()) {
    if (term < firstCommit) break;
    choices = choices.flatMap((choice) => listLeaderSwaps(choice, at, table)).slice(0, MAX_CHOICES);
  }
  return choices;
}

function listLeaderSwaps(plan: Plan, at: number, table: Table): readonly Plan[] {
  const step = plan[at];
  if (step === undefined) return [];
  const { term, leader, logs } = step;
  const twins = replicasWhere(logs, (log, id) => `${log}` === `${logs[leader]}` && mayReach(table, id, term));
  // A leader is least constrained if it may restart, and otherwise if it has committed much.
  const freedom = (id: ReplicaId): number => table.commits[id] || Number.MAX_SAFE_INTEGER;
  const leadsNext = (id: ReplicaId): number => Number(id === plan[at + 1]?.leader);
  const preferred = twins.toSorted((a, b) => freedom(b) - freedom(a) || leadsNext(a) - leadsNext(b));
  const swaps = preferred.map((twin) => {
    const swap = (id: ReplicaId): ReplicaId => (id === leader ? twin : id === twin ? leader : id);
    const past = plan.slice(0, at + 1).map((earlier) => ({
      term: earlier.term,
      leader: swap(earlier.leader),
      logs: earlier.logs.map((_, id) => logOf(earlier.logs, swap(id))),
    }));
    return [...past, ...plan.slice(at + 1)];
  });
  return swaps.filter((swapped) => winsEveryElection(swapped, table)).slice(0, 3);
}

/** One more leader only passes on a commit index, to a former leader that has restarted. */
function scheduleWithExtraTerm(plan: Plan, table: Table): History | null {
  const { commits } = table;
  const unled = plan.map(({ term }) => term + 1).filter((term, at) => term !== plan[at + 1]?.term);
  for (const term of unled.reverse()) {
    const logs = logsAtStart(plan, term, table);
    for (const leader of logs.keys()) {
      if (!isElected({ term, leader, logs }, logs, table)) continue;
      const longer = [...plan, { term, leader, logs }].sort((a, b) => a.term - b.term);
      for (const commit of new Set(commits)) {
        if (!commit || commit > (commits[leader] || commit)) continue;
        const goalsIn = (now: number) => (now <= term ? commits.with(leader, commit) : commits);
        const history = scheduleCommits(longer, table, goalsIn);
        if (history !== null) return history;
      }
    }
  }
  return null;
}

/**
 * Each replica learns its commit index in the first term in which it can. Null if one of them never does.
 * @param goalsIn the commit indexes that the replicas aim for in a term
 */
function scheduleCommits(
  plan: Plan,
  table: Table,
  goalsIn = (_term: number) => table.commits,
): History | null {
  const campaigns = winsEveryElection(plan, table) ? planCampaigns(plan, table) : null;
  if (campaigns === null) return null;
  const learned = table.logs.map(() => 0);
  const history: HistoryTerm[] = [];
  for (const [at, step] of plan.entries()) {
    const { term, leader, logs } = step;
    const commits = goalsIn(term).map((commit) => commit ?? 0);
    const before = plan[at - 1]?.logs ?? [];
    const inherited = learned[leader] ?? 0;
    const committable = listCommittable(step, table);
    const required = table.committed.filter((entry) => lastTerm(entry) === term).map(({ length }) => length);
    if (!required.every((index) => committable.includes(index))) return null;
    const view = { ...step, before, inherited, committable };
    if (commits.some((commit, id) => learnsTooMuch(view, id, commit))) return null;

    const learners = replicasWhere(logs, (_, id) => learned[id] !== commits[id] && mayReach(table, id, term));
    const needs = new Map(learners.map((id) => [id, findLeaderCommit(view, id, commits[id] ?? 0)]));
    const indexes = [...new Set([...required, ...needs.values()])].filter(Boolean).sort((a, b) => a - b);
    const announcements = indexes.map((index) => ({
      index,
      followers: learners.filter((id) => id !== leader && needs.get(id) === index),
    }));
    for (const id of learners) if (needs.get(id)) learned[id] = commits[id] ?? 0;

    const reached = Math.max(inherited, ...indexes);
    const stillLeads = table.roles[leader] === 'leader' && table.terms[leader] === term;
    const goal = goalsIn(term + 1)[leader];
    if (stillLeads && reached !== (goal ?? reached)) return null;
    const mayStayUp = stillLeads || (reached > 0 && reached === goal);
    const stepDown = mayStayUp ? planStepDown(step, plan[at + 1], campaigns, table) : null;
    learned[leader] = stepDown === null ? 0 : reached;
    history.push({ ...step, announcements, keepsCommit: stepDown !== null, ...stepDown });
  }
  return table.commits.every((commit, id) => !commit || commit === learned[id]) ? history : null;
}

interface TermView extends PlannedTerm {
  readonly before: Logs;
  /** The commit index with which the leader is elected. */
  readonly inherited: number;
  /** The indexes of its own entries that a majority stores. */
  readonly committable: readonly number[];
}

function listCommittable({ term, leader, logs }: PlannedTerm, { voting }: Table): readonly number[] {
  return [...logOf(logs, leader).keys()]
    .filter((at) => logs.filter((log) => log[at] === term).length >= voting.needed)
    .map((at) => at + 1);
}

/** How far the replica's log equals the leader's, at the start and at the end of the term. */
function progressOf({ leader, logs, before }: TermView, id: ReplicaId): { from: number; to: number } {
  const own = logOf(logs, leader);
  return { from: sharedLength(logOf(before, id), own), to: sharedLength(logOf(logs, id), own) };
}

/** The entries that the replica needs would bring it a commit index above its own. */
function learnsTooMuch(view: TermView, id: ReplicaId, commit: number): boolean {
  const { from, to } = progressOf(view, id);
  return commit > 0 && to > from && Math.min(view.inherited, to) > commit;
}

/** The leader's commit index that leaves the replica with exactly this one, or 0 if there is none. */
function findLeaderCommit(view: TermView, id: ReplicaId, commit: number): number {
  const { leader, before, inherited, committable } = view;
  const { from, to } = progressOf(view, id);
  if (to < commit) return 0;
  if (committable.includes(commit)) return commit;
  if (id === leader) return 0;
  const acceptsMessage = to > from || from >= logOf(before, leader).length;
  if (inherited === commit && acceptsMessage) return inherited;
  // A follower commits no further than the last entry that it has got from this leader.
  if (to > commit || from >= commit) return 0;
  return [inherited, ...committable].find((index) => index > commit) ?? 0;
}

/** A leader that does not restart steps down only if it hears of a higher term. Null if it cannot. */
function planStepDown(
  { term, leader, logs }: PlannedTerm,
  next: PlannedTerm | undefined,
  campaigns: readonly Campaign[],
  table: Table,
): Pick<HistoryTerm, 'deposer'> | null {
  const later = campaigns.filter((campaign) => campaign.term > term);
  const untilNext = later.filter((campaign) => next === undefined || campaign.term <= next.term);
  const runsAgain = next?.leader === leader || untilNext.some(({ candidate }) => candidate === leader);
  const hearsNext = next !== undefined && mayReach(table, leader, next.term);
  const hearsCandidate = later.some(({ hearers }) => hearers.includes(leader));
  const mayStay = (table.terms[leader] ?? term) === term && table.roles[leader] !== 'follower';
  if (!runsAgain && (hearsNext || hearsCandidate || mayStay)) return {};
  const isFree = (id: ReplicaId): boolean =>
    mayReach(table, id, term + 1) &&
    voteIn(table, id, term + 1) === null &&
    !later.some((campaign) => campaign.term === term + 1 && campaign.candidate === id);
  const [deposer] = replicasWhere(logs, (_, id) => id !== leader && isFree(id));
  return deposer === undefined || !isFree(leader) || next?.term === term + 1 ? null : { deposer };
}
