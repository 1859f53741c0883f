/** Unknown logs, crashes, current terms, commit indexes and fates. The real replicas confirm every "yes". */
import { expect, test } from 'vitest';
import { solver } from '../../protocols/raft/solver.ts';
import { ask, confirm, situationOf, solve } from './ask.ts';

async function fateOf(logs, id, ...bugs) {
  await ask('1');
  const question = solve(logs, ...bugs).questions.find((each) => each.id === `lose-${id}`);
  const answers = [];
  for (const asked of [question, question.fate.commit, question.fate.executed])
    answers.push(await confirm(logs, asked.solve(), ...bugs));
  return answers;
}

test.each([
  // The three answers say whether it can be lost, can be committed, and may have been executed.
  ['5 6 7; 5 8; 5 8', '2-6', 'yes no no'],
  ['5 6 7; 5 8; 5 8', '2-8', 'no yes yes'],
  // Figure 8 (a), (c) and (e).
  ['1 2; 1 2; 1; 1; 1', '2-2', 'yes yes no'],
  ['1 2 4; 1 2; 1 2; 1; 1 3', '2-2', 'yes yes no'],
  ['1 2 4; 1 2 4; 1 2 4; 1; 1 3', '2-2', 'no yes yes'],
  ['1 2 4; 1 2 4; 1 2 4; 1; 1 3', '2-3', 'yes no no'],
  ['1 1; 1 1; 1 2', '2-1', 'yes yes no'],
  // The unknown log may hold the entry of term 3 from Figure 8, unless the details rule that out.
  ['1 2; 1 2; 1 2; 1; ?', '2-2', 'yes yes yes'],
  ['1 2 c2; 1 2; 1 2; 1; ?', '2-2', 'no yes yes'],
  ['1 2 t2; 1 2 t2; 1 2 t2; 1; ?', '2-2', 'no yes yes'],
  ['1 2; ?; ?', '2-2', 'yes yes yes'],
  ['1 1; 1 2 c2; ?', '2-1', 'yes no no'],
  ['? 3 3; 1 3; ?', '3-3', 'yes yes yes'],
  ['? c2; 1 1; 1', '2-1', 'no yes yes'],
  // The leader would know of the commit, unless it has restarted and a later leader has told it less.
  ['1 1 1 t1 c1; 1 1 t1; 1 t1', '2-1', 'no yes no'],
  ['1 1 1 c1; 1 1; 1', '2-1', 'no yes yes'],
  ['1 2 down; 1; 1', '2-2', 'yes no no'],
  ['1 2; 1 2; 1 2; 1; 1 3 down', '2-2', 'no yes no'],
  ['1 2; 1 down; 1', '2-2', 'no yes no'],
  ['1 down; 1 down; 1', '1-1', 'no no yes'],
  ['1 c1 down; 1 down; 1', '1-1', 'no yes yes'],
])('in %s, entry %s gets %s', async (logs, id, expected) => {
  const answers = await fateOf(logs, id);
  expect(answers.map(({ answer }) => answer).join(' ')).toBe(expected);
  for (const { answer, groups, run } of answers) expect(answer === 'no' ? groups : run).toBeDefined();
});

test.each([
  ['old-term-counted', 'yes'],
  ['sent-counted', 'unknown'],
  ['read-unconfirmed', 'no'],
])('with the bug %s, the execution of the old entry in Figure 8 (c) gets %s', async (bug, expected) => {
  const [, , executed] = await fateOf('1 2 4; 1 2; 1 2; 1; 1 3', '2-2', bug);
  expect(executed.answer).toBe(expected);
});

test.each([
  ['?; ?; ?', [0, 1, 2]],
  ['?;?;?;?;?;?;?', [0, 1, 2, 3, 4, 5, 6]],
  ['1 ? 3; ? 2; 1 ?', [0, 1, 2]],
  ['1 1 ?; 1 2; 1 2', [0, 1, 2]],
  ['1 1 ?; 1 2 t2; 1 2 t2', [1, 2]],
  ['1 1 ?; 1 2 c2; 1 2', [1, 2]],
  ['1 2 c2; ?; 1', [0, 1]],
  ['1 2 down; 1 2; 1', [1]],
  ['1 down; 1 down; 1', []],
  ['1 1 2 t3 c2; 1 1 t5 c1; 1 1 2 t2 c3', [0, 2]],
  ['1 1 2 t2 c2; 1 1 t2 c2; 1 t1 c0', [0, 1]],
  ['1 3 c2; 1 3; 1 3; 1 c1; 2', [0, 1, 2]],
  ['1 t1 c1; 1 2 t2; 1 2 t4 c2 down', [1]],
  ['t4; t0; t2', [0, 1, 2]],
])('%s can happen, and %j can be elected', async (logs, electable) => {
  const { reachable, facts, answer } = await ask(logs);
  expect([reachable.answer, facts.electable], reachable.reason).toEqual(['yes', electable]);
  for (const row of [0, 1]) {
    expect((await answer(`elect-${row}`)).answer).toBe(electable.includes(row) ? 'yes' : 'no');
  }
  expect(reachable.filled !== undefined).toBe(logs.includes('?'));
  if (reachable.filled === undefined) return;
  const filled = solver.solve({ ...situationOf(logs), rows: reachable.filled.rows }, () => undefined);
  expect(filled.reachable.answer).toBe('yes');
  expect(filled.reachable.filled).toBeUndefined();
});

test.each([
  ['3 ? 2; ?; ?', 'terms-never-decrease', '0.0 0.2'],
  ['1 ? 3; 2 ? 3; ?', 'log-matching', '0.0 0.2 1.0 1.2'],
  ['1 3 t2; 1; 1', 'current-term', '0.1 0.term'],
  ['1 3; 1 t2; 1 t1', 'no-majority', '0.1 1.term 2.term'],
  ['1 c2; 1; 1', 'commit-rule', '0.commit'],
  ['1 2 c2; 1; 1', 'commit-rule', '0.commit 0.1'],
  ['1 2 4 c2; 1 2; 1 2; 1; 1 3', 'commit-rule', '0.commit 0.1 1.1 2.1 4.1'],
  // Entry 1 was committed only in term 3, which R3 has never seen.
  ['1 3; 1 3; 1 3; 1 t1 c1; 2', 'commit-rule', '3.commit 0.0 1.0 2.0 3.0 4.0'],
  ['1 1 1 t1 c1; 1 1 t1 c2; 1 t1', 'commit-rule', '1.commit 0.commit'],
])('%s is ruled out by %s', (logs, argument, cells) => {
  const { reachable } = solve(logs);
  expect(reachable).toMatchObject({ answer: 'no', argument });
  const places = reachable.marks.clash.map(({ row, column, detail }) => `${row}.${detail ?? column}`);
  expect(places.join(' ')).toBe(cells);
});

test('the run crashes the replicas that are down, and they stay down', async () => {
  const { reachable, answer } = await ask('1 2 down; 1; 1');
  for (const { run } of [reachable, await answer('lose-2-2')]) {
    const own = run.session.session.scenario.commands.filter(({ replica }) => replica === 0);
    expect(own.at(-1).do).toBe('crash');
  }
});

test('a search that gives up is not a no', () => {
  const { notes } = solve('? ? ? 9; ? ? ? ? 9 ?; ? c5; ? c12; ?; ?; ?');
  expect(notes[0]).toBeNull();
});

test('a dash is an empty log, and a question mark is not', () => {
  const withLast = (cell) =>
    solver.solve({ ...situationOf('1 c1;;'), rows: [['1'], ['-'], [cell]] }, () => {});
  expect(withLast('-').reachable.answer).toBe('no');
  expect(withLast('?').reachable.filled.rows).toEqual([['1'], ['-'], ['1']]);
});

test('a bad detail has its place', () => {
  expect(solve('1; 1 t1000')).toMatchObject({ found: '1000', place: { row: 1, detail: 'term' } });
  expect(solve('1 cx; 1')).toMatchObject({ found: 'x', place: { row: 0, detail: 'commit' } });
});
