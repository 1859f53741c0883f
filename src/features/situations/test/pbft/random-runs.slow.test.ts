/**
 * States from random runs of the real replicas never get a "no", and what is called safe is never lost when
 * the runs go on. The same holds if cells are hidden, liars are not named, and replicas crash.
 * `SITUATIONS=1000` takes that many states, and prints the counts.
 */

import { expect, it } from 'vitest';
import { loadPack } from '../../../../assembly/on-demand/load.ts';
import { solver } from '../../protocols/pbft/solver.ts';
import { askSituation } from '../../service/ask.ts';
import { askRows } from './ask.ts';
import { advance, listProgress, startRun } from './runs.ts';

const SIZE = Number(process.env.SITUATIONS ?? 20);
function toRows({ ids, honest }, progress, isLatestOnly) {
  const rows = ids.map((id) => (honest.includes(id) ? ['', 'nothing', 'nothing', 'nothing'] : ['lies']));
  for (const { replica, view, phase, value } of progress) {
    if (isLatestOnly) rows[replica].fill('');
    rows[replica][view + 1] = `${phase} ${value}`;
  }
  return rows;
}

/** What happens in later views, while no message of the views up to `last` arrives any more. */
function continueRun(run, last) {
  for (let i = 0; i < 40; i++) run.step(({ view }) => view <= last);
  return listProgress(run).filter(({ view }) => view > last);
}

it('answers states from random runs, and loses nothing that it calls safe', {
  timeout: 3_600_000,
}, async () => {
  await loadPack('pbft');
  const counts = {};
  const count = (key) => Object.assign(counts, { [key]: (counts[key] ?? 0) + 1 });
  const times = [];
  const open = [];
  for (let seed = 1; times.length < SIZE && seed < 10 * SIZE; seed++) {
    const run = await startRun(seed);
    const state = advance(run, times.length % 3);
    if (state === null) continue;
    const { progress, last } = state;
    const rows = toRows(run, progress, seed % 3 === 0);
    const started = performance.now();
    const { report, answer } = await askRows(rows);
    times.push(performance.now() - started);
    const where = `seed ${seed}: ${rows.join('; ')}`;
    expect((report.asWritten ?? report.reachable).answer, where).not.toBe('no');
    if (report.reachable.answer !== 'yes') open.push(where);
    count(report.reachable.answer);
    count(`last view ${last}`);
    count(`${run.ids.length - run.honest.length} liars`);
    const { id } = run.pick(report.questions);
    const followUp = await answer(id);
    count(`follow-up ${followUp.answer}`);
    if (followUp.answer === 'unknown') open.push(`${where}: ${id}`);

    const later = continueRun(run, last);
    for (const value of new Set(later.length > 0 ? progress.map((each) => each.value) : [])) {
      const isReplaced = later.some((each) => each.value !== value);
      const isSafe = report.facts.safe.includes(value);
      expect(isSafe && isReplaced, where).toBe(false);
      count(`${isSafe ? 'safe' : 'unsafe'} and ${isReplaced ? 'replaced' : 'kept'}`);
    }
  }
  times.sort((a, b) => a - b);
  if (process.env.SITUATIONS) console.log(counts, open, { medianMs: times[SIZE >> 1], maxMs: times.at(-1) });
  expect(counts.yes).toBeGreaterThanOrEqual(0.95 * SIZE);
  expect(counts['safe and kept']).toBeGreaterThan(0);
  // This is the positive control: the continuations do replace values that are not safe.
  expect(counts['unsafe and replaced']).toBeGreaterThan(0);
});

/** Hides a third of the cells. The last entry stays, so that the table ends with the run's last view. */
function hideCells(run, { progress, last }) {
  const kept = progress.findLast(({ view }) => view === last).replica;
  return toRows(run, progress, false).map(([role, ...cells], id) => [
    role,
    ...cells.map((cell, view) => {
      const isHidden = view > last || (run.pick([true, false, false]) && !(id === kept && view === last));
      return isHidden ? 'unknown' : cell;
    }),
  ]);
}

/** A replica that has already left the last view has a VIEW-CHANGE in flight, so it is not chosen. */
function crashSome({ driver, honest, pick }, last) {
  const candidates = honest.filter((id) => driver.state(id).view <= last);
  const count = Math.min(candidates.length, pick([0, 1, 1, 2]));
  const down = [...new Set(Array.from({ length: count }, () => pick(candidates)))];
  driver.give(...down.map((replica) => ({ do: 'crash', replica })));
  return down;
}

/** The same situation, in which the liars pass for honest replicas that claim to have prepared the value. */
function solveUnnamed(situation, liars, value, last) {
  const claims = ['', 'unknown', 'unknown', 'unknown'].with(last + 1, `prepared ${value}`);
  const rows = situation.rows.map((row, id) => (liars.includes(id) ? claims : row));
  const { questions, suspects } = solver.solve({ ...situation, rows });
  if (liars.length === 0 || !(liars.length <= suspects?.max)) return undefined;
  return questions.find(({ id }) => id === `lose-${value}`)?.fate.loseWith(liars);
}

it.each([
  ['all rules', false],
  ['a dropped rule', true],
])('gives no fate that a run with %s contradicts', { timeout: 3_600_000 }, async (_, dropsRule) => {
  await loadPack('pbft');
  // Without the commit phase, the trace does not cite the rule from which `listProgress` reads "prepared".
  const offered = listSupportedBugs().filter((bug) => bug !== 'no-commit-phase');
  const counts = {};
  const count = (key) => Object.assign(counts, { [key]: (counts[key] ?? 0) + 1 });
  const times = [];
  const open = [];
  for (let seed = 1; times.length < SIZE && seed < 10 * SIZE; seed++) {
    const bugs = dropsRule ? [offered[seed % offered.length]] : [];
    const run = await startRun(seed, bugs);
    const state = advance(run, times.length % 3);
    if (state === null) continue;
    const { progress, last } = state;
    const situation = { protocol: 'pbft', rows: hideCells(run, state), bugs, down: crashSome(run, last) };
    const where = `seed ${seed}, bugs [${bugs}], down [${situation.down}]: ${situation.rows.join('; ')}`;
    const started = process.cpuUsage();
    const { report, fate } = (await askSituation(situation)).value;
    expect((report.asWritten ?? report.reachable).answer, where).not.toBe('no');
    const { id, label: value } = run.pick(report.questions.filter(({ topic }) => topic === 'loss'));
    const { name, answers } = await fate(id);
    const { user, system } = process.cpuUsage(started);
    times.push((user + system) / 1000);
    count(name);
    for (const { kind = 'reachable', answer } of [report.reachable, ...answers]) {
      count(`${kind} ${answer}`);
      if (answer === 'unknown') open.push(`${kind} ${value}, ${where}`);
    }

    const later = continueRun(run, last);
    const isCommitted = (entries) =>
      entries.some((each) => each.value === value && each.phase === 'committed');
    const isReplaced = later.some((each) => each.value !== value);
    const happened = {
      loss: isReplaced,
      commit: isCommitted([...progress, ...later]),
      executed: isCommitted(progress),
    };
    for (const { kind, answer } of answers.filter((each) => happened[each.kind])) {
      expect(answer, `${kind} ${value}, ${where}`).not.toBe('no');
      count(`${kind} happened`);
    }
    const liars = run.ids.filter((replica) => !run.honest.includes(replica));
    const unnamed = solveUnnamed(situation, liars, value, last);
    expect(unnamed?.answer === 'no' && isReplaced, where).toBe(false);
    if (unnamed) count(`unnamed ${unnamed.answer} and ${isReplaced ? 'replaced' : 'kept'}`);
  }
  times.sort((a, b) => a - b);
  if (process.env.SITUATIONS) console.log(counts, open, { medianMs: times[SIZE >> 1], maxMs: times.at(-1) });
  expect(counts.unknown ?? 0).toBeLessThanOrEqual((dropsRule ? 0.25 : 0.1) * SIZE);
  // These are the positive controls: the runs do what a wrong "no" would deny.
  for (const kind of ['loss', 'commit', 'executed'])
    expect(counts[`${kind} happened`], kind).toBeGreaterThan(0);
});

it('refutes no state of a run with a dropped rule', { timeout: 3_600_000 }, async () => {
  await loadPack('pbft');
  const offered = listSupportedBugs();
  for (let seed = 1; seed <= Math.max(offered.length, SIZE / 2); seed++) {
    const bugs = [offered[seed % offered.length]];
    const run = await startRun(seed, bugs);
    for (let i = 0; i < 30; i++) run.step();
    const rows = toRows(
      run,
      listProgress(run).filter(({ view }) => view <= 2),
      false,
    );
    expect(solver.solve({ rows, bugs }).reachable.answer, `${bugs}: ${rows.join('; ')}`).not.toBe('no');
  }
});

function listSupportedBugs() {
  return solver.supportedBugs;
}
