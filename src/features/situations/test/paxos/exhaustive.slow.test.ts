/** Compares every small state of three acceptors with a model. `SITUATIONS=1000` raises the bounds. */
import { expect, it } from 'vitest';
import { everyNth, isSoak } from '../../../../../test/support/suite.ts';
import { drawAt, streamKey } from '../../../../core/kernel/random.ts';
import { loadSolver } from '../../service/ask.ts';
import { confirm, describeSituation, listClaims } from './ask-all.ts';
import { chosenIn, createWorld, explore, rowsOf } from './model.ts';

const isFull = Number(process.env.SITUATIONS) >= 1000;
const BALLOTS = isFull ? 4 : 3;
const VALUES = ['X', 'Y'];
const NEW = 'new';
const ORDERS = ['012', '021', '102', '120', '201', '210'].map((order) => [...order].map(Number));
const LIMIT = { timeout: 1_800_000 };

await loadSolver('paxos');
const pasts = explorePasts();
const futures = new Map();

/** Up to the order of the acceptors and the names of the values. */
function allStates(): string[][][] {
  const rows = [];
  for (let promise = 0; promise <= BALLOTS; promise++)
    for (let ballot = 0; ballot <= promise; ballot++)
      for (const value of ballot > 0 ? VALUES : ['']) rows.push([`${promise}`, `${ballot}`, value]);
  const states = rows.flatMap((a, i) =>
    rows.slice(i).flatMap((b, j) => rows.slice(i + j).map((c) => [a, b, c])),
  );
  return states.filter((state) =>
    VALUES.join('').startsWith([...new Set(state.map((row) => row[2]))].join('')),
  );
}

/** For each table that can happen: what its histories may have chosen, and what they may have proposed. */
function explorePasts() {
  const found = new Map();
  for (const world of explore(createWorld(Array(3).fill(['0', '0', '']), BALLOTS), 1, VALUES)) {
    const unordered = rowsOf(world);
    for (const order of ORDERS) {
      const rows = order.map((id) => unordered[id]);
      const past = found.get(String(rows)) ?? { rows, chosen: new Set(), proposals: new Set() };
      for (const value of chosenIn(world)) past.chosen.add(value);
      for (const [ballot, value] of world.proposed.entries())
        if (value) past.proposals.add(`${ballot} ${value}`);
      found.set(String(rows), past);
    }
  }
  return [...found.values()];
}

/** The values that the next ballot can propose, and those that two more ballots can choose. */
function futureOf(rows: string[][], down: number[]) {
  // Old promises do not affect higher ballots. An acceptor that is down acts as if it had promised them all.
  const start = rows.map((row, id) => row.with(0, down.includes(id) ? '99' : `${BALLOTS}`)).sort();
  if (futures.has(String(start))) return futures.get(String(start));
  const future = { proposable: new Set(), chosen: new Set() };
  for (const world of explore(createWorld(start, BALLOTS + 2), BALLOTS + 1, [...VALUES, NEW])) {
    future.proposable.add(world.proposed[BALLOTS + 1]);
    for (const value of chosenIn(world)) future.chosen.add(value);
  }
  futures.set(String(start), future);
  return future;
}

/** Whether the ACCEPT of an old ballot can bring the value to an acceptor that does not hold it. */
function spreadsLate({ rows, proposals }, down: number[], value: string): boolean {
  return rows.some(([promise, , held], id) => {
    for (let ballot = Number(promise); ballot <= BALLOTS && !down.includes(id); ballot++) {
      if (!proposals.has(`${ballot} ${value}`)) continue;
      const raised = rows.with(id, [`${ballot}`, `${ballot}`, value]);
      if (held !== value || futureOf(raised, down).proposable.has(value)) return true;
    }
    return false;
  });
}

function isPossible(question: string, past, down: number[]): boolean {
  const [kind, value] = question.split('-');
  if (kind === 'reachable') return true;
  if (kind === 'executed') return past.chosen.has(value);
  const { proposable, chosen } = futureOf(past.rows, down);
  if (kind === 'new') return proposable.has(NEW);
  if (kind === 'propose') return proposable.has(value);
  if (kind === 'accept') return proposable.has(value) || spreadsLate(past, down, value);
  const ever = [...past.chosen, ...chosen];
  return kind === 'commit' ? ever.includes(value) : ever.some((other) => other !== value);
}

function fits(rows: string[][], pattern: string[][]): boolean {
  return pattern.every((cells, id) =>
    cells.every((cell, column) => cell === '?' || cell === rows[id][column]),
  );
}

/** The model writes "none" as 0, and knows only its own names for values. */
function toModel(filled: string[][]): string[][] {
  const rows = filled.map((cells) =>
    cells.map((cell, column) => (cell === '-' ? ['0', '0', ''][column] : cell)),
  );
  const free = VALUES.find((value) => rows.every((row) => row[2] !== value));
  return rows.map((row) => (['', ...VALUES].includes(row[2]) ? row : row.with(2, free)));
}

/** @param playsRuns whether the real replicas must confirm each yes, which takes most of the time */
async function compare(rows: string[][], down: number[], playsRuns: boolean, counts): Promise<void> {
  const situation = { protocol: 'paxos', rows, down, bugs: [] };
  const fitting = pasts.filter((past) => fits(past.rows, rows));
  for (const [id, claim] of Object.entries(listClaims(situation))) {
    const where = `${id} in ${describeSituation(situation)}`;
    const answer = playsRuns ? await confirm(situation, claim) : claim.answer;
    const key = `${id.split('-')[0]} ${answer}`;
    counts[key] = (counts[key] ?? 0) + 1;
    expect(answer, where).toBe(claim.answer);
    // Our leaders accept their own values at once, so they cannot play every late ACCEPT of the model.
    if (answer === 'unknown') expect(id, where).toMatch(/^accept/);
    if (answer === 'no')
      expect(
        fitting.some((past) => isPossible(id, past, down)),
        where,
      ).toBe(false);
    if (answer !== 'yes') continue;
    const shown = claim.filled ? toModel(claim.filled.rows) : rows;
    expect(fits(shown, rows), where).toBe(true);
    if (rows.some(([promise]) => promise === '?') && fitsOnlyHigherBallots(claim)) continue;
    const past = fitting.find((candidate) => fits(candidate.rows, shown));
    expect(past !== undefined && isPossible(id, past, down), where).toBe(true);
  }
}

function fitsOnlyHigherBallots({ filled }): boolean {
  return filled.rows.some(([promise]) => Number(promise) > BALLOTS);
}

function expectBothAnswers(counts): void {
  if (process.env.SITUATIONS) process.stdout.write(`${JSON.stringify(Object.entries(counts).sort())}\n`);
  for (const kind of ['reachable', 'lose', 'commit', 'executed', 'accept', 'propose', 'new'])
    expect(Math.min(counts[`${kind} yes`], counts[`${kind} no`]), kind).toBeGreaterThan(10);
  expect(counts['accept unknown'] ?? 0).toBeLessThan(counts['accept yes'] / 20);
}

it('answers about complete tables as the model does', LIMIT, async () => {
  const counts = {};
  for (const [index, rows] of allStates().entries())
    await compare(rows, [], isFull || isSoak || index % 7 === 0, counts);
  expectBothAnswers(counts);
});

it('answers as the model does if acceptors are down', LIMIT, async () => {
  const counts = {};
  let tables = 0;
  for (const rows of allStates())
    for (const down of [[0], [1], [2], [0, 1], [0, 2], [1, 2], [0, 1, 2]])
      await compare(rows, down, tables++ % 29 === 0, counts);
  expectBothAnswers(counts);
});

it('says no about unknown cells only if the model does for every way to fill them in', LIMIT, async () => {
  const counts = {};
  const key = streamKey(1, 'situation');
  let draws = 0;
  let tables = 0;
  for (const state of isFull ? allStates() : everyNth(allStates(), 5))
    for (const share of [0.1, 0.2, 0.2, 0.3, 0.3, 0.4, 0.5, 0.7]) {
      const rows = state.map((cells) => cells.map((cell) => (drawAt(key, draws++) < share ? '?' : cell)));
      const down = [0, 1, 2].filter(() => drawAt(key, draws++) < 0.15);

      await compare(rows, down, tables++ % 31 === 0, counts);
    }
  expectBothAnswers(counts);
});

it('gives the same answers if the ballots are counted from 0', LIMIT, () => {
  const lower = (cell: string): string => (cell === '0' ? '-' : `${Number(cell) - 1}`);
  const answers = (rows: string[][]) =>
    Object.entries(listClaims({ protocol: 'paxos', rows, bugs: [] })).map(([id, { answer }]) => [id, answer]);
  for (const rows of allStates().filter((state) => state.some(([, ballot]) => ballot === '1'))) {
    const shifted = rows.map(([promise, ballot, value]) => [lower(promise), lower(ballot), value]);
    expect(answers(shifted), rows.join('; ')).toEqual(answers(rows));
  }
});
