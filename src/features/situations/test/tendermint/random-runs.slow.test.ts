/**
 * States from random runs of the real replicas never get a "no", and neither does anything that happened
 * later in those runs. `SITUATIONS=5000` takes that many states, and prints the counts.
 */
import { expect, it } from 'vitest';
import { isSoak } from '../../../../../test/support/suite.ts';
import { loadPack } from '../../../../assembly/on-demand/load.ts';
import { solver } from '../../protocols/tendermint/solver.ts';
import { askSituation } from '../../service/ask.ts';
import { playRun } from './runs.ts';

const SIZE = Number(process.env.SITUATIONS ?? (isSoak ? 1000 : 300));
/** The real replicas confirm the answer for one of this many tables. */
const PLAY_EVERY = 25;
const LOCKED = 1;
const LOCKED_ROUND = 2;
const VALID_ROUND = 4;
const DECISION = 5;

const isGiven = (cell) => cell !== '-' && cell !== '?' && cell !== '';
const listValues = (rows, column) => [...new Set(rows.map((row) => row[column]).filter(isGiven))];
const toRows = ({ replicas }) => replicas.map((each) => each?.cells ?? ['lies', '', '', '', '', '']);

function findLastRound(rows) {
  return Math.max(-1, ...[LOCKED_ROUND, VALID_ROUND].flatMap((column) => listValues(rows, column)));
}

/** Hides single cells, whole rows, or all but the locks. */
function hideCells(rows, { draw, pick }) {
  const hiddenRows = rows.map(() => draw() < 0.4);
  const isHidden = pick([() => draw() < 0.3, (id) => hiddenRows[id], (_, column) => column > LOCKED_ROUND]);
  const hide = (row, id) => row.map((cell, column) => (column > 0 && isHidden(id, column) ? '?' : cell));
  return rows.map((row, id) => (row[0] === 'lies' ? row : hide(row, id)));
}

/** Each different state of the run in the first three rounds, with the moments from then on. */
function listStates({ moments }) {
  const states = new Map();
  for (const [index, moment] of moments.entries()) {
    const rows = toRows(moment);
    if (moment.replicas.some((replica) => replica?.round > 2)) break;
    if (findLastRound(rows) < 0) continue;
    states.set(JSON.stringify([rows, moment.down]), { rows, moment, later: moments.slice(index) });
  }
  return [...states.values()];
}

/** The answers about the future assume that the rounds of the table are over. */
function areRoundsOver({ rows, moment, later }, lastRound) {
  const hasLeft = (id) => moment.down.includes(id) || isGiven(rows[id][DECISION]);
  if (moment.replicas.some((replica, id) => hasLeft(id) && replica.round > lastRound)) return false;
  const isUnchanged = (row, id) =>
    [LOCKED_ROUND, VALID_ROUND].every(
      (column) => row[column] === rows[id][column] || row[column] === '-' || Number(row[column]) > lastRound,
    );
  return later.every((each) => toRows(each).every(isUnchanged));
}

function createTally() {
  const counts = {};
  const wrong = [];
  const open = [];
  const times = [];
  function count(key, isCounted = true) {
    if (isCounted) counts[key] = (counts[key] ?? 0) + 1;
  }
  /** The claim is about something that really happened. */
  function expectPossible(kind, { answer }, where) {
    count(`${kind}: ${answer}`);
    if (answer === 'no') wrong.push(`${kind}, ${where}`);
    if (answer === 'unknown') open.push(`${kind}, ${where}`);
  }
  return { counts, wrong, open, times, count, expectPossible };
}

function countVariety({ rows, moment, later }, { count }) {
  const wasOpened = (row, id) => {
    const locks = listValues(
      later.map((each) => toRows(each)[id]),
      LOCKED,
    );
    return isGiven(row[LOCKED]) && locks.length > 1;
  };
  count('states');
  count(`${rows.length} replicas`);
  count(`last round ${findLastRound(rows)}`);
  count('with liars', moment.replicas.includes(null));
  count('with crashes', moment.down.length > 0);
  count('with decisions', listValues(rows, DECISION).length > 0);
  count('with locks on different values', listValues(rows, LOCKED).length > 1);
  count('with a lock that opens later', rows.some(wasOpened));
}

function checkFates(run, state, situation, { questions, facts }, tally, where) {
  const decided = listValues(toRows(state.later.at(-1)), DECISION);
  for (const question of questions.filter(({ topic }) => topic === 'loss')) {
    const value = question.id.slice('lose-'.length);
    const about = `${where}: ${question.id}`;
    if (listValues(state.rows, DECISION).includes(value))
      tally.expectPossible('executed', question.fate.executed.solve(), about);
    if (!areRoundsOver(state, findLastRound(situation.rows))) continue;
    if (decided.includes(value)) tally.expectPossible('commit', question.fate.commit.solve(), about);
    if (decided.every((other) => other === value)) continue;
    tally.expectPossible('loss', question.solve(), about);
    if (facts.safe.includes(value)) tally.wrong.push(`safe, ${about}`);
    const unnamed = run.liars.length > 0 && askWithUnnamedLiars(run, situation, question.id);
    if (unnamed) tally.expectPossible('unnamed liars', unnamed, about);
  }
}

/** Returns nothing if the state proves that somebody lies, or if there are too many liars to ask. */
function askWithUnnamedLiars({ liars }, situation, id) {
  const rows = situation.rows.map((row) => (row[0] === 'lies' ? ['', '?', '?', '?', '?', '?'] : row));
  const { questions, suspects } = solver.solve({ ...situation, rows }, () => undefined);
  if (liars.length > (suspects?.max ?? 0)) return undefined;
  return questions.find((question) => question.id === id)?.fate.loseWith(liars.toSorted());
}

/** A value for which a quorum prevoted in the next round, if the liars are counted. */
function checkPrevotes({ liars, prevotes }, state, { questions, facts }, tally, where) {
  const { rows } = state;
  if (listValues(rows, DECISION).length > 0 || !areRoundsOver(state, findLastRound(rows))) return;
  const values = prevotes.filter(({ round }) => round === facts.nextRound).map(({ value }) => value);
  for (const value of new Set(values)) {
    const votes = liars.length + values.filter((each) => each === value).length;
    if (3 * votes <= 2 * rows.length) continue;
    const id = rows.flat().includes(value) ? `prevote-${value}` : 'prevote-new';
    tally.expectPossible('prevote', questions.find((each) => each.id === id).solve(), `${where}: ${id}`);
  }
}

async function checkState(run, state, rows, bugs, tally) {
  const situation = { protocol: 'tendermint', rows, bugs, down: state.moment.down };
  const where = `${bugs} down ${situation.down}: ${rows.join('; ')}`;
  const started = process.cpuUsage();
  const solution = solver.solve(situation, () => undefined);
  tally.times.push(process.cpuUsage(started).user / 1000);
  tally.expectPossible('reachable', solution.reachable, where);
  if (solution.reachable.answer !== 'yes') return;
  checkFates(run, state, situation, solution, tally, where);
  if (rows === state.rows) checkPrevotes(run, state, solution, tally, where);
  if (tally.times.length % PLAY_EVERY > 0) return;
  const asked = await askSituation(situation);
  tally.expectPossible('played', asked.value.report.reachable, where);
}

async function checkRuns(size, pickBugs) {
  await loadPack('tendermint');
  const tally = createTally();
  for (let seed = 1; (tally.counts.states ?? 0) < size && seed <= size; seed++) {
    const bugs = pickBugs(seed);
    const run = await playRun(seed, bugs);
    for (const state of listStates(run)) {
      countVariety(state, tally);
      await checkState(run, state, state.rows, bugs, tally);
      await checkState(run, state, hideCells(state.rows, run.random), bugs, tally);
    }
  }
  const times = tally.times.toSorted((a, b) => a - b);
  const speed = { medianMs: times[times.length >> 1], maxMs: times.at(-1) };
  if (process.env.SITUATIONS) console.log(tally.counts, tally.open.slice(0, 30), speed);
  return tally;
}

it('refutes no state of a random run, and nothing that happened later', { timeout: 3_600_000 }, async () => {
  const { counts, wrong, open } = await checkRuns(SIZE, () => []);
  expect(wrong.slice(0, 10)).toEqual([]);
  expect(counts.states).toBeGreaterThanOrEqual(SIZE);
  expect(open.length).toBeLessThan(0.02 * SIZE);
  const kinds = [
    ...[4, 5, 6, 7].map((size) => `${size} replicas`),
    ...[0, 1, 2].map((round) => `last round ${round}`),
    ...['liars', 'crashes', 'decisions', 'locks on different values'].map((what) => `with ${what}`),
    'with a lock that opens later',
    ...['executed', 'commit', 'loss', 'unnamed liars', 'prevote', 'played'].map((kind) => `${kind}: yes`),
  ];
  for (const kind of kinds) expect(counts[kind] ?? 0, kind).toBeGreaterThan(0.01 * SIZE);
});

it('refutes nothing that happened in a run with a removed rule', { timeout: 3_600_000 }, async () => {
  const pickBugs = (seed) => {
    const offered = solver.supportedBugs;
    return [offered[seed % offered.length]];
  };
  const { wrong } = await checkRuns(SIZE / 4, pickBugs);
  expect(wrong.slice(0, 10)).toEqual([]);
});
