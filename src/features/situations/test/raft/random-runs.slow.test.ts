/**
 * Asks about the logs of random runs of the real replicas, and then continues these runs. Messages are lost,
 * late and reordered, so old leaders keep acting. `SITUATIONS=1000` takes that many different states.
 */
import { expect, test } from 'vitest';
import { isUpToDate } from '../../../../protocols/raft/request-vote.ts';
import { termsOf } from '../../../../protocols/raft/test/cluster.ts';
import { ask, confirm, losses, solve } from './ask.ts';
import { hideParts, printRows } from './masks.ts';
import { runToState } from './runs.ts';

const STATES = Number(process.env.SITUATIONS ?? 30);

/** Continues without leaders or messages in flight, and returns the entries that a replica deleted. */
function deletedLater({ cluster, step, logs }, entries, bugs, down = []) {
  cluster.settings = { ...cluster.settings, bugs };
  cluster.sent = [];
  for (const id of cluster.states.keys()) cluster.restart(id);
  const deleted = new Set();
  for (let count = 0; count < 80; count++) {
    const before = logs();
    step(bugs.length > 0 || count > 50 ? 20 : 75, down);
    for (const [id, log] of logs().entries())
      for (const entry of entries)
        if (before[id][entry.column] === entry.term && log[entry.column] !== entry.term) deleted.add(entry);
  }
  return [...deleted];
}

test('every state of a real run can happen, and keeps its safe entries', async () => {
  const seen = new Set();
  const times = [];
  const counts = { yes: 0, conflicting: 0, safe: 0, unsafeDeleted: 0, safeDeletedWithBug: 0, followUps: 0 };
  const isSafe = ({ answer }) => answer === 'no';
  for (let seed = 1; seen.size < STATES && seed < 10 * STATES; seed++) {
    const run = runToState(seed);
    const logs = run.logs();
    const key = logs.toSorted().join(';');
    if (seen.has(key) || logs.some((log) => log.length > 12)) continue;
    seen.add(key);
    const start = performance.now();
    const { reachable, questions, answer } = await ask(logs);
    times.push(performance.now() - start);
    expect(reachable.answer, key).not.toBe('no');
    const entries = losses(logs);
    const deleted = deletedLater(run, entries, []);
    expect(deleted.filter(isSafe), key).toEqual([]);
    counts.conflicting += Number(entries.length > Math.max(...logs.map((log) => log.length)));
    counts.safe += entries.filter(isSafe).length;
    counts.unsafeDeleted += deleted.length;
    counts.safeDeletedWithBug += deletedLater(runToState(seed), entries.filter(isSafe), [
      'any-candidate',
    ]).length;
    if (reachable.answer !== 'yes') continue;
    counts.yes++;
    const { id } = questions.at(seed % 4 === 0 ? -1 : 0);
    expect((await answer(id)).answer, `${key} ${id}`).not.toBe('unknown');
    counts.followUps++;
  }
  times.sort((a, b) => a - b);
  if (process.env.SITUATIONS) console.log(counts, { medianMs: times[STATES >> 1], longestMs: times.at(-1) });
  expect(counts.yes).toBeGreaterThanOrEqual(0.95 * STATES);
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(0);
}, 1_800_000);

function hasExecuted({ cluster }, { column, term }) {
  return cluster.effects
    .flat()
    .some(({ kind, slot, view }) => kind === 'commit' && slot === column + 1 && view === term);
}

/** A table that says only some of what the replicas hold. Null if a log is too long for the table. */
function describeRun({ cluster, below }) {
  const servers = cluster.states.map((state) => ({
    log: termsOf(state),
    term: state.currentTerm,
    commit: state.commitIndex,
  }));
  if (servers.some(({ log }) => log.length > 12)) return null;
  const rows = hideParts(servers, below);
  return { text: printRows(rows), down: [...rows.keys()].filter((id) => rows[id].isDown) };
}

function realWinners(logs, down) {
  const ends = logs.map((log) => ({ slot: log.length, term: log.at(-1) ?? 0 }));
  const up = [...logs.keys()].filter((id) => !down.includes(id));
  return up.filter((id) => 2 * up.filter((voter) => isUpToDate(ends[id], ends[voter])).length > logs.length);
}

/** Checks the solver's answers against what the run has done, and against what it does next. */
function checkAgainstRun(run, { text, down }, { notes, questions }, bugs, witnessed) {
  for (const id of realWinners(run.logs(), down)) expect(notes[id]?.canLead, text).not.toBe(false);
  const entries = questions
    .filter(({ fate }) => fate !== undefined)
    .map((question) => ({
      question,
      column: question.places[0].column,
      term: Number(question.id.split('-')[2]),
    }));
  function expectPossible(kind, found, pick) {
    for (const { question } of found) {
      expect(pick(question).solve().answer, `${text} ${bugs}: ${kind} ${question.id}`).not.toBe('no');
      witnessed[kind]++;
    }
  }
  const executed = entries.filter((entry) => hasExecuted(run, entry));
  expectPossible('executed', executed, ({ fate }) => fate.executed);
  expectPossible('deleted', deletedLater(run, entries, bugs, down), (question) => question);
  const committed = entries.filter((entry) => !executed.includes(entry) && hasExecuted(run, entry));
  expectPossible('committed', committed, ({ fate }) => fate.commit);
}

test('a table that hides parts of a real state gets no answer that the run contradicts', async () => {
  await ask('1');
  const counts = {};
  const times = [];
  const witnessed = { executed: 0, deleted: 0, committed: 0 };
  function count(kind, { answer }) {
    counts[kind] ??= { yes: 0, no: 0, unknown: 0 };
    counts[kind][answer]++;
  }
  for (let seed = 1; times.length < STATES; seed++) {
    const run = runToState(seed);
    const table = describeRun(run);
    if (table === null) continue;
    const start = process.cpuUsage();
    const solution = solve(table.text);
    const reachable = await confirm(table.text, solution.reachable);
    times.push(process.cpuUsage(start).user / 1000);
    count('reachable', reachable);
    expect(reachable.answer, table.text).not.toBe('no');
    checkAgainstRun(run, table, solution, [], witnessed);

    // Playing a run is slow, so each state gets only one further question.
    const question = solution.questions[run.below(solution.questions.length)];
    const asked = question.fate ? { lose: question, ...question.fate } : { elect: question };
    const kind = Object.keys(asked)[run.below(Object.keys(asked).length)];
    count(kind, await confirm(table.text, asked[kind].solve()));
  }
  times.sort((a, b) => a - b);
  const timing = { medianMs: times[STATES >> 1], longestMs: times.at(-1) };
  if (process.env.SITUATIONS) console.log(counts, witnessed, timing);
  const unknown = Object.values(counts).reduce((sum, each) => sum + each.unknown, 0);
  expect(unknown).toBeLessThanOrEqual(0.05 * 2 * STATES);
  expect(Math.min(...Object.values(witnessed))).toBeGreaterThan(0);
}, 1_800_000);

const UNSAFE_BUGS = [
  'any-candidate',
  'old-term-counted',
  'vote-forgotten',
  'commit-unchecked',
  'always-truncate',
  'own-length-acked',
  'small-majority',
  'no-step-down',
  'sent-counted',
  'tail-dropped',
];

test('no argument counts that a dropped rule defeats', () => {
  const witnessed = { executed: 0, deleted: 0, committed: 0 };
  for (let seed = 1; seed <= STATES; seed++) {
    const bugs = [UNSAFE_BUGS[seed % UNSAFE_BUGS.length]];
    const run = runToState(seed, bugs);
    const table = describeRun(run);
    if (table === null) continue;
    const solution = solve(table.text, ...bugs);
    expect(solution.reachable.answer, `${table.text} ${bugs}`).not.toBe('no');
    checkAgainstRun(run, table, solution, bugs, witnessed);
  }
  expect(Math.min(...Object.values(witnessed))).toBeGreaterThan(0);
}, 1_800_000);
