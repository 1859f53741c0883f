/** Compares the answers for all small states with an enumeration. `SITUATIONS=1000` uses the full bounds. */
import { expect, test } from 'vitest';
import { ask, confirm, losses, solve } from './ask.ts';
import { allStates, futureLeaders, keyOf, reachable, reachableWithDetails, winners } from './enumeration.ts';
import { createRandom, hideParts, printRows } from './masks.ts';

const isFull = Number(process.env.SITUATIONS) >= 1000;
const small = [
  { replicas: 1, entries: 3, terms: 3, ascending: false },
  { replicas: 2, entries: 3, terms: 3, ascending: false },
  { replicas: 3, entries: 2, terms: 4, ascending: false },
  { replicas: 4, entries: 2, terms: 2 },
];
const full = [
  { replicas: 3, entries: 4, terms: 4 },
  { replicas: 5, entries: 2, terms: 3 },
];

test.each(isFull ? [...small, ...full] : small)(
  'every answer is right for $replicas replicas, $entries entries and $terms terms',
  async (bounds) => {
    const possible = reachable({ ...bounds, later: 2 });
    const counts = { yes: 0, no: 0, entries: 0 };
    for (const logs of allStates(bounds)) {
      const expected = possible.has(keyOf(logs)) ? 'yes' : 'no';
      const report = isFull ? await ask(logs) : solve(logs);
      expect(report.reachable.answer, keyOf(logs)).toBe(expected);
      counts[expected]++;
      if (expected === 'no') continue;
      expect(report.facts.electable, keyOf(logs)).toEqual(winners(logs));
      const leaders = futureLeaders(logs, bounds.terms + 1, isFull && bounds.replicas <= 3 ? 3 : 2);
      for (const { id, column, term, answer } of losses(logs)) {
        expect(answer, `${logs} ${id}`).toBe(leaders.some((log) => log[column] !== term) ? 'yes' : 'no');
        counts.entries++;
      }
    }
    if (isFull) console.log(bounds, counts);
    expect(Math.min(...Object.values(counts))).toBeGreaterThan(0);
  },
  1_800_000,
);

const TABLES = Number(process.env.SITUATIONS ?? 150) * 2;

/** A state that can happen, often with one log or number taken from another state. */
function drawRows(states, below, { hasDetails }) {
  const draw = () => states[below(states.length)].servers;
  const servers = draw().map((server) => ({ ...server, term: server.term + Number(below(6) === 0) }));
  const changed = ['log', 'term', 'commit'][below(5)];
  const row = below(servers.length);
  if (changed !== undefined) servers[row][changed] = draw()[row][changed];
  const rows = hideParts(servers, below);
  return hasDetails ? rows : rows.map((each) => ({ ...each, term: undefined, commit: undefined }));
}

/** A replica can reach any higher term alone, by timeouts. */
function fits({ cells, isOpen, term, commit }, server) {
  return (
    (term === undefined || server.term <= term) &&
    (commit === undefined || server.commit === commit) &&
    (isOpen ? server.log.length >= cells.length : server.log.length === cells.length) &&
    cells.every((cell, at) => cell === '?' || cell === server.log[at])
  );
}

/** Every order of these replicas that fits the rows. */
function assignments(rows, servers) {
  if (rows.length === 0) return [[]];
  return servers.flatMap((server, at) =>
    fits(rows[0], server)
      ? assignments(rows.slice(1), servers.toSpliced(at, 1)).map((rest) => [server.log, ...rest])
      : [],
  );
}

/** The different logs and executed entries of the states that fit the rows. */
function findMatches(rows, states) {
  const matches = new Map();
  for (const { servers, executed } of states)
    for (const logs of assignments(rows, servers)) matches.set(`${logs}/${executed}`, { logs, executed });
  return [...matches.values()];
}

/** Each claim of the solver, and whether some state of the enumeration makes it true. */
function* listClaims(rows, matches, solution, leadersAfter) {
  yield ['reachable', solution.reachable, matches.length > 0];
  const up = [...rows.keys()].filter((id) => !rows[id].isDown);
  const upLogs = ({ logs }) => up.map((id) => logs[id]);
  for (const { id, solve, fate } of solution.questions) {
    const [kind, first, second] = id.split('-');
    if (kind === 'elect') {
      const wins = (match) => winners(upLogs(match), rows.length).includes(up.indexOf(Number(first)));
      yield ['elect', solve(), matches.some(wins), id];
      continue;
    }
    const holds = (log) => log[first - 1] === second;
    const leaders = matches.flatMap((match) => leadersAfter(upLogs(match)));
    const isCommitted = rows.some(({ commit, cells }) => commit >= Number(first) && holds(cells));
    yield ['lose', solve(), !leaders.every(holds), id];
    yield ['commit', fate.commit.solve(), isCommitted || leaders.some(holds), id];
    yield ['executed', fate.executed.solve(), matches.some(({ executed }) => holds(executed)), id];
  }
}

const detailed = [
  { replicas: 3, entries: 2, terms: 3, hasDetails: true },
  { replicas: 4, entries: 2, terms: 2, hasDetails: false },
];
const fullDetailed = [
  { replicas: 2, entries: 3, terms: 3, hasDetails: true },
  { replicas: 3, entries: 3, terms: 4, hasDetails: false },
  { replicas: 5, entries: 2, terms: 3, hasDetails: false },
];

test.each(isFull ? [...detailed, ...fullDetailed] : detailed)(
  'no state of $replicas replicas contradicts an answer about a table that hides some of it',
  async (bounds) => {
    await ask('1');
    const states = reachableWithDetails(bounds);
    const below = createRandom(bounds.replicas);
    const futures = new Map();
    function leadersAfter(logs) {
      const key = keyOf(logs);
      if (!futures.has(key))
        futures.set(key, logs.length === 0 ? [] : futureLeaders(logs, bounds.terms + 2, 2, bounds.replicas));
      return futures.get(key);
    }
    const counts = {};
    for (let drawn = 0; drawn < TABLES; drawn++) {
      const rows = drawRows(states, below, bounds);
      const text = printRows(rows);
      const solution = solve(text);
      const claims = listClaims(rows, findMatches(rows, states), solution, leadersAfter);
      for (const [kind, claim, isPossible, id = ''] of claims) {
        const where = `${text}: ${kind} ${id}`;
        if (isPossible) expect(claim.answer, where).not.toBe('no');
        if (claim.answer === 'no' && kind !== 'reachable') expect(claim.groups, where).toHaveLength(2);
        // A run may go beyond the bounds of the enumeration. The real replicas then have the last word.
        if (claim.answer === 'yes' && !isPossible && solution.reachable.answer === 'yes')
          expect((await confirm(text, claim)).answer, where).toBe('yes');
        counts[kind] ??= { yes: 0, no: 0, unknown: 0 };
        counts[kind][claim.answer]++;
      }
    }
    if (process.env.SITUATIONS) console.log(bounds, states.length, counts);
    for (const { yes, no, unknown } of Object.values(counts)) {
      // Two replicas never lose an entry.
      expect(bounds.replicas > 2 ? Math.min(yes, no) : no).toBeGreaterThan(0);
      expect(unknown).toBeLessThan(0.05 * (yes + no));
    }
  },
  1_800_000,
);
