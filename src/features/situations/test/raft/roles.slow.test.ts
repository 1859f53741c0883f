/** Stated leaders, roles, votes and indices, from the text to the answer. */
import { expect, test } from 'vitest';
import { readSituationLink, writeSituationHash } from '../../model/link.ts';
import { printSituation } from '../../model/text.ts';
import { solver } from '../../protocols/raft/solver.ts';
import { askSituation, parseSituation } from '../../service/ask.ts';

/** The report for a text. Its situation must also survive a file and a link. */
async function askText(text) {
  const { value } = await parseSituation(text, 'raft');
  expect((await parseSituation(printSituation(value, solver))).value).toEqual(value);
  expect(readSituationLink(writeSituationHash(value)).value).toEqual(value);
  const asked = (await askSituation(value)).value;
  return { ...asked, ...asked.report };
}

const toText = (rows) =>
  rows
    .split('; ')
    .map((row, at) => `S${at + 1}: ${row}`)
    .join('\n');

test.each([
  ['leader, term 2, 1 2; leader, term 2, 1 2; 1', '1.role 0.role'],
  ['leader, term 2, 1; 1 2; 1', '0.role 1.1'],
  ['leader, 1, voted for S2; 1; 1', '0.role 0.vote'],
  ['led term 3, 1, current term 2; 1; 1', '0.leads 0.term'],
  ['candidate, term 2, 1 2; 1 2; 1', '0.role 0.1'],
  ['1, term 2, voted for S2; 1, term 1; 1', '0.vote 1.term'],
  ['1, candidate, term 2; 1 1, term 2, votedFor=1; 1, term 1', '1.vote 1.1'],
  ['leader, term 2, 1; 1, term 2, votedFor=null; 1, term 1', '0.role 1.vote 2.term'],
  ['1, has not voted; 1, voted for nobody', '0.0 0.vote 1.vote'],
  ['leader, term 1, 1, nothing committed; 1, commit index 1; 1, term 1', '1.commit 0.commit'],
  ['leader, term 3, 1; 1 2, commit index 2; 1 2', '1.commit 1.1 2.1 0.role'],
  ['1 2, lastApplied=2; 1; 1', '0.commit 0.1'],
])('"%s" is impossible because of %s', async (rows, facts) => {
  const { answer, marks } = (await askText(toText(rows))).reachable;
  const marked = marks?.clash.map(({ row, column, detail }) => `${row}.${detail ?? column}`);
  expect([answer, marked?.join(' ')]).toEqual(['no', facts]);
});

test.each([
  '1 2; 1 2, leader, commit index none; 1, voted for none',
  '1 1 4 5, term 5, commit 3; 1 1 4, term 5, commit 3; 1 1 2 2, term 3, voted for S3, commit 2',
  '1 1, term 1, commit 0; -, term 2, follower, commit 0; 1 1 1, term 2, follower, commit 2',
  '1, leader; 1 2, leader; 1 2, follower',
  '1 3, led term 2; 1 2; 1 3; 1 3; 1 3, leader',
  '1 2, leader, crashed; 1 2, candidate; 1, voted for S2',
])('"%s" has a run', async (rows) => {
  expect((await askText(toText(rows))).reachable.answer).toBe('yes');
});

test('the answers and the run keep the names and indices, and tell every election', async () => {
  const { reachable, questions } = await askText('    20 21 22\nS1: 2\nS2: 2  2  3\nS3: 2  2  4');
  expect(questions[0].label.match(/\d+/g)).toEqual(['22', '3']);
  expect(reachable.reason.match(/S?\d/g).join(' ')).toBe('2 S2 S1 3 S2 S1 4 S3 S1');
  expect(reachable.run.session.session.scenario.names).toMatchObject({ slotOffset: 19 });
});

test('a term with a stated leader cannot be won again', async () => {
  const { answer } = await askText(toText('1, term 1; 1, leader, term 2; 1, term 2'));
  expect((await answer('elect-0')).reason.match(/\d+/g).at(-1)).toBe('3');
});

test.each([
  ['1, leader, term 3; 1 2; 1 2', 'open'],
  ['1, leader; 1 2; 1 2', 'open'],
  ['1, leader, term 3; 1 2 ?; 1 2', 'open'],
  ['1 2, leader, term 4; 1 3; 1, down', 'open'],
  ['1, leader, term 1; 1 2; 1 2', 'safe'],
  ['1, leader, term 3, down; 1 2; 1 2', 'safe'],
])('a stated leader can act without an election: in "%s", the second entry is %s', async (rows, name) => {
  const { fate } = await askText(toText(rows));
  expect((await fate('lose-2-2')).name).toBe(name);
});

test.each([
  ['(1, x = 3) (1, sh) (2, sh); (1, x=3) (1, sh); (1, x=3)', 'x=3 sh sh′'],
  ['1 1:add 3:y←1; 1 2(B); 1', 'A add B y←1'],
  ['(12, x<-1); (12, x<-1) (12, a long command); -', 'x<-1 B'],
])('the run of "%s" calls its entries %s', async (rows, names) => {
  const { workload, commands } = (await askText(toText(rows))).reachable.run.session.session.scenario;
  const submitted = commands.filter((command) => command.do === 'submit');
  expect(submitted.map(({ client }) => workload.names[client]).join(' ')).toBe(names);
});

test.each([
  ['1, term 5', ['5'], ['2', '3', 'S3', '5']],
  ['1, term 3, voted for S3', ['4'], ['2', '3', 'S3', '3']],
  ['1, term 3', null, ['2', '3']],
])('the votes belong to the term that the answer names, if S3 has "%s"', async (row, headline, reason) => {
  const { answer } = await askText(toText(`1 2 2, leader, term 2; 1 2 2, term 2; ${row}`));
  const elected = await answer('elect-0');
  expect(elected.headline.match(/\d+/g)).toEqual(headline);
  expect(elected.reason.match(/S?\d/g).slice(-reason.length)).toEqual(reason);
});
