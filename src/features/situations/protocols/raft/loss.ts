/**
 * Decides whether an entry can still be lost. That happens when a replica without it is elected. Such a
 * replica may be unable to win today, and win later: a leader that replaces a follower's entries by older
 * ones makes that log less up to date. An entry is given as the log that ends with it. Likewise, an entry
 * can still be committed if a replica with it can be elected. Replicas that are down play no part.
 */
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import {
  canWin,
  compareLogs,
  type Log,
  type Logs,
  logOf,
  newestWhere,
  type PlannedTerm,
  replicasWhere,
  sharedLength,
  startsWith,
  type Voting,
} from './logs.ts';

type Plan = readonly PlannedTerm[];
/** A term of a plan that has no number yet. */
type Move = Omit<PlannedTerm, 'term'>;

/**
 * Every future leader's log is at least as up to date as this one. The logs that reach this bound agree on
 * all entries below it, so none of them can take another below it. And every majority includes one of them.
 */
function leaderBound(all: Logs, voting: Voting): Log {
  const logs = all.filter((_, id) => !voting.absent.includes(id));
  let bound = oldestReplacement(logs.filter((log) => canWin(log, all, voting)));
  // The bound falls only when one more log reaches it.
  for (const _ of logs) bound = oldestReplacement(logs.filter((log) => compareLogs(log, bound) >= 0));
  return bound;
}

/** The replicas that can be elected now or later with what they store, and the oldest log that can win. */
export function findContenders(logs: Logs, voting: Voting): { rows: readonly ReplicaId[]; bound: Log } {
  const bound = leaderBound(logs, voting);
  const rows = replicasWhere(logs, (log, id) => !voting.absent.includes(id) && compareLogs(log, bound) >= 0);
  return { rows, bound };
}

export function isSafe(entry: Log, logs: Logs, voting: Voting): boolean {
  return findContenders(logs, voting).rows.every((id) => startsWith(logOf(logs, id), entry));
}

/** The oldest log that these can leave each other with. It ends where they first differ. */
function oldestReplacement(logs: Logs): Log {
  const shared = Math.min(...logs.map((log) => sharedLength(log, logOf(logs, 0))));
  return logOf(logs.map((log) => log.slice(0, shared + 1)).sort(compareLogs), 0);
}

/** Terms from `first` on, after which no replica that is up holds the entry. Null if none were found. */
export function planLoss(entry: Log, start: Logs, first: number, voting: Voting): Plan | null {
  const isHeldDown = voting.absent.some((id) => startsWith(logOf(start, id), entry));
  return planTakeover(start, first, voting, {
    isCandidate: (log) => !startsWith(log, entry),
    // Only a conflict deletes entries. A copy that is out of reach is lost once a new entry is committed.
    appends: (log) => startsWith(entry, log) || isHeldDown,
  });
}

/** Terms from `first` on. The last leader commits the entry with one of its own. Null if none were found. */
export function planCommit(entry: Log, start: Logs, first: number, voting: Voting): Plan | null {
  return planTakeover(start, first, voting, {
    isCandidate: (log) => startsWith(log, entry),
    appends: () => true,
  });
}

interface Takeover {
  isCandidate(log: Log): boolean;
  /** Whether the winner with this log appends an entry. */
  appends(log: Log): boolean;
}

/** Elects the candidate with the newest log, which then sends that log to all replicas that are up. */
function planTakeover(start: Logs, first: number, voting: Voting, takeover: Takeover): Plan | null {
  const up = replicasWhere(start, (_, id) => !voting.absent.includes(id));
  const upLogs = up.map((id) => logOf(start, id));
  const moves = planMoves(upLogs, first, { ...voting, absent: [] }, takeover);
  if (moves === null) return null;
  return moves.map(({ leader, logs }, index) => ({
    term: first + index,
    leader: up[leader] ?? leader,
    logs: start.map((log, id) => logs[up.indexOf(id)] ?? log),
  }));
}

function planMoves(start: Logs, first: number, voting: Voting, takeover: Takeover): readonly Move[] | null {
  const rival = newestWhere(start, takeover.isCandidate);
  if (rival === undefined) return null;
  const moves: Move[] = [];
  // Each round lets at least one more replica win.
  for (const _ of start) {
    const logs = moves.at(-1)?.logs ?? start;
    const term = first + moves.length;
    const own = logOf(logs, rival);
    if (!takeover.isCandidate(own)) return null;
    if (canWin(own, logs, voting)) {
      const sent = takeover.appends(own) ? [...own, term] : own;
      return [...moves, { leader: rival, logs: logs.map((log) => (startsWith(log, sent) ? log : sent)) }];
    }
    moves.push(...admitCandidate(logs, rival, term, voting));
  }
  return null;
}

/** Makes logs older until the rival can win, or else the replica that can then make them older still. */
function admitCandidate(logs: Logs, rival: ReplicaId, term: number, voting: Voting): readonly Move[] {
  const old = oldestReplacement(logs.filter((log) => canWin(log, logs, voting)));
  const leader = newestWhere(logs, (log) => startsWith(log, old));
  const other = newestWhere(logs, (log) => !startsWith(log, old) && canWin(log, logs, voting));
  if (leader === undefined || other === undefined) return [];
  const own = logOf(logs, leader);
  const helpers = logs
    .filter((log) => compareLogs(log, old) > 0)
    .sort((a, b) => compareLogs(oldestReplacement([a, own]), oldestReplacement([b, own])));
  const candidate = compareLogs(logOf(logs, rival), old) > 0 ? logOf(logs, rival) : logOf(helpers, 0);
  const overwrite = (before: Logs, sent: Log): Logs =>
    before.map((log, id) =>
      id !== leader && compareLogs(log, candidate) > 0 && !startsWith(log, sent) ? sent : log,
    );
  const direct = overwrite(logs, old);
  if (canWin(candidate, direct, voting)) return [{ leader, logs: direct }];
  // The leader cannot shorten logs that agree with its own, so another leader replaces them first.
  const isNewest = compareLogs(own, logOf(logs, other)) > 0;
  const ahead = isNewest ? logs : logs.with(leader, [...own, term]);
  const replaced = overwrite(ahead, logOf(logs, other).slice(0, old.length));
  return [
    ...(isNewest ? [] : [{ leader, logs: ahead }]),
    { leader: other, logs: replaced },
    { leader, logs: overwrite(replaced, old) },
  ];
}
