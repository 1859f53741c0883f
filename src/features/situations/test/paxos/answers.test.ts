/** How Paxos situations are read and answered. Every "yes" here has been confirmed by the real replicas. */
import { expect, it } from 'vitest';
import { nextBallot } from '../../../../protocols/paxos/options.ts';
import { solver } from '../../protocols/paxos/solver.ts';
import { askSituation, parseSituation } from '../../service/ask.ts';
import { confirmClaim } from '../../service/confirm.ts';

async function ask(text: string) {
  return askSituation((await parseSituation(text, 'paxos')).value);
}

it('has five possible examples and an impossible one', async () => {
  const answers = [];
  for (const { text } of solver.form.examples) answers.push((await ask(text)).value.report.reachable.answer);
  expect(answers).toEqual(['yes', 'yes', 'yes', 'yes', 'yes', 'no']);
});

it.each([
  ['5 3 X', 'yes'],
  ['100 100 foo; 250; 250 250 bar', 'yes'],
  ['(5.1, X); (5.1, X); (3.4, Y); -; -', 'yes'],
  ['5.1 5.1 X; 5.1 5.1 X; 5.1 5.1 X; 3.4 3.4 Y; 3.4 3.4 Y', 'yes'],
  ['4 4 10; 4 4 10; 2 2 5', 'yes'],
  ['Acceptor | promised | accepted\nA | 5 | (3, X)\nB promised 5\nC - - -', 'yes'],
  // This needs a ballot 4 with X, which no acceptor shows any more.
  ['4 1 X; 5 3 Y; 5 5 X', 'yes'],
  // Two leaders pick the same value independently.
  ['1 1 X; 2; 2 2 X', 'yes'],
  ['1 2 X; 2 2 X; 2', 'unknown'],
  ['accepted (3, u); accepted (6, w); promised none, accepted none', 'no'],
  ['(3, u); (6, w); - - -', 'no'],
  ['(3, u); (6, w); ⊥', 'yes'],
  ['(3, u); 6 6 w; (0, ⊥)', 'yes'],
  ['- ? X; 1; 1', 'unknown'],
  ['0 0 X; 0 0 X; -', 'yes'],
  ['A: 2 2 X\nB (leader): 2 2 X\nC (led ballot 1): 1', 'yes'],
  ['A: 2 2 X\nB: 2 2 X\nC (leader): ?', 'yes'],
  ['A: 2 2 X\nB: 2 2 X\nC (led ballot 2): 1', 'unknown'],
  ['bugs: promise-not-raised\n1 2 X; 2 2 X; 2', 'yes'],
  ['bugs: reports-ignored\n1 1 X; 2 1 X; 2 2 Y', 'yes'],
  ['bugs: promise-ignored\n1 1 X; 2 1 X; 2 2 Y', 'yes'],
  ['bugs: promise-forgotten\n1 1 X; 1 1 X; 2 2 Y', 'yes'],
  ['bugs: lowest-ballot\n3 3 X; 3 2 Y; 2 2 Y', 'yes'],
  ['bugs: gaps-left\n3 3 X; 3 2 Y; 2 2 Y', 'no'],
])('answers %j with %s', async (text, answer) => {
  expect((await ask(text)).value.report.reachable.answer).toBe(answer);
});

it.each([
  ['1 1 X; 1 1 Y; 1', 'one-value', '01 02 11 12'],
  ['2 2 X; 1; 1', 'no-majority', '01 02 10 20'],
  ['1 1 X; 2 1 X; 2 2 Y', 'chosen-stays', '01 02 11 12 21 22'],
  ['5 1 X; 5 3 Y; 5 5 Z', 'too-many-values', '01 02 11 12 21 22'],
  ['3 1 X; 5 3 Y; 5 5 X', 'highest-report', '00 11 12 21 22'],
])('rules out %s by %s, and marks the cells', async (text, expected, cells) => {
  const { argument, marks } = (await ask(text)).value.report.reachable;
  expect(argument).toBe(expected);
  expect(marks.clash.map(({ row, column }) => `${row}${column}`).sort()).toEqual(cells.split(' '));
});

it.each([
  ['3 1 X; 2 2 Y; 3 3 X', 'yes'],
  ['1 1 Y; 2 2 X; 2 2 X', 'no'],
  ['bugs: promise-forgotten\n1 1 Y; 2 2 X; 2 2 X', 'unknown'],
  ['bugs: promise-forgotten\n3 1 X; 2 2 Y; 3 3 X', 'yes'],
  ['bugs: reports-ignored\n1 1 X; 1 1 X; 1 1 X', 'yes'],
  // The next leader must propose X, but the one after it need not.
  ['bugs: lowest-ballot\n3 2 X; 4 3 X; 4 4 Y', 'yes'],
])('asked whether X can be lost in %j, says %s', async (text, expected) => {
  expect((await (await ask(text)).value.answer('lose-X')).answer).toBe(expected);
});

it.each([
  ['- 1 X; 1; 1', /^Yes, if R0 /, 1],
  ['A: 2 2 X\nB: 2 2 X\nC (proposer): -', /^Yes, if C /, 1],
  ['A: - 2 X\nB: 2\nC (leader): 2 - -', /^Yes, if A .* if C /, 2],
])('names the condition under which our stricter replicas reach %j', async (text, headline, count) => {
  const { reachable, leftOut } = (await ask(text)).value.report;
  expect(reachable.headline).toMatch(headline);
  expect(leftOut).toHaveLength(count);
});

it('gives each listed ballot to its proposer, and the higher ones to the replicas in turn', () => {
  const setting = { replicas: 3, options: { own: { ballots: '5:R0, 8:R0' } } };
  expect([0, 5, 8].map((known) => nextBallot(setting, 0, known))).toEqual([5, 8, 10]);
  expect([1, 2].map((self) => nextBallot(setting, self, 0))).toEqual([11, 9]);
});

it.each([
  ['A: 2 2 X\nB: 2\nC: -', 'yes'],
  ['A: 2 2 X\nB: no promise\nC: -', 'unknown'],
  ['A: 2 2 Y\nB: 2\nC: -', 'unknown'],
  ['A: 2 2 X\nB (led ballot 2): 2\nC: -', 'unknown'],
  ['A (leader): 2 2 X\nB: 2\nC: -', 'unknown'],
  ['A: 2 2 X\nB: 2\nC: down', 'unknown'],
])('checks a run against %j, even if its solver saw another table', async (text, answer) => {
  const seen = await parseSituation('2 2 X; 2; -', 'paxos');
  const stated = await parseSituation(text, 'paxos');
  const { reachable } = solver.solve(seen.value, () => undefined);
  expect((await confirmClaim(stated.value, reachable, solver.form)).answer).toBe(answer);
});
