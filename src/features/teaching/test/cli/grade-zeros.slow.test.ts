/** A 0 needs the student's own failure. Neither a draft nor a mistake of the teacher earns one. */

import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import { expect, it, onTestFinished, vi } from 'vitest';
import { withOpenDemands } from '../../../../../test/support/cli/demands.ts';
import { QUIET } from '../../../../../test/support/custom-challenge.ts';
import { zipOf } from '../../../../../test/support/files.ts';
import { grade, gradeFiles, handIn, TITLE } from '../../../../../test/support/grading.ts';
import { gradesAfterImport, gradesIn } from '../../../../../test/support/moodle.ts';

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
  const line = `z --gradebook book --column Grade --out o --missing zero --csv${decision && ' --decisions d'}`;
  const { store, rows, err } = await grade(files, ...line.split(' '));
  return {
    grades: gradesAfterImport(book, store.get('o')),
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
  list('Notes', 'extension until May'),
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
  worksheet('Lähetetty - 2 päivää myöhässä -  - ', 'Lähetetty -  - '),
  list('Notes', 'good effort'),
  list('Section', 'Extension School', 'College'),
  list('Campus', 'Extension School', 'College'),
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
  ['nowhere --challenge quiet --gradescope', 'nowhere'],
  ['a.ts --must agreement,totality --solves decision --gradescope', 'totality'],
  ['a.ts --must progress --solves broadcast', 'progress'],
  ['a.ts --must termination --solves log', 'termination'],
  ['a.ts --must progress,termination', '--must'],
  ['a.ts --must termination --solves broadcast --assumes reliable-links', 'termination'],
  ['a.ts --must agreement --gradescope', '--solves'],
  ['a.ts --must agreement --solves log --tolerates liars', '--assumes'],
  ['a.ts --must agreement --solves log --assumes any', '--tolerates'],
  ['a.ts --must agreement --gradescope --bug x', '--bug'],
  ['a.ts --must agreement --gradescope --replicas 99', '--replicas'],
  ['a.ts --must agreement --gradescope --budget 0', '--budget'],
  ['a.ts --must agreement --gradescope --memory 1', '--memory'],
])('grades nobody with %s', async (line, cause) => {
  const { code, out, err } = await gradeFiles({ quiet: QUIET, 'a.ts': '' }, ...line.split(' '));
  expect([code, out]).toEqual([2, '']);
  expect(err.trim().split('\n')).toEqual([expect.stringContaining(cause)]);
});

it.each(['stop-progress', 'practice-pbft-follower'])('warns if nobody has played %s', async (challenge) => {
  const files = { a: handIn('Ada'), b: handIn('Ben', false), book: list('Notes', '') };
  const line = `a b --challenge ${challenge} --gradebook book --column Grade --out o --missing zero`;
  const { out, store } = await gradeFiles(files, ...line.split(' '));
  expect(gradesIn(store.get('o'), 'Grade')).toBe('_ _ _');
  expect(out).toMatch(new RegExp(`^Warning: .*${TITLE}`, 'm'));
});

it.each([
  'nowhere',
  'other --challenge stop-progress',
  '--decisions stale',
  '--gradebook book --column Name',
])('keeps the point of a solution in Gradescope beside %s', async (rest) => {
  const other = handIn('Ada', true, { challenge: 'own-2', title: 'Last week' });
  const files = { a: handIn('Ada'), other, book: list('Notes', ''), stale: 'file,student\ngone,nobody' };
  const { code, out } = await grade(files, '--gradescope', 'a', ...rest.split(' '));
  expect([code, JSON.parse(out).score]).toEqual([0, 1]);
});

const ENDS_EARLY = [
  ['message', { isReady: true }],
  ['close', 1],
];

/** Grades a file whose process only emits these events. */
function gradeWithEvents(events: readonly (readonly [string, unknown])[], flags = '--must agreement') {
  const child = new EventEmitter();
  function send(): void {
    for (const event of events) child.emit(...event);
  }
  const fork = vi
    .spyOn(childProcess, 'fork')
    .mockReturnValue(Object.assign(child, { stdio: [], kill() {}, send }));
  syncBuiltinESMExports();
  onTestFinished(() => {
    fork.mockRestore();
    syncBuiltinESMExports();
  });
  return gradeFiles(
    { 'a.ts': 'protocol({});' },
    'a.ts',
    '--gradescope',
    ...withOpenDemands(flags).split(' '),
  );
}

it.each([
  ['cannot be created', undefined, [['error', new Error('spawn EAGAIN')]]],
  ['ends before it runs the file', undefined, ENDS_EARLY],
  [
    'is ended by the file',
    0,
    [
      ['message', {}],
      ['close', 1],
    ],
  ],
])('scores a process that %s as %s', async (_, score, events) => {
  const { code, out } = await gradeWithEvents(events);
  expect([code, JSON.parse(out).score]).toEqual([0, score]);
});

it.each([
  ['agreement --tolerates crashes --liars 1', true],
  ['agreement --tolerates liars --replicas 6 --liars 2', true],
  ['agreement --tolerates liars --replicas 3', true],
  ['agreement --tolerates liars:2f+1 --assumes none', true],
  ['agreement --tolerates crashes:1f+1 --solves log --assumes none', true],
  ['certificates --assumes no-signatures', false],
  ['agreement --tolerates liars --replicas 7 --liars 2', false],
  ['integrity --tolerates crashes --replicas 3 --liars 0', false],
  ['agreement,totality,termination --assumes lock-step --tolerates liars:2f+1', false],
])('accepts --must %s, with a warning: %s', async (flags, warns) => {
  const { code, err } = await gradeWithEvents(ENDS_EARLY, `--must ${flags}`);
  expect([code, err.startsWith('Warning: ')]).toEqual([0, warns]);
});

it('gives a missing student no 0 while a decision matches nothing', async () => {
  const book = list('Notes', '');
  expect(await gradeClass(book, null)).toMatchObject({ grades: '1 0 0', points: '0' });
  expect(await gradeClass(book, null, '7002')).toMatchObject({ grades: '1 0 _', points: '' });
});
