/**
 * Plans the terms that lead to given logs, from the last term back to the first. Going back over a term
 * empties every log that its leader could have sent, because an empty log votes for anybody. What remains
 * had to be stored when that leader was elected. The only choice is who leads the terms that left no entry.
 * A replica takes no part in the terms above its current term.
 */
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import {
  branchesBefore,
  branchHolders,
  canWin,
  compareLogs,
  conflicts,
  findLastEntry,
  highestTerm,
  type Log,
  type Logs,
  lastTerm,
  logOf,
  newestWhere,
  type PlannedTerm,
  replicasWhere,
  sharedLength,
  startsWith,
  votersFor,
} from './logs.ts';
import {
  leaderOf,
  listElections,
  mayHaveLeader,
  mayReach,
  type Table,
  votingFor,
  votingIn,
} from './table.ts';

/** An election that cannot be won. Its `logs` are what had to be stored at that time. */
export type LostElection = PlannedTerm;

type Outcome = { readonly plan: readonly PlannedTerm[] } | { readonly lost: LostElection };

/** The log with which the holder of a branch campaigns in a term. */
type CampaignLog = (branch: Log, term: number, logs: Logs) => Log;

/**
 * Histories with as few elections as possible, in which only a named leader's entries are overwritten.
 * Followers get their entries early in the first, and late in the second. The list may be empty.
 */
export function planHistories(table: Table): readonly (readonly PlannedTerm[])[] {
  const outcome = goBack(table, (branch) => branch);
  return 'plan' in outcome ? [sendEarly(outcome.plan, table), outcome.plan] : [];
}

/**
 * Proves that no history exists, or returns null. Entries that were later overwritten everywhere can help
 * only by making a candidate's log newer. So each candidate gets the newest such entry that it could have.
 * The proof therefore also holds if the logs have further entries.
 */
export function findLostElection(table: Table): LostElection | null {
  const { logs } = table;
  const used = new Set(logs.flat());
  // Of several unused terms in a row, the first is the easiest to win.
  const unused = [0, ...used]
    .map((term) => term + 1)
    .filter((term) => !used.has(term) && mayHaveLeader(table, term))
    .sort((a, b) => a - b)
    .map((term) => ({ term, branches: branchesBefore(term, logs) }));
  // We do not know who held each branch, so it may have been a replica that was absent anyway.
  const voting = { ...table.voting, absent: [] };
  const outcome = goBack(keepFixedFacts(table), (own, term, stored) => {
    // An absent replica may hold a longer copy of this branch.
    const branch = logOf(stored, newestWhere(stored, (log) => startsWith(log, own)) ?? 0);
    let log = branch;
    for (const earlier of unused) {
      const isBetween = earlier.term > lastTerm(branch) && earlier.term < term;
      if (isBetween && canWin(log, earlier.branches, voting)) log = [...branch, earlier.term];
    }
    return log;
  });
  return 'lost' in outcome ? outcome.lost : null;
}

/**
 * The proof lets replicas swap their pasts. So it may rely on a named leader only if that replica's log is
 * known and has not changed since, and it may rely on no vote.
 */
function keepFixedFacts(table: Table): Table {
  const { open, terms, roles, votes } = table;
  return {
    ...table,
    committed: [],
    led: listElections(table).filter(({ term, leader }) => terms[leader] === term && !open.includes(leader)),
    roles: roles.map((role) => (role === 'candidate' ? role : null)),
    votes: votes.map(() => null),
  };
}

function goBack(table: Table, campaignLog: CampaignLog): Outcome {
  const known = new Map<string, Outcome>();
  const ledTerms = listElections(table).map(({ term }) => term);

  function reach(logs: Logs, latest: number): Outcome {
    const highest = Math.max(highestTerm(logs), ...ledTerms.filter((led) => led <= latest));
    if (highest === 0) return { plan: [] };
    // After that, one term may make a log newer, and each further one must complete a follower.
    const term = Math.min(latest, highest + logs.length);
    const key = `${term}:${logs.join(';')}`;
    const outcome = known.get(key) ?? choices(logs, term).reduce(better);
    known.set(key, outcome);
    return outcome;
  }

  function choices(logs: Logs, term: number): readonly Outcome[] {
    const voting = votingIn(table, term);
    const author = newestWhere(logs, (log) => lastTerm(log) === term);
    const leader =
      leaderOf(table, term) ??
      (author === undefined ? undefined : pickTwin({ term, leader: author, logs }, table));
    if (leader !== undefined) {
      const step = { term, leader, logs };
      const before = logsBefore(step, table);
      const isPossible = highestTerm(before) < term && isElected(step, before, table);
      return [isPossible ? through(step) : { lost: { ...step, logs: before } }];
    }
    const present = logs.map((log, id) => (voting.absent.includes(id) ? [] : log));
    const leaders = branchHolders(present)
      .map((id) => pickTwin({ term, leader: id, logs }, table))
      .filter(
        (id) =>
          hasFollower(present, id) &&
          canWin(campaignLog(logOf(logs, id), term, logs), logs, votingFor(table, { term, leader: id })),
      );
    return [reach(logs, term - 1), ...leaders.map((id) => through({ term, leader: id, logs }))];
  }

  function through(last: PlannedTerm): Outcome {
    const earlier = reach(logsBefore(last, table), last.term - 1);
    return 'plan' in earlier ? { plan: [...earlier.plan, last] } : earlier;
  }

  return reach(table.logs, Number.POSITIVE_INFINITY);
}

/** Of the replicas with this leader's log, the one that the stated votes support best. */
function pickTwin({ term, leader, logs }: PlannedTerm, table: Table): ReplicaId {
  const twins = replicasWhere(logs, (log, id) => `${log}` === `${logs[leader]}` && mayReach(table, id, term));
  const countOpposed = (id: ReplicaId): number => {
    const { opposed = [] } = votingFor(table, { term, leader: id });
    return opposed.includes(id) ? logs.length : opposed.length;
  };
  return [leader, ...twins].sort((a, b) => countOpposed(a) - countOpposed(b))[0] ?? leader;
}

export function isElected(step: PlannedTerm, before: Logs, table: Table): boolean {
  const { term, leader } = step;
  const voters = votersFor(logOf(before, leader), before, votingFor(table, step));
  return (
    (leaderOf(table, term) ?? leader) === leader &&
    voters.includes(leader) &&
    voters.length >= table.voting.needed
  );
}

function hasFollower(logs: Logs, leader: ReplicaId): boolean {
  return logs.some((log, id) => id !== leader && log.length > 0 && startsWith(logOf(logs, leader), log));
}

function logsBefore({ term, leader, logs }: PlannedTerm, table: Table): Logs {
  const sent = logOf(logs, leader);
  const inherited = sent.filter((entry) => entry < term);
  const committed = table.committed.filter((entry) => lastTerm(entry) < term);
  const before = logs.map((log, id) => {
    if (!startsWith(sent, log) || !mayReach(table, id, term)) return log;
    // The copies of a committed entry were made in its own term.
    const kept = log.slice(0, Math.max(0, ...committed.map((entry) => sharedLength(log, entry))));
    const own = findLogAsLeader(id, { term, leader, logs }, table);
    return startsWith(own, kept) && (startsWith(log, own) || conflicts(log, own)) ? own : kept;
  });
  return before.with(leader, inherited);
}

/** What the replica held when it last led before this step. Empty if the table names no such term. */
function findLogAsLeader(id: ReplicaId, step: PlannedTerm, { led }: Table): Log {
  const terms = led.flatMap(({ term, leader }) => (leader === id && term < step.term ? term : []));
  if (terms.length === 0) return [];
  const last = Math.max(...terms);
  return findLastEntry(step.logs, last) ?? logOf(step.logs, id).filter((term) => term < last);
}

/** The shorter plan. Of two failures, it is the one that got further back, or came closer to winning. */
function better(one: Outcome, other: Outcome): Outcome {
  if ('plan' in one) return 'plan' in other && other.plan.length < one.plan.length ? other : one;
  if ('plan' in other) return other;
  const lead = one.lost.term - other.lost.term || refusers(one.lost).length - refusers(other.lost).length;
  return lead > 0 ? other : one;
}

export function refusers({ leader, logs }: LostElection): readonly ReplicaId[] {
  return replicasWhere(logs, (log) => compareLogs(log, logOf(logs, leader)) > 0);
}

/** Followers get their entries as early as the later elections allow, as they would in an ordinary run. */
function sendEarly(late: readonly PlannedTerm[], table: Table): readonly PlannedTerm[] {
  let plan = late;
  for (const { term, leader, logs } of late) {
    for (const [id, log] of table.logs.entries()) {
      const isOverwritten = late.some((step) => step.term >= term && conflicts(logOf(step.logs, id), log));
      if (isOverwritten || !mayReach(table, id, term)) continue;
      const sent = log.slice(0, sharedLength(log, logOf(logs, leader)));
      const earlier = plan.map((step) =>
        step.term >= term && logOf(step.logs, id).length < sent.length
          ? { ...step, logs: step.logs.with(id, sent) }
          : step,
      );
      if (winsEveryElection(earlier, table)) plan = earlier;
    }
  }
  return plan;
}

export function winsEveryElection(plan: readonly PlannedTerm[], table: Table): boolean {
  return plan.every((step) => isElected(step, logsAtStart(plan, step.term, table), table));
}

export function logsAtStart(plan: readonly PlannedTerm[], term: number, { logs }: Table): Logs {
  return plan.findLast((step) => step.term < term)?.logs ?? logs.map(() => []);
}
