/**
 * Every state of a few Raft logs, found by trying all that each term allows. It shares no code with the
 * planner. A log is a string with one character for the term of each entry, and a state is a sorted list.
 */

export const keyOf = (logs) => logs.toSorted().join();
const rank = (log) => (log === '' ? 0 : Number.parseInt(log.at(-1), 36) * 100 + log.length);

/** `size` is that of the whole cluster, if these are only the logs of the replicas that are up. */
export function winners(logs, size = logs.length) {
  return [...logs.keys()].filter((id) => 2 * logs.filter((log) => rank(log) <= rank(logs[id])).length > size);
}

/** Steps 3 and 4 of AppendEntries, after each number of the leader's entries. */
function afterAppends(log, leader) {
  const results = new Set([log]);
  let stored = log;
  for (const [index, term] of [...leader].entries()) {
    if (stored[index] !== term) stored = stored.slice(0, index) + term;
    results.add(stored);
  }
  return [...results];
}

/** The states after a term in which each possible leader appends up to `room(log)` entries. */
function afterTerm(states, term, room, size) {
  const next = new Set(states);
  for (const state of states) {
    const logs = state.split(',');
    for (const id of winners(logs, size)) {
      if (logs[id] === logs[id - 1]) continue;
      for (let added = 0; added <= room(logs[id]); added++) {
        const leader = logs[id] + term.toString(36).repeat(added);
        let results = [[leader]];
        for (const log of logs.toSpliced(id, 1)) {
          results = afterAppends(log, leader).flatMap((after) => results.map((rest) => [...rest, after]));
        }
        for (const result of results) next.add(keyOf(result));
      }
    }
  }
  return next;
}

/** Histories may exceed the bounds by one entry and by `later` terms, which append at most one entry. */
export function reachable({ replicas, entries, terms, later }) {
  let states = new Set([keyOf(Array(replicas).fill(''))]);
  for (let term = 1; term <= terms + later; term++) {
    const most = term <= terms ? entries + 1 : Number(term < terms + later);
    states = afterTerm(states, term, (log) => Math.min(most, entries + 1 - log.length));
  }
  return states;
}

/** The logs with which anybody can be elected within this many further terms. */
export function futureLeaders(logs, firstTerm, terms, size = logs.length) {
  let states = new Set([keyOf(logs)]);
  for (let term = firstTerm; term < firstTerm + terms; term++)
    states = afterTerm(states, term, () => 1, size);
  const all = [...states].map((state) => state.split(','));
  return [...new Set(all.flatMap((state) => winners(state, size).map((id) => state[id])))];
}

/** Every list of logs within the bounds, up to the order of replicas. */
export function* allStates({ replicas, entries, terms, ascending = true }) {
  const logs = [''];
  for (const log of logs) {
    const least = ascending ? Number(log.at(-1) ?? 1) : 1;
    for (let term = least; term <= terms && log.length < entries; term++) logs.push(log + term);
  }
  function* lists(size, from) {
    if (size === 0) return yield [];
    for (let at = from; at < logs.length; at++) {
      for (const rest of lists(size - 1, at)) yield [logs[at], ...rest];
    }
  }
  yield* lists(replicas, 0);
}

/**
 * Whole states. Each replica has a log, the last term in which it took part, and a commit index. A state also
 * has the longest log that anybody has executed. Without `hasDetails`, terms and commit indexes stay 0.
 */
export function reachableWithDetails({ replicas, entries, terms, hasDetails }) {
  const start = { servers: Array(replicas).fill({ log: '', term: 0, commit: 0 }), executed: '' };
  const states = new Map([['', start]]);
  for (let term = 1; term <= terms + 1; term++) {
    for (const state of [...states.values()]) {
      for (const next of afterWholeTerm(state, term, term <= terms ? entries : 0, hasDetails)) {
        const servers = next.servers.map(({ log, term, commit }) => `${log}:${term}:${commit}`);
        states.set(`${keyOf(servers)}/${next.executed}`, next);
      }
    }
  }
  return [...states.values()];
}

function* afterWholeTerm({ servers, executed }, term, entries, hasDetails) {
  const isMajority = (count) => 2 * count > servers.length;
  const seen = hasDetails ? term : 0;
  for (const id of winners(servers.map(({ log }) => log))) {
    const old = servers[id];
    const others = servers.toSpliced(id, 1);
    for (let added = 0; added <= Math.max(0, entries - old.log.length); added++) {
      const log = old.log + term.toString(36).repeat(added);
      // A follower is left out, or it hears of the term and gets some of the leader's log.
      const outcomes = others.map((other) => [
        ...(hasDetails ? [other] : []),
        ...afterAppends(other.log, log).map((after) => ({ ...other, log: after, term: seen })),
      ]);
      for (const followers of combinations(outcomes)) {
        const votes = others.filter(
          (other, at) => followers[at].term === seen && rank(other.log) <= rank(old.log),
        );
        if (!isMajority(1 + votes.length)) continue;
        for (let commit = old.commit; commit <= log.length; commit++) {
          const prefix = log.slice(0, commit);
          const copies = 1 + followers.filter((follower) => follower.log.startsWith(prefix)).length;
          if (commit > old.commit && !(commit > old.log.length && isMajority(copies))) continue;
          const told = hasDetails ? prefix : '';
          const leader = [...new Set([0, told.length])].map((own) => ({ log, term: seen, commit: own }));
          const informed = followers.map((follower) =>
            withCommits(follower, follower.term === seen ? told : ''),
          );
          const longest = prefix.length > executed.length ? prefix : executed;
          for (const next of combinations([leader, ...informed])) yield { servers: next, executed: longest };
        }
      }
    }
  }
}

/** A follower keeps its commit index, restarts, or learns of any committed entry that it stores. */
function withCommits(follower, committed) {
  const commits = new Set([follower.commit]);
  for (let commit = 0; commit <= committed.length; commit++) {
    if (follower.log.startsWith(committed.slice(0, commit))) commits.add(commit);
  }
  return [...commits].map((commit) => ({ ...follower, commit }));
}

function combinations(choices) {
  return choices.reduce(
    (lists, options) => lists.flatMap((list) => options.map((one) => [...list, one])),
    [[]],
  );
}
