/** A 0 needs the student's own failure. Neither a draft nor a mistake of the teacher earns one. */
import { expect, it } from 'vitest';
import { readDemands } from '../../src/cli/custom/demand-flags.ts';
import { findContradiction } from '../../src/cli/grade/code/contradictions.ts';
import { QUIET } from '../support/custom-challenge.ts';
import { zipOf } from '../support/files.ts';
import { grade, gradeFiles, handIn, TITLE } from '../support/grading.ts';
import { gradesIn } from '../support/moodle.ts';

const NAMES = ['Ada', 'Ben', 'Fay'];
const SUBMITTED = 'Submitted for grading -  - ';
const EXTENDED = 'Draft (not submitted) - Extension granted until: Friday, 9 October 2026 -  - ';

const list = (heading: string, ofFay: string, usual = '') =>
  [
    `Name,ID,${heading},Grade`,
    ...NAMES.map((name, at) => `${name},700${at},${name === 'Fay' ? ofFay : usual},`),
  ].join('\n');
const worksheet = (ofFay: string, usual = SUBMITTED) =>
  [
    'Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),' +
      'Last modified (grade)',
    ...NAMES.map(
      (name, at) => `Participant ${at + 1},${name},"${name === 'Fay' ? ofFay : usual}",,1,Yes,-,-`,
    ),
  ].join('\n');

/** Ada has solved the challenge, and Ben has not. */
async function gradeClass(book: string, ofFay: object | string | null, decision = '') {
  const z = zipOf({ a: handIn('Ada'), b: handIn('Ben', false), ...(ofFay && { 'Fay.json': ofFay }) });
  const files = { z, book, d: `file,student\nFay.json,${decision}` };
  const line = `z --gradebook book --column Grade --out o --csv${decision && ' --decisions d'}`;
  const { store, rows, err } = await grade(files, ...line.split(' '));
  return {
    grades: gradesIn(store.get('o'), 'Grade'),
    points: rows.find(({ student }) => student === 'Fay').points,
    isNamed: /^Warning: .*Fay/m.test(err),
  };
}

const WITHHELD = { grades: '1 0 _', points: '', isNamed: true };

it.each([
  worksheet(EXTENDED),
  worksheet('Draft (not submitted) -  - '),
  worksheet('Reopened -  - '),
  worksheet('Submitted for grading - Extension granted until: Friday -  - '),
  worksheet('Luonnos -  - ', 'Lähetetty -  - '),
  list('Extension (days)', '3', '0'),
  list('Extension [Total Pts: 0 Text] |3', 'until May'),
  list('Due', '2026-10-09', '2026-10-01'),
  list('Status', 'DRAFT', 'submitted'),
  list('Notes', 'ill until May'),
  list('Feedback', 'You have one more week', 'Seen'),
  list(`${TITLE} [Total Pts: 1 Score] |4`, 'In Progress', 'Needs Grading'),
])('gives no 0 for unsolved work that is not final, but points for a solution (%#)', async (book) => {
  expect(await gradeClass(book, handIn('Fay', false))).toEqual(WITHHELD);
  expect((await gradeClass(book, handIn('Fay'))).grades).toBe('1 0 1');
});

it.each([
  ['missing', null, ''],
  ['unreadable', '{', ''],
  ['unreadable and assigned', '{', 'Fay'],
  ['left out', handIn('Fay', false), 'nobody'],
])('heeds an extension if the work is %s', async (_, file, decision) => {
  expect(await gradeClass(worksheet(EXTENDED), file, decision)).toEqual(WITHHELD);
});

it.each([
  worksheet('Submitted for grading - 1 day late -  - '),
  worksheet('Lähetetty -  - ', 'Lähetetty -  - '),
  list('Extension', 'no'),
  list('Due', '2026-10-01', '2026-10-01'),
  list('Status', 'late', 'submitted'),
  list('Notes', 'no extension'),
  list('Feedback', 'Wrong replica'),
  list('Extended essay (7)', '8'),
])('gives 0 for unsolved work that is final (%#)', async (book) => {
  expect(await gradeClass(book, handIn('Fay', false))).toEqual({
    grades: '1 0 0',
    points: '0',
    isNamed: false,
  });
});

it('marks a draft in JSON, and gives it no score in Gradescope', async () => {
  const files = { f: handIn('Fay', false), book: worksheet(EXTENDED) };
  const { out, err } = await grade(files, 'f', '--class', 'book', '--json');
  expect(JSON.parse(out)[0].mayHaveWork).toBe(true);
  expect(err).toMatch(/^Warning: .*Fay/m);
  expect((await grade(files, 'f', '--class', 'book', '--gradescope')).out).not.toContain('"score"');
});

it.each([
  '--challenge stop-progress',
  '--challenge stop-progress --challenge fork-with-two',
  '--challenge edited',
])('gives a solution no 0 if the teacher grades with %s', async (flags) => {
  const files = { a: handIn('Ada'), edited: QUIET.replaceAll('Crash', 'Stop') };
  const { out } = await gradeFiles(files, 'a', '--gradescope', ...flags.split(' '));
  expect(JSON.parse(out).tests[0].max_score).toBe(1);
  expect(out).not.toContain('"score"');
  expect((await gradeFiles(files, 'a', '--csv', ...flags.split(' '))).rows[0].points).toBe('');
});

it.each([
  ['a b --challenge stop-progress --class book --out o', TITLE],
  ['a b --challenge practice-pbft-follower --csv', TITLE],
  ['a b --challenge quiet --class book --out o --decisions d', 'typo'],
  ['b --challenge quiet --gradebook book --column Name --gradescope', 'Name'],
  ['nowhere --challenge quiet --gradescope', 'nowhere'],
  ['a.ts --must agreement,totality --solves decision --gradescope', 'totality'],
  ['a.ts --must progress --solves broadcast', 'progress'],
  ['a.ts --must termination --solves log', 'termination'],
  ['a.ts --must progress,termination', '--must'],
  ['a.ts --must termination --solves broadcast --assumes reliable-links', 'termination'],
  ['a.ts --must evidence --assumes no-signatures', 'evidence'],
  ['a.ts --must agreement --tolerates crashes --liars 1', '--liars'],
  ['a.ts --must agreement --tolerates liars --replicas 6 --liars 2', '--liars'],
  ['a.ts --must agreement --tolerates liars --replicas 3', '--replicas'],
  ['a.ts --must agreement --tolerates liars:5f+1 --replicas 5', '--replicas'],
  ['a.ts --must agreement --tolerates liars:2f+1 --assumes none', '--tolerates'],
  ['a.ts --must agreement --tolerates crashes:1f+1 --solves log --assumes none', '--tolerates'],
])('grades nobody with %s', async (line, cause) => {
  const submissions = { a: handIn('Ada'), b: handIn('Ben', false), 'a.ts': '' };
  const files = { ...submissions, quiet: QUIET, book: list('Notes', ''), d: 'file,student\ntypo,Fay' };
  const { code, out, err, store } = await gradeFiles(files, ...line.split(' '));
  expect([code, out, store.has('o')]).toEqual([2, '', false]);
  expect(err.trim().split('\n')).toEqual([expect.stringContaining(cause)]);
});

it.each([
  { '--must': 'agreement,progress,certificates', '--solves': 'log', '--assumes': 'none' },
  { '--must': 'agreement', '--tolerates': 'liars', '--replicas': '7', '--liars': '2' },
  { '--must': 'integrity', '--tolerates': 'crashes', '--replicas': '3', '--liars': '0' },
  { '--must': 'agreement,totality,termination', '--assumes': 'lock-step', '--tolerates': 'liars:2f+1' },
])('accepts the demands %j', (flags) => {
  const given = { value: (flag: string) => flags[flag] ?? null };
  expect(findContradiction(readDemands(given).value, given)).toBeNull();
});
