/** Known questions about Raft logs. Every "yes" here is confirmed by a run of the real replicas. */
import { expect, test } from 'vitest';
import { form } from '../../protocols/raft/form.ts';
import { ask, losses, solve } from './ask.ts';

const example = (id) =>
  form.examples
    .find((one) => one.id === id)
    .text.replace(/R\d:/g, '')
    .replaceAll('\n', ';');

test.each([
  [example('five-logs'), [0, 1, 4], 2],
  [example('figure-7'), [0, 1, 3, 4], 9],
  [example('figure-8a'), [0, 1, 2, 3, 4], 1],
  [example('figure-8b'), [0, 1, 4], 1],
  [example('figure-8c'), [0, 1, 2, 4], 1],
  [example('figure-8d'), [0, 1, 2, 3, 4], 2],
  [example('figure-8e'), [0, 1, 2], 3],
  [example('lost-later'), [0, 1, 2], 0],
  // These two are from the lectures of MIT 6.824.
  ['3; 3 3 4; 3 3 5', [1, 2], 2],
  ['5 6 7; 5 8; 5 8', [1, 2], 2],
  // These two need a leader that leaves no entry.
  ['1 1; 1 1; 1 2', [0, 1, 2], 1],
  ['1 1; 1 1 4; 2', [1, 2], 0],
  // R1 leads terms 1 and 3, and R0 is still empty in term 2.
  ['1 1; 1 1 3; 2', [1, 2], 0],
  ['1 99; 1 250; 1', [0, 1], 1],
  ['3 9', [0], 2],
  ['1 1; 1', [0], 2],
  [';;', [0, 1, 2], 0],
])('%s can happen, %j can be elected, and %i entries are safe', async (logs, electable, safe) => {
  const { reachable, facts } = await ask(logs);
  expect([reachable.answer, facts.electable]).toEqual(['yes', electable]);
  expect(losses(logs).filter(({ answer }) => answer === 'no')).toHaveLength(safe);
});

test.each([
  ['1 - 2; 1; 1', 'no-gaps', '0.1 0.2'],
  ['1 3 2; 1; 1', 'terms-never-decrease', '0.1 0.2'],
  ['1 3; 2 3;', 'log-matching', '0.0 0.1 1.0 1.1'],
  ['1 2; 1 1 2;', 'election-safety', '0.1 1.2'],
  [example('three-leaders'), 'no-majority', '2.1 0.1 1.1'],
  // R3 needs its first entry before term 3, because it leads term 4.
  ['1 1; 1 3; 2 2; 2 4;', 'no-majority', '1.1 0.1 2.1 3.0'],
])('%s is ruled out by %s', (logs, argument, cells) => {
  const { reachable } = solve(logs);
  expect(reachable).toMatchObject({ answer: 'no', argument });
  expect(reachable.marks.clash.map(({ row, column }) => `${row}.${column}`).join(' ')).toBe(cells);
});

test('a failed search is not a no', () => {
  expect(solve('1 1 7 8 8 9; 3 3 5 5; 3 3; 1 1 7 8 8 11').reachable.answer).toBe('unknown');
});

test.each([
  [example('five-logs'), 'lose-3-2', 'yes'],
  [example('five-logs'), 'elect-4', 'yes'],
  [example('five-logs'), 'elect-2', 'no'],
  [example('lost-later'), 'lose-1-1', 'yes'],
  // It takes four elections to lose this entry.
  ['1 5; 1 1 3 4; 1 1 3 4; 1 1 3; 1 5; 2', 'lose-1-1', 'yes'],
  ['1 1; 1; 1', 'lose-2-1', 'yes'],
])('after %s, a run answers %s with %s', async (logs, id, expected) => {
  const { answer, run } = await (await ask(logs)).answer(id);
  expect(answer).toBe(expected);
  expect(run.from).toBeGreaterThan(0);
  expect(run.to).toBeGreaterThan(run.from);
});

test.each([
  ['1 2; 1 3; 1 4', 'any-candidate', 'yes'],
  ['1 2; 1 3; 1 5', 'small-majority', 'yes'],
  ['1 2; 1 3; 1 4', 'tail-dropped', 'unknown'],
  ['1 2; 1 3; 1 4', 'old-term-counted', 'no'],
  ['1 3; 2 3;', 'any-candidate', 'no'],
  ['1 3; 2 3;', 'no-step-down', 'unknown'],
  ['2 1;;', 'vote-forgotten', 'unknown'],
])('%s with the bug %s gets %s', async (logs, bug, expected) => {
  expect((await ask(logs, bug)).reachable.answer).toBe(expected);
});

test.each([
  ['any-candidate', 'yes'],
  ['small-majority', 'yes'],
  ['always-truncate', 'unknown'],
  ['read-unconfirmed', 'no'],
])('with the bug %s, losing a committed entry gets %s', async (bug, expected) => {
  expect((await (await ask('1 1; 1 1; 1', bug)).answer('lose-2-1')).answer).toBe(expected);
});

test('a mistake has its place', () => {
  for (const found of ['x', '0', '-1', '1.5', '1000'])
    expect(solve(`1; 1 ${found}`)).toMatchObject({ found, place: { row: 1, column: 1 } });
  expect(solve('1 '.repeat(13))).toMatchObject({ found: '13', place: { row: 0 } });
});
