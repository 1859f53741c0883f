/**
 * Compares the solver's answers with an enumeration of all histories of four replicas. By default it compares
 * a sample of the tables. `SITUATIONS=1000` compares every table of locks and more of the others, and prints
 * the counts.
 */

import { isDeepStrictEqual } from 'node:util';
import { afterAll, expect, it } from 'vitest';
import { isSoak } from '../../../../../test/support/suite.ts';
import { loadPack } from '../../../../assembly/on-demand/load.ts';
import { solver } from '../../protocols/tendermint/solver.ts';
import { confirmClaim } from '../../service/confirm.ts';
import { createOracle } from './future.ts';
import { createModel, IDS, product, QUORUM, VALUES } from './model.ts';
import { createRandom } from './runs.ts';
import { abbreviate, LIAR_ROW, listSituations, NAMED } from './tables.ts';

const SIZE = Number(process.env.SITUATIONS ?? (isSoak ? 60 : 30));
/** The real replicas confirm one of this many yeses. */
const PLAY_EVERY = 101;
const BUGS = [
  'no-lock',
  'polka-unchecked',
  'lock-before',
  'lock-forgotten',
  'short-precommit-quorum',
  'new-value-always',
  'late-polka-ignored',
];

const models = new Map();
afterAll(() => models.clear());

function getModel(liar, bug) {
  const key = `${liar} ${bug}`;
  if (!models.has(key)) models.set(key, createModel(liar, bug));
  return models.get(key);
}

function describe({ rows, bugs, down = [] }) {
  return `bugs [${bugs}], down [${down}]: ${rows.map((row) => row.join()).join('; ')}`;
}

/** Does the filled table keep the given cells, and can it happen? It may bring names of its own. */
function isFilling(model, { rows }, filled) {
  const keeps = (id) => rows[id].every((cell, column) => cell === '?' || cell === filled[id][column]);
  const names = [...new Set(model.honest.flatMap((id) => filled[id]))].filter((cell) => /\p{L}/u.test(cell));
  const renamed = filled.map((row) => row.map((cell) => VALUES[names.indexOf(cell)] ?? cell));
  return model.honest.every(keeps) && !filled.flat().includes('?') && model.canHappen(renamed);
}

/** A yes marks a quorum that can prevote together. Those whom a no marks as refusing can never prevote. */
function namesPrevoters({ liar }, { answer, marks }, groups) {
  const listMarked = (role) => (marks?.[role] ?? []).map(({ row }) => row);
  if (answer !== 'yes')
    return listMarked('refuses').every((id) => groups.every((each) => !each.includes(id)));
  const voters = IDS.filter((id) => id === liar || listMarked('agrees').includes(id));
  return voters.length >= QUORUM && groups.some((group) => voters.every((id) => group.includes(id)));
}

/** Lists each answer of the solution as a claim, beside the truth. `isRight` judges what is not a claim. */
function* listComparisons(model, situation, { reachable, questions, facts, suspects }) {
  const isPossible = model.canHappen(situation.rows);
  // The model has three rounds, so only the real replicas can judge a longer run.
  const isLonger = !isPossible && (facts.nextRound > 3 || reachable.answer === 'unknown');
  if (isLonger) yield { kind: 'longer', claim: reachable, truth: true };
  else
    yield { kind: 'reachable', claim: reachable, truth: isPossible, isRight: reachable.answer !== 'unknown' };
  if (reachable.answer !== 'yes' || !isPossible) return;
  if (reachable.filled) yield { kind: 'filled', isRight: isFilling(model, situation, reachable.filled.rows) };

  const oracle = createOracle(model, situation);
  const named = NAMED.filter((value) => situation.rows.flat().includes(value));
  const unnamed = VALUES.filter((value) => !named.includes(value));
  const findQuestion = (id) => questions.find((question) => question.id === id);
  const expected = {
    nextRound: oracle.nextRound,
    nextLeader: oracle.nextRound % IDS.length,
    safe: named.filter((value) => !oracle.canBeLost(value)),
    decidable: named.filter(oracle.canBeDecided),
    newValue: unnamed.some(oracle.canBeDecided),
  };
  for (const [key, value] of Object.entries(expected))
    yield { kind: `fact ${key}`, about: `${facts[key]}`, isRight: isDeepStrictEqual(facts[key], value) };

  for (const about of [...named, 'new']) {
    const claim = findQuestion(`prevote-${about}`).solve();
    const groups = oracle.listPrevoters(about === 'new' ? unnamed : [about]);
    yield { kind: 'prevote', about, claim, truth: groups.some((group) => group.length >= QUORUM) };
    yield { kind: 'prevoters', about, isRight: namesPrevoters(model, claim, groups) };
  }

  const upAndHonest = model.honest.filter((id) => !situation.down?.includes(id));
  const suspected = suspects?.max > 0 ? suspects.rows : [];
  yield { kind: 'suspects', isRight: isDeepStrictEqual(suspected, model.liar === null ? upAndHonest : []) };
  for (const about of named) {
    const { solve, fate } = findQuestion(`lose-${about}`);
    yield { kind: 'loss', about, claim: solve(), truth: oracle.canBeLost(about) };
    yield { kind: 'commit', about, claim: fate.commit.solve(), truth: oracle.canBeDecided(about) };
    const claim = fate.executed.solve();
    const truth = oracle.mayBeExecuted(about);
    const isBeyondModel = !truth && claim.answer === 'yes' && /round [3-9]/.test(claim.reason);
    yield { kind: isBeyondModel ? 'longer' : 'executed', about, claim, truth: truth || isBeyondModel };
  }
  for (const liar of suspected) {
    const { canBeLost } = createOracle(getModel(liar, model.bug), situation);
    for (const value of named) {
      const claim = findQuestion(`lose-${value}`).fate.loseWith([liar]);
      yield { kind: 'unnamed liar', about: `${value} if R${liar} lies`, claim, truth: canBeLost(value) };
    }
  }
}

/** `solve` stands for the solver. The real replicas play some of its yeses. */
async function compare(settings, solve) {
  await loadPack('tendermint');
  const counts = {};
  const wrong = [];
  const open = [];
  function count(kind, result) {
    counts[kind] ??= {};
    counts[kind][result] = (counts[kind][result] ?? 0) + 1;
    return counts[kind][result];
  }
  for (const [index, { liar, bug, size }] of settings.entries()) {
    const model = getModel(liar, bug);
    const random = createRandom(index + 1);
    for (const situation of listSituations(model, size, random)) {
      const typed = random.draw() < 0.3 ? { ...situation, rows: situation.rows.map(abbreviate) } : situation;
      for (const { kind, about, claim, truth, isRight } of listComparisons(model, situation, solve(typed))) {
        const where = `${kind} | ${about ?? ''} ${claim?.answer ?? ''} | ${describe(typed)}`;
        const number = count(kind, claim?.answer ?? 'checked');
        if (isRight === false || claim?.answer === (truth ? 'no' : 'yes')) wrong.push(where);
        if (claim?.answer === 'unknown') open.push(where);
        if (claim?.answer !== 'yes' || (kind !== 'longer' && number % PLAY_EVERY > 0)) continue;
        const { answer, reason } = await confirmClaim(typed, claim);
        count('played', answer);
        if (answer !== 'yes') open.push(`played ${where} | ${reason}`);
      }
    }
  }
  return { counts, wrong, open };
}

const solveForReal = (situation) => solver.solve(situation, () => undefined);

function listSettings(bugs, size) {
  return product([bugs, [null, ...IDS]]).map(([bug, liar]) => ({ liar, bug, size }));
}

async function expectAgreement(settings) {
  const { counts, wrong, open } = await compare(settings, solveForReal);
  if (process.env.SITUATIONS) console.log(counts, open.slice(0, 30));
  expect(wrong.slice(0, 10)).toEqual([]);
  for (const kind of ['reachable', 'prevote', 'loss', 'commit', 'executed', 'unnamed liar']) {
    const { yes, no, unknown = 0 } = counts[kind];
    expect(Math.min(yes, no), kind).toBeGreaterThan(20);
    expect(unknown, kind).toBeLessThan(0.01 * (yes + no));
  }
  expect(counts.longer?.unknown ?? 0).toBeLessThan(0.1 * counts.reachable.no);
  // The README lists the runs with forgotten locks that the replicas cannot play. All others must work.
  expect(open.filter((where) => where.startsWith('played') && !where.includes('lock-forgotten'))).toEqual([]);
  expect(counts.played.unknown ?? 0).toBeLessThan(0.1 * counts.played.yes);
}

it('gives no answer that the enumeration contradicts', { timeout: 3_600_000 }, async () => {
  await expectAgreement(listSettings([null], SIZE));
});

it.runIf(isSoak || process.env.SITUATIONS)(
  'gives no such answer if a rule is removed',
  { timeout: 3_600_000 },
  async () => {
    await expectAgreement(listSettings(BUGS, SIZE / 10));
  },
);

it('lets any replica lead round 0 if the names give no order', { timeout: 3_600_000 }, () => {
  const names = ['Alice', 'Bob', 'Carol', 'Dave'];
  const canHappen = (rows, first) => {
    const rotated = IDS.map((id) => rows[(first + id) % IDS.length]);
    const liar = IDS.find((id) => rotated[id] === LIAR_ROW) ?? null;
    return getModel(liar, null).canHappen(rotated);
  };
  let rescued = 0;
  for (const liar of [null, ...IDS])
    for (const situation of listSituations(getModel(liar, null), SIZE / 3, createRandom(1))) {
      const leaders = IDS.filter((first) => canHappen(situation.rows, first));
      const { reachable, facts } = solveForReal({ ...situation, names });
      const isLonger = facts.nextRound > 3 || reachable.answer === 'unknown';
      if (leaders.length === 0 && isLonger) continue;
      expect(reachable.answer, describe(situation)).toBe(leaders.length > 0 ? 'yes' : 'no');
      if (leaders[0] > 0) rescued++;
    }
  expect(rescued).toBeGreaterThan(0);
});

it('notices the answers of a solver that overlooks a removed rule or a crash', async () => {
  const findKinds = async (bug, overlook) => {
    const solve = (situation) => solveForReal({ ...situation, ...overlook });
    const { wrong } = await compare([{ liar: null, bug, size: 20 }], solve);
    return wrong.map((where) => where.split(' | ')[0]);
  };
  const withoutLocks = await findKinds('no-lock', { bugs: [] });
  expect(withoutLocks).toEqual(expect.arrayContaining(['reachable', 'prevote', 'loss', 'unnamed liar']));
  expect(await findKinds(null, { down: [] })).toEqual(expect.arrayContaining(['prevote', 'loss', 'commit']));
});
