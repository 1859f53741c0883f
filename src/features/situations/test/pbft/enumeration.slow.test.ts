/**
 * Compares the solver with an enumeration of all histories of four replicas with the values A and B. The
 * enumeration follows the paper forwards, and shares no code with the solver. By default it compares a sample
 * of the states; `SITUATIONS=1000` compares all, and prints the counts. A second test takes random tables
 * with unknown cells and replicas that are down, and compares their answers with all histories that fit them.
 */
import { expect, it } from 'vitest';
import { loadPack } from '../../../../assembly/on-demand/load.ts';
import { drawAt, streamKey } from '../../../../core/kernel/random.ts';
import { solver } from '../../protocols/pbft/solver.ts';
import { confirmClaim } from '../../service/confirm.ts';
import { askRows } from './ask.ts';

const IS_FULL = Number(process.env.SITUATIONS) >= 1000;
const OPEN_TABLES = 10 * Number(process.env.SITUATIONS ?? 40);
const IDS = [0, 1, 2, 3];
const VALUES = ['A', 'B'];
const NOTHING = { level: 0, text: 'nothing' };
/** C stands for any other request. */
const ALL_VALUES = [...VALUES, 'C'];
const ALL_ENTRIES = ALL_VALUES.flatMap((value) =>
  ['pre-prepared', 'prepared', 'committed'].map((phase, i) => ({
    value,
    level: i + 1,
    text: `${phase} ${value}`,
  })),
);
const ENTRIES = ALL_ENTRIES.filter(({ value }) => VALUES.includes(value));
const LIARS = IS_FULL
  ? [...Array(15).keys()].map((mask) => IDS.filter((id) => (mask >> id) & 1))
  : [[], [0], [1], [1, 3]];

function product(lists) {
  return lists.reduce((all, list) => all.flatMap((start) => list.map((item) => [...start, item])), [[]]);
}

function createModel(liars, entries = ENTRIES) {
  const lies = (id) => liars.includes(id);
  const signers = (column, value, level) =>
    IDS.filter((id) => lies(id) || (column[id].value === value && column[id].level >= level));
  const isCertified = (column, view, value) =>
    signers(column, value, 1).includes(view) && signers(column, value, 1).length >= 3;
  const isLegal = (column, view) =>
    column.every(
      ({ value, level }) =>
        (level < 1 || signers(column, value, 1).includes(view)) &&
        (level < 2 || isCertified(column, view, value)) &&
        (level < 3 || signers(column, value, 2).length >= 3),
    );
  const columns = product(IDS.map((id) => (lies(id) ? [NOTHING] : [NOTHING, ...entries])));
  const legal = [0, 1, 2].map((view) => columns.filter((column) => isLegal(column, view)));

  /** Tries every set of VIEW-CHANGEs. */
  function proposable(history, leader, down = []) {
    const certificates = history.flatMap((column, view) =>
      ALL_VALUES.filter((value) => isCertified(column, view, value)).map((value) => ({ view, value })),
    );
    const reports = IDS.map((id) => {
      const view = history.findLastIndex((column) => column[id].level >= 2);
      return lies(id) ? [{ view: -1 }, ...certificates] : [{ view, value: history[view]?.[id].value }];
    });
    const found = new Set();
    const absentees = [-1, ...IDS].filter((id) => id !== leader || lies(id));
    for (const absent of absentees.filter((id) => down.every((other) => other === id)))
      for (const changes of product(reports.filter((_, id) => id !== absent))) {
        const highest = Math.max(...changes.map(({ view }) => view));
        if (highest < 0) return new Set(ALL_VALUES);
        for (const { view, value } of changes) if (view === highest) found.add(value);
      }
    return found;
  }

  function successors(history, candidates = legal[history.length]) {
    const allowed = proposable(history, history.length);
    return candidates.filter((column) => column.every(({ value }) => !value || allowed.has(value)));
  }

  /** All histories with these cells, by view. A null cell is unknown, and a liar's cell does not count. */
  function listFitting(table) {
    return table.reduce(
      (histories, cells, view) => {
        const fits = (cell, id) => lies(id) || cells[id] === null || cells[id] === cell;
        const candidates = legal[view].filter((column) => column.every(fits));
        return histories.flatMap((past) => successors(past, candidates).map((column) => [...past, column]));
      },
      [[]],
    );
  }
  return { columns, successors, proposable, listFitting };
}

/** Every column after every possible history. A longer table with an impossible start adds nothing. */
function* listHistories(model, views, history = []) {
  const possible = new Set(model.successors(history));
  for (const column of model.columns) {
    const next = [...history, column];
    yield { history: next, isPossible: possible.has(column) };
    if (possible.has(column) && next.length < views) yield* listHistories(model, views, next);
  }
}

/** The tables that give only the latest entry of each replica, for all histories that begin with this one. */
function collectLatest(model, views, found, history = [], latest = ['', '', '', '']) {
  if (history.length === views) return found.add(latest.join(';'));
  const commas = ','.repeat(history.length + 1);
  for (const column of model.successors(history)) {
    const next = latest.map((old, id) => (column[id].level > 0 ? commas + column[id].text : old));
    collectLatest(model, views, found, [...history, column], next);
  }
  return found;
}

function* listStates(model, liars) {
  const views = IS_FULL || liars.length > 1 ? 3 : 2;
  for (const state of listHistories(model, liars.length > 1 ? 3 : 2))
    yield { ...state, row: (id) => ['', ...state.history.map((column) => column[id].text)] };
  const possible = collectLatest(model, views, new Set());
  const rows = [',', ',,', ',,,']
    .slice(0, views)
    .flatMap((commas) => ENTRIES.map(({ text }) => commas + text));
  for (const latest of product(IDS.map((id) => (liars.includes(id) ? [''] : ['', ...rows]))))
    yield { isPossible: possible.has(latest.join(';')), row: (id) => latest[id].split(',') };
}

function expectFollowUp(model, history, { id, label }, nextLeader) {
  const value = VALUES.includes(label) ? label : 'C';
  if (id.startsWith('propose')) return model.proposable(history, nextLeader).has(value);
  return IDS.some((leader) => [...model.proposable(history, leader)].some((other) => other !== value));
}

it('gives no answer that the enumeration contradicts', { timeout: 3_600_000 }, async () => {
  const counts = { states: {}, followUps: {}, played: {} };
  const wrong = [];
  const open = [];
  function compare(kind, { answer }, isPossible, where) {
    counts[kind][answer] = (counts[kind][answer] ?? 0) + 1;
    if (answer === 'unknown' && counts[kind].unknown <= 5) open.push(`${kind}: ${where.join('; ')}`);
    if (answer === (isPossible ? 'no' : 'yes')) wrong.push(where.join('; '));
  }
  let index = 0;
  for (const liars of LIARS) {
    const model = createModel(liars);
    for (const { row, history, isPossible } of listStates(model, liars)) {
      if (!IS_FULL && index++ % 53 > 0) continue;
      const rows = IDS.map((id) => (liars.includes(id) ? ['lies'] : row(id)));
      const { reachable, questions, facts } = solver.solve({ rows, bugs: [] });
      compare('states', reachable, isPossible, rows);
      if (reachable.answer !== 'yes') continue;
      if (counts.states.yes % 101 === 0)
        compare('played', (await askRows(rows)).report.reachable, true, rows);
      if (history?.length !== facts.nextView || counts.states.yes % 5 > 0) continue;
      for (const question of questions.filter(({ label }) => label !== 'null')) {
        const expected = expectFollowUp(model, history, question, facts.nextLeader);
        compare('followUps', question.solve(), expected, [...rows, question.id]);
      }
    }
  }
  if (process.env.SITUATIONS) console.log(counts, open);
  expect(wrong.slice(0, 5)).toEqual([]);
  for (const { yes, unknown = 0 } of Object.values(counts)) expect(unknown).toBeLessThan(0.05 * yes);
});

const models = new Map();

/** Unknown cells may also hold a value that the table does not name. */
function getOpenModel(liars) {
  const key = liars.toSorted().join();
  if (!models.has(key)) models.set(key, createModel(liars, ALL_ENTRIES));
  return models.get(key);
}

/** A possible history of A and B, in which some cells are then hidden and a few are changed. */
function createOpenTable(seed) {
  const key = streamKey(seed, 'open table');
  let draws = 0;
  const pick = (list) => list[Math.floor(drawAt(key, draws++) * list.length)];
  const liars = pick([[], [], [], [], [0], [1], [2], [3], [0, 2]]);
  const honest = IDS.filter((id) => !liars.includes(id));
  const down = [...new Set(Array.from({ length: pick([0, 0, 0, 1, 1, 2]) }, () => pick(honest)))];
  const history = [];
  for (let views = pick([1, 2, 2, 3]); views > 0; views--) {
    const possible = getOpenModel(liars).successors(history);
    const highest = pick([1, 2, 2, 3]);
    const named = possible.filter((column) => column.every(({ value }) => value !== 'C'));
    history.push(pick(named.filter((column) => column.every(({ level }) => level <= highest))));
  }
  const blur = (cell) => pick([null, null, null, null, pick(ENTRIES), ...Array(8).fill(cell)]);
  const table = history.map((column) =>
    column.map((cell, id) => (liars.includes(id) ? NOTHING : blur(cell))),
  );
  while (table.length > 1 && !table.at(-1).some((cell) => cell?.level > 0)) table.pop();
  const toText = (id) => [0, 1, 2].map((view) => table[view]?.[id]?.text ?? 'unknown');
  const rows = IDS.map((id) => (liars.includes(id) ? ['lies'] : ['', ...toText(id)]));
  return { liars, down, table, situation: { protocol: 'pbft', rows, bugs: [], down } };
}

/** The values that some fitting history has committed, and those that each leader can propose after one. */
function listOutcomes(liars, down, table) {
  const model = getOpenModel(liars);
  const histories = model.listFitting(table);
  const executed = new Set(histories.flat(2).flatMap(({ level, value }) => (level === 3 ? value : [])));
  const byLeader = IDS.map((leader) => {
    const pasts = down.includes(leader) ? [] : histories;
    return new Set(pasts.flatMap((history) => [...model.proposable(history, leader, down)]));
  });
  const later = byLeader.flatMap((values) => [...values]);
  return {
    isPossible: histories.length > 0,
    executed,
    byLeader,
    canCommit: (value) => executed.has(value) || later.includes(value),
    canLose: (value) => (down.length > 1 ? [...executed] : later).some((other) => other !== value),
  };
}

/** Each is the kind of a question, the solver's claim, and whether the enumeration says yes. */
function* listComparisons({ liars, down, table, situation }) {
  const { reachable, questions, facts, suspects } = solver.solve(situation);
  const outcomes = listOutcomes(liars, down, table);
  yield ['reachable', reachable, outcomes.isPossible];
  if (reachable.answer !== 'yes') return;
  if (situation.rows.flat().includes('unknown')) {
    const entries = [NOTHING, ...ALL_ENTRIES];
    const toCell = (text) => entries.find((entry) => entry.text === text);
    const filled = table.map((_, view) => reachable.filled.rows.map((row) => toCell(row[view + 1])));
    yield ['filled', { answer: 'yes' }, getOpenModel(liars).listFitting(filled).length === 1];
  }
  const withLiar = (suspects?.rows ?? []).map((id) => [id, listOutcomes([...liars, id], down, table)]);
  for (const { label, topic, solve, fate } of questions.filter((each) => each.label !== 'null')) {
    const value = VALUES.includes(label) ? label : 'C';
    if (topic === 'leader') {
      yield ['propose', solve(), outcomes.byLeader[facts.nextLeader].has(value)];
      continue;
    }
    yield ['loss', solve(), outcomes.canLose(value)];
    yield ['commit', fate.commit.solve(), outcomes.canCommit(value)];
    yield ['executed', fate.executed.solve(), outcomes.executed.has(value)];
    for (const [id, { canLose }] of withLiar) yield ['liars', fate.loseWith([id]), canLose(value)];
  }
}

it('agrees about unknown cells, crashes, unnamed liars and fates', { timeout: 3_600_000 }, async () => {
  await loadPack('pbft');
  const counts = {};
  const wrong = [];
  const open = [];
  function count(kind, answer, where) {
    counts[kind] ??= { yes: 0, no: 0, unknown: 0 };
    counts[kind][answer]++;
    if (answer === 'unknown' && counts[kind].unknown <= 5) open.push(where);
  }
  let scripts = 0;
  for (let seed = 1; seed <= OPEN_TABLES; seed++) {
    const asked = createOpenTable(seed);
    for (const [kind, claim, isPossible] of listComparisons(asked)) {
      const where = `${kind}, seed ${seed}, down [${asked.down}]: ${asked.situation.rows.join('; ')}`;
      count(kind, claim.answer, where);
      if (claim.answer === (isPossible ? 'no' : 'yes')) wrong.push(where);
      if (claim.answer === 'no' && kind !== 'reachable') expect(claim.groups, where).toHaveLength(2);
      if (claim.script && scripts++ % 37 === 0)
        count('played', (await confirmClaim(asked.situation, claim)).answer, `played ${where}`);
    }
  }
  if (process.env.SITUATIONS) console.log(counts, open);
  expect(wrong.slice(0, 5)).toEqual([]);
  for (const [kind, { yes, no, unknown }] of Object.entries(counts)) {
    expect(unknown, kind).toBeLessThan(0.05 * yes);
    if (kind !== 'played' && kind !== 'filled') expect(no, kind).toBeGreaterThan(0);
  }
});
