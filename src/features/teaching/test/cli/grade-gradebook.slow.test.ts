/** `grade --gradebook`: each site gets a file with the new points, in the form of its export. */
import { expect, it } from 'vitest';
import { QUIET, solvedHandIn } from '../../../../../test/support/custom-challenge.ts';
import { type Files, workbookOf, zipOf } from '../../../../../test/support/files.ts';
import { grade, handIn, linkOf } from '../../../../../test/support/grading.ts';
import { customId } from '../../../course/path/model/custom-file.ts';

async function written(book: Files[string], files: Files, ...args: string[]): Promise<Buffer> {
  const { store } = await grade(
    { book, z: zipOf(files) },
    'z',
    '--gradebook',
    'book',
    '--out',
    'out',
    '--missing',
    'zero',
    ...args,
  );
  return Buffer.from(store.get('out'));
}

const lines = (...rows: string[]) => `${rows.join('\r\n')}\r\n`;

it('Canvas gets a new assignment, and no other', async () => {
  const book = lines(
    'Student,ID,SIS Login ID,Section,Quiz (7),Final Score',
    ',,,,Manual Posting,',
    '    Points Possible,,,,10.00,(read only)',
    '"Okafor, Ada",311,007,A,-1.50,90',
    '"Ito, Ben",312,bito,A,,',
    '"Roy, Cy",313,croy,A,EX,',
    '"Student, Test",9,t,A,,',
  );
  const files = {
    'okaforada_LATE_311_1_a.json': handIn('Ada Okafor'),
    'itoben_LATE_312_2_a.json': handIn('Ben Ito'),
    'itoben_312_3_a.json': handIn('Ben Ito'),
  };
  expect((await written(book, files, '--points', '5')).toString()).toBe(
    lines(
      'Student,ID,SIS Login ID,Section,No quorum left',
      '    Points Possible,,,,5',
      '"Okafor, Ada",311,007,A,5',
      '"Ito, Ben",312,bito,A,5',
      '"Roy, Cy",313,croy,A,0',
    ),
  );
});

it('Blackboard’s text with tabs stays UTF-16, and a deadline marks what came later', async () => {
  const text = (...rows: string[][]) =>
    Buffer.from(
      `\ufeff${lines(...rows.map((cells) => cells.map((cell) => `"${cell}"`).join('\t')))}`,
      'utf16le',
    );
  const header = ['Last Name', 'First Name', 'Username', 'No quorum left [Total Pts: 10 Score] |42'];
  const files = {
    'HW_zoe_attempt_2026-10-01-23-59-30_a.json': handIn('Zoë Li'),
    'HW_bito_attempt_2026-10-02-00-00-01_a.json': handIn('Ben Ito'),
  };
  const book = text(header, ['Li', 'Zoë', 'zoe', 'Needs Grading'], ['Ito', 'Ben', 'bito', '']);
  expect(await written(book, files, '--due', '2026-10-01')).toEqual(
    text(
      [...header, 'No quorum left late'],
      ['Li', 'Zoë', 'zoe', '10', ''],
      ['Ito', 'Ben', 'bito', '10', 'late'],
    ),
  );
});

it('Brightspace keeps the marks of its keys, and its last column', async () => {
  const book = lines('\ufeffOrgDefinedId,Username,End-of-Line Indicator', '#007,#ada,#');
  expect((await written(book, { a: handIn('007') })).toString()).toBe(
    lines('\ufeffOrgDefinedId,Username,No quorum left Points Grade,End-of-Line Indicator', '#007,#ada,1,#'),
  );
});

it.each([
  'No quorum left (12)',
  'Assignment: No quorum left (Real)',
  'No quorum left |42',
  'No quorum left Points Grade <Numeric MaxPoints:1 Weight:5>',
])('the column %s is filled, and loses no grade', async (heading) => {
  const book = (...grades: string[]) =>
    lines(`Name;ID;${heading};Other`, ...grades.map((cell, at) => `S${'abcd'[at]};700${at};${cell};-`));
  const out = await written(book('0', '0,5', 'EX', '-'), { a: handIn('7000'), b: handIn('7001', false) });
  expect(out.toString()).toBe(book('1', '0,5', 'EX', '0'));
});

it('nobody gets 0 whose hand-in may be among those that need a look', async () => {
  const book = 'Name,ID\nAda Okafor,7001\nBen Ito,7002\nCy Roy,7003';
  const out = await written(book, { a: handIn('7001', false), b: handIn('Benny') });
  expect(
    out
      .toString()
      .split('\n')
      .map((line) => line.split(',')[2]),
  ).toEqual(['No quorum left', '0', '', '']);
});

it('gives fractional points, and skips a shifted row and Canvas’s test student', async () => {
  const book = (cell) =>
    lines('ID,Name,No quorum left,Note', `7001,Ada,${cell},`, '7002,Ben,,,ill', '7003,"Student, Test",,');
  expect((await written(book(''), { a: handIn('Ada') }, '--points', '2.5')).toString()).toBe(book('2.5'));
});

it('does not save CSV under the name of a workbook', async () => {
  const files = { a: handIn('Ada'), book: 'Name,ID\nAda,7001' };
  const { code, store } = await grade(files, 'a', '--gradebook', 'book', '--out', 'o.xlsx');
  expect([code, store.has('o.xlsx')]).toEqual([2, false]);
});

it('a comment in a workbook keeps its line breaks', async () => {
  const book = workbookOf([
    ['Name', 'Student\nID', 'Feedback'],
    ['Ada', 7001, 'Good start;\n-2 for\tstyle'],
    ['Ben', 7002, 'Fine'],
  ]);
  expect((await written(book, { a: handIn('7002') })).toString()).toBe(
    '\ufeffName,"Student\nID",Feedback,No quorum left\nAda,7001,"Good start;\n-2 for\tstyle",\nBen,7002,Fine,1',
  );
});

it('a workbook without ids keeps its cells, and a decision finds its student by the row', async () => {
  const book = workbookOf([
    ['Name', 'Feedback'],
    ['Ada', ' <b>\n"ok" '],
    ['Ben', '-'],
    ['Ben', ' x '],
  ]);
  const files = { book, a: handIn('Ben'), d: lines('file,student', 'a,line 4') };
  const { store } = await grade(files, 'a', '--gradebook', 'book', '--decisions', 'd', '--out', 'out');
  expect(Buffer.from(store.get('out')).toString()).toBe(
    '\ufeffName,Feedback,No quorum left\nAda," <b>\n""ok"" ",\nBen,-,\nBen, x ,1',
  );
});

it.each([
  ['=1+1', 7002, 1],
  ['-1+1;@x', 7002, 1],
  ['-A1', 7002, 1],
  ['Ben', '=1+1', 2],
])('refuses a workbook whose row %s, %s would hold a formula', async (name, id, column) => {
  const files = {
    a: handIn('Ada'),
    book: workbookOf([
      ['Name', 'ID'],
      ['Ada', 7001],
      [name, id],
    ]),
  };
  const { err, store } = await grade(files, 'a', '--gradebook', 'book', '--out', 'out');
  expect([err, store.has('out')]).toEqual([expect.stringContaining(`row 3, column ${column}`), false]);
});

it.each([
  'Ben_2_assignsubmission_file/.answer.json',
  'Ben_2_assignsubmission_file/quiet.challenge.txt',
  'Ben/Thumbs.db',
])('a student who sent only %s keeps the old grade', async (path) => {
  const book = (ada, cy) => lines('Name,ID,No quorum left', `Ada,7001,${ada}`, 'Ben,7002,', `Cy,7003,${cy}`);
  const z = zipOf({ 'Ada/a.json': handIn('Ada'), 'Ada/.DS_Store': 'x', '.DS_Store': 'x', [path]: 'x' });
  const { err, store } = await grade(
    { z, book: book('', '') },
    ...'z --gradebook book --out out --missing zero'.split(' '),
  );
  expect(Buffer.from(store.get('out')).toString()).toBe(book(1, 0));
  expect(err.trim().split('\n')).toEqual([expect.stringContaining(path)]);
});

it('a solution with an act that was renamed since gets no 0, and its point with the earlier file', async () => {
  const earlier = QUIET.replaceAll('Crash', 'Crsh');
  const files = {
    earlier,
    book: lines('Name,ID', 'Ada,7001', 'Ben,7002', 'Cy,7003'),
    d: lines('file,student', 'ada.json,7001'),
    z: zipOf({
      'try.json': handIn('Ada', false),
      'ada.json': await solvedHandIn(earlier, 'Ada'),
      'ben.json': handIn('Ben', false, { challenge: customId(QUIET), verdict: 'solved' }),
      'cy-1.json': await solvedHandIn(earlier, 'Cy'),
      'cy-2.json': handIn('Cy'),
    }),
  };
  const graded = async (...args: string[]) => {
    const { store, out } = await grade(files, 'z', '--gradebook', 'book', '--out', 'out', '--json', ...args);
    const open = JSON.parse(out).flatMap(({ outcome, file }) => (outcome === 'needs a look' ? file : []));
    return {
      open,
      points: Buffer.from(store.get('out'))
        .toString()
        .match(/(?<=700\d,)\d?/g),
    };
  };
  expect(await graded()).toEqual({ open: ['z/ada.json'], points: ['', '0', '1'] });
  expect(await graded('--challenge', 'earlier')).toEqual({ open: [], points: ['1', '0', '1'] });
  expect(await graded('--decisions', 'd')).toEqual({ open: [], points: ['0', '0', '1'] });
});

it('Canvas’s row of possible points is no student in another language either', async () => {
  const before = ['Student,ID,SIS Login ID,Section', '    Mögliche Punkte,,,', '"Ito, Ben",312,bito,A'];
  const out = await written(lines(...before), { 'itoben_312_3_a.json': handIn('Ben Ito') }, '--points', '5');
  expect(out.toString()).toBe(lines(...['No quorum left', 5, 5].map((cell, at) => `${before[at]},${cell}`)));
});

it.each([
  ['10', 'A-', '10'],
  ['10', '85%', '10'],
  ['"1,000.00"', '"1,000.00"', '1000'],
  ['"1.000,00"', '800', '1000'],
  ['"7,5"', 'N/A', '"7,5"'],
])('with a maximum of %s, the grade %s stays and a solution gets %s', async (maximum, old, full) => {
  const header = ['Student,ID,SIS Login ID,Section,NO QUORUM LEFT (7)', `Points Possible,,,,${maximum}`];
  const book = lines(...header, 'Ada,311,ada,A,', `Ben,312,ben,A,${old}`);
  expect((await written(book, { a: handIn('Ada') })).toString()).toBe(
    lines(...header, `Ada,311,ada,A,${full}`),
  );
});

it.each(['ten', '1,000'])('the unclear maximum %s is named, and nothing is saved', async (maximum) => {
  const files = {
    a: handIn('Ada'),
    book: `Name;ID;No quorum left [Total Pts: ${maximum} Score] |4\nAda;7001;-`,
  };
  const { err, store } = await grade(files, 'a', '--gradebook', 'book', '--out', 'out');
  expect([err, store.has('out')]).toEqual([expect.stringContaining(maximum), false]);
});

it.each([
  ['Week 1: Quorums (2)', 'Week 1: Quorums (2) (Real)', ''],
  ['Week 1: Quorums (2)', 'Quiz: Week 1: Quorums (2) (Real)', ''],
  ['Week 1: Quorums (2)', 'Week 1: Quorums (2)', ''],
  ['=1+1', 'Other', ",'=1+1"],
])('the title %s beside the heading %s adds %j', async (title, heading, added) => {
  const challenge = QUIET.replace('No quorum left', title);
  const files = { 'quiet.txt': challenge, a: handIn('Ada'), book: `Name,ID,${heading}\nAda,7001,-` };
  const { store } = await grade(files, 'a', '--gradebook', 'book', '--out', 'out');
  expect(Buffer.from(store.get('out')).toString().split('\n')[0]).toBe(`Name,ID,${heading}${added}`);
});

it('a form’s file name changes nothing, unless a student of the class uploaded it', async () => {
  const form = `Timestamp,Email,Link\n2026-10-02 10:00,ada@x.org,${linkOf(handIn('Ada'))}`;
  const list = 'Name,Email\nAda,ada@x.org\nBen,ben@x.org';
  const read = async (name: string) =>
    JSON.parse(
      (await grade({ [name]: form, list }, name, '--class', 'list', '--due', '2026-10-01', '--json')).out,
    )[0];
  expect(await read('week_3_2026_form.csv')).toMatchObject({ sender: 'ada@x.org', late: true, points: 1 });
  expect(await read('ben_3_2026_form.csv')).toMatchObject({ outcome: 'needs a look', points: 0 });
});
