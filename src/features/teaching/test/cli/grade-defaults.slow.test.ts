/** Without any further flag, `grade` changes only what was graded, and all its exports agree. */
import papa from 'papaparse/papaparse.min.js';
import { describe, expect, it } from 'vitest';
import { exportFromCanvas, importIntoCanvas } from '../../../../../test/support/canvas.ts';
import { challenge, solutionOf } from '../../../../../test/support/challenges.ts';
import { zipOf } from '../../../../../test/support/files.ts';
import { grade, gradeFiles, handIn, linkOf, TITLE } from '../../../../../test/support/grading.ts';
import { ASSIGNMENT, gradesIn, moodleFile, parseCsv } from '../../../../../test/support/moodle.ts';

const SAVE = ['z', '--gradebook', 'book', '--out', 'o.csv'];
const HOMEWORK = `${TITLE} (881)`;
const MIDTERM = 'Midterm (7)';
const LIST = 'Name,ID\nAda,7001\nBen,7002\nCy,7003\nDi,7004';

async function solve(name: string, id: string) {
  const played = challenge(id);
  const game = { ...(await solutionOf(played)), hints: 0, verdict: 'solved' };
  return { version: 2, handIn: { name, challenge: id, title: played.title, ...game } };
}

const pointsIn = (rows) => Object.fromEntries(rows.map(({ student, points }) => [student, points]));

describe('after an import into Canvas', () => {
  const createClass = (columns = { Notes: '', [MIDTERM]: '', [HOMEWORK]: '' }) => ({
    301: { Student: 'Lee, Ann', ...columns },
    302: { Student: 'Ito, Ben', ...columns },
    303: { Student: 'Roy, Cy', ...columns },
  });

  it('what a colleague has entered since the export stays', async () => {
    const canvas = createClass();
    const z = zipOf({
      'leeann_301_1_a.json': handIn('Ann Lee'),
      'itoben_302_2_a.json': handIn('Ben Ito', false),
    });
    const { store } = await grade({ z, book: exportFromCanvas(canvas) }, ...SAVE);
    Object.assign(canvas[301], { [MIDTERM]: '9', Notes: 'Call her' });
    Object.assign(canvas[303], { [HOMEWORK]: '8' });
    importIntoCanvas(canvas, store.get('o.csv'));
    expect(canvas).toEqual({
      301: { Student: 'Lee, Ann', Notes: 'Call her', [MIDTERM]: '9', [HOMEWORK]: '10' },
      302: { Student: 'Ito, Ben', Notes: '', [MIDTERM]: '', [HOMEWORK]: '0' },
      303: { Student: 'Roy, Cy', Notes: '', [MIDTERM]: '', [HOMEWORK]: '8' },
    });
  });

  it('a grade stays in the column of a second challenge too', async () => {
    const second = `${challenge('stop-progress').title} (882)`;
    const canvas = createClass({ [HOMEWORK]: '', [second]: '' });
    const z = zipOf({ a: handIn('Ann Lee'), b: await solve('Ben Ito', 'stop-progress') });
    const files = { z, book: exportFromCanvas(canvas) };
    const { store } = await grade(files, ...SAVE, '--challenge', 'stop-progress');
    canvas[301][second] = '8';
    for (const [name, file] of store) if (name.endsWith('.csv')) importIntoCanvas(canvas, file);
    const grades = Object.values(canvas).map((cells) => [cells[HOMEWORK], cells[second]].join());
    expect(grades).toEqual(['10,8', ',10', ',']);
  });

  it.each([
    ['reversed', (cells) => cells.toReversed()],
    ['reversed and without SIS ids', (cells) => cells.toSpliced(2, 2).toReversed()],
    ['with the section last', (cells) => [...cells.toSpliced(4, 1), cells[4]]],
    ['without the section', (cells) => cells.toSpliced(4, 1)],
    ['without the login', (cells) => cells.toSpliced(3, 1)],
    [
      'in capitals',
      (cells, row) => cells.map((cell, at) => (row === 0 && at < 5 ? cell.toUpperCase() : cell)),
    ],
  ])('an export with its columns %s gives the grade, and changes no other', async (_, edit) => {
    const canvas = createClass();
    const book = papa.unparse(parseCsv(exportFromCanvas(canvas).replace('Final', 'Current')).map(edit));
    const { store } = await grade({ z: handIn('Ann Lee'), book }, ...SAVE);
    canvas[301][MIDTERM] = '9';
    expect(importIntoCanvas(canvas, store.get('o.csv'))).toEqual([]);
    expect(canvas[301]).toEqual({ Student: 'Lee, Ann', Notes: '', [MIDTERM]: '9', [HOMEWORK]: '10' });
  });

  it.each([
    ['latin1', '', ','],
    ['utf16le', '\ufeff', '\t'],
  ])(
    'an export that was saved in %s comes back as CSV in UTF-8, with one kind of line ending',
    async (encoding, mark, delimiter) => {
      const original = exportFromCanvas({ 301: { Student: 'Müller, Jörg', [HOMEWORK]: '' } });
      const text = papa
        .unparse(parseCsv(original), { delimiter })
        .replace('(read only)\r\n', '(read only)\n');
      const book = Buffer.from(mark + text, encoding);
      const { store } = await grade({ z: handIn('Jörg Müller'), book }, ...SAVE);
      expect(Buffer.from(store.get('o.csv')).toString().split('\r\n')).toEqual([
        `Student,ID,SIS User ID,SIS Login ID,Section,${HOMEWORK}`,
        expect.stringContaining('Points Possible'),
        '"Müller, Jörg",301,,login301,A,10',
      ]);
    },
  );

  it('lateness is no new assignment, even if a student has left the course', async () => {
    const canvas = createClass();
    const z = zipOf({ 'leeann_LATE_301_1_a.json': handIn('Ann Lee'), b: handIn('Cy Roy') });
    const { store } = await grade({ z, book: exportFromCanvas(canvas) }, ...SAVE);
    delete canvas[303];
    expect(importIntoCanvas(canvas, store.get('o.csv'))).toEqual([]);
  });

  it('the files that students uploaded to a quiz have their points', async () => {
    const canvas = createClass();
    const z = zipOf({
      'lee_ann301_question_9001_55_hand-in.json': handIn('Ann Lee'),
      '_302_question_9001_56_hand-in.json': handIn('Ben Ito'),
      'roycy_303_57_hw1_question_2_3_a.json': handIn('Cy Roy'),
    });
    const { store } = await grade({ z, book: exportFromCanvas(canvas) }, ...SAVE);
    importIntoCanvas(canvas, store.get('o.csv'));
    expect(Object.values(canvas).map((cells) => cells[HOMEWORK])).toEqual(['10', '10', '10']);
  });
});

it('does not overwrite the export with the file of a second challenge', async () => {
  const book = exportFromCanvas({ 1: { Student: 'Ada', [HOMEWORK]: '' }, 2: { Student: 'Ben' } });
  const files = { a: handIn('Ada'), b: await solve('Ben', 'stop-progress'), 'o-2.csv': book };
  const line = 'a b --gradebook o-2.csv --out o.csv --challenge stop-progress';
  const { code, store } = await grade(files, ...line.split(' '));
  expect([code, Buffer.from(store.get('o-2.csv')).toString(), store.has('o.csv')]).toEqual([2, book, false]);
});

describe('Moodle’s export', () => {
  const files = {
    z: moodleFile('teams.zip'),
    book: moodleFile('export.csv'),
    c: moodleFile('depose.challenge.txt'),
  };

  it('comes back with the changed rows, and with the time by which Moodle notices newer grades', async () => {
    const { store } = await gradeFiles(files, ...SAVE, '--challenge', 'c', '--points', '100');
    const [header, ...rows] = parseCsv(store.get('o.csv'));
    const keys = ['First name', 'Last name', 'ID number', 'Email address'];
    expect(header).toEqual([...keys, ASSIGNMENT, 'Last downloaded from this course']);
    expect(rows.map((cells) => cells[4])).toEqual(['100', '100', '100']);
  });

  it.each([[[]], [['--column', '7', '--column', '8']]])(
    'gets no cell of a challenge that the student has not submitted, with %j',
    async (flags) => {
      const handIns = { a: handIn('Ann Field'), b: await solve('Lars Berg', 'stop-progress') };
      const line = 'a b --gradebook book --out o.csv --challenge stop-progress --points 5';
      const { store } = await grade({ ...handIns, book: files.book }, ...line.split(' '), ...flags);
      const saved = [...store].filter(([name]) => name.endsWith('.csv')).map(([, file]) => parseCsv(file));
      const grades = saved.map(([, ...rows]) =>
        rows.map((cells) => [cells[0], cells.length, cells.includes('5')]),
      );
      expect(grades).toEqual([[['Ann', 6, true]], [['Lars', 6, true]]]);
    },
  );

  it.each(['c', 'renamed'])('states no maximum, so a solution of %s gets no points unasked', async (name) => {
    const renamed = files.c.toString().replace('Depose the leader', 'Another title');
    const { err, store } = await gradeFiles({ ...files, renamed }, ...SAVE, '--challenge', name);
    expect([err, store.has('o.csv')]).toEqual([expect.stringContaining('--points'), false]);
  });
});

it('gives a copy 0 by a decision, and leaves the absent students and the copier’s own work alone', async () => {
  const copies = {
    'Ada_1_assignsubmission_file/a.json': handIn('Ada'),
    'Ben_2_assignsubmission_file/a.json': handIn('Ada'),
    'Cy_3_assignsubmission_file/a.json': handIn('Ada'),
    'Cy_3_assignsubmission_file/b.json': handIn('Cy'),
  };
  const d =
    'file,student\nBen_2_assignsubmission_file/a.json,0 for 7002\nCy_3_assignsubmission_file/a.json,0 for Cy';
  const { store, rows } = await grade(
    { z: zipOf(copies), book: LIST, d },
    ...SAVE,
    '--decisions',
    'd',
    '--csv',
  );
  expect(gradesIn(store.get('o.csv'), TITLE)).toBe('1 0 1 _');
  expect(pointsIn(rows)).toEqual({ Ada: '1', Ben: '0', Cy: '1', Di: '' });
  expect(rows.map(({ remarks }) => remarks).join()).not.toContain('edited');
});

it('gives an absent student 0 only if the teacher asks for it', async () => {
  const files = { z: zipOf({ a: handIn('Ada') }), book: 'Name,ID\nAda,7001\nBen,7002' };
  const gradesOfBen = async (...flags) => {
    const { store, rows } = await grade(files, ...SAVE, '--csv', ...flags);
    return [parseCsv(store.get('o.csv'))[2][2], pointsIn(rows).Ben];
  };
  expect(await gradesOfBen()).toEqual(['', '']);
  expect(await gradesOfBen('--missing', 'zero')).toEqual(['0', '0']);
});

it.each([
  [10, []],
  [2.5, ['--points', '2.5']],
])('every export gives a solution %s points', async (points, flags) => {
  const book = exportFromCanvas({ 301: { Student: 'Ada', [HOMEWORK]: '' } });
  const run = (format) => grade({ z: handIn('Ada'), book }, ...SAVE, format, ...flags);
  const { store, rows } = await run('--csv');
  const exported = [
    parseCsv(store.get('o.csv'))[2].at(-1),
    rows[0].points,
    JSON.parse((await run('--json')).out)[0].points,
    JSON.parse((await run('--gradescope')).out).score,
  ];
  expect(exported.map(Number)).toEqual([points, points, points, points]);
});

it('takes --points for the table alone', async () => {
  expect((await grade({ a: handIn('Ada') }, 'a', '--csv', '--points', '4')).rows[0].points).toBe('4');
});

it('gives an unreadable file no 0 in the table, as in the gradebook', async () => {
  const z = zipOf({ a: handIn('Ada'), 'Ben.json': '{' });
  const { store, rows } = await grade({ z, book: LIST }, ...SAVE, '--csv');
  expect([parseCsv(store.get('o.csv'))[2][2], pointsIn(rows).Ben]).toEqual(['', '']);
});

describe('a file for another challenge', async () => {
  const stray = await solve('Cy', 'fork-with-two');
  const z = zipOf({
    a: await solve('Ada', 'stop-progress'),
    b: await solve('Ben', 'stop-progress'),
    c: { version: 2, handIn: { ...stray.handIn, turns: [], verdict: 'not solved' } },
  });
  const worksheet = [
    'Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),' +
      'Last modified (grade)',
    ...['Ada', 'Ben', 'Cy', 'Di'].map((name, at) => `Participant ${at + 1},${name},No submission,,1,Yes,-,-`),
  ].join('\n');

  it.each([
    ['a worksheet', worksheet, 3, []],
    ['a list', LIST, 2, []],
    ['a list and the assignment', LIST, 2, ['--challenge', 'stop-progress']],
  ])('needs a look, and blocks nobody, with %s', async (_, book, column, flags) => {
    const { store, out } = await gradeFiles({ z, book }, ...SAVE, '--json', '--missing', 'zero', ...flags);
    const [header, ...rows] = parseCsv(store.get('o.csv'));
    expect(header).toHaveLength(Math.max(column + 1, parseCsv(book)[0].length));
    expect(rows.map((cells) => cells[column])).toEqual(['1', '1', '', '0']);
    expect(JSON.parse(out)[2]).toMatchObject({ outcome: 'needs a look', student: { name: 'Cy' } });
  });

  it.each([[['stop-progress']], [['stop-progress', 'pay-twice']]])(
    'needs a look beside solutions of %s, if the assignment is a guess',
    async (easy) => {
      const games = ['Ada', 'Ben', 'Cy', 'Di'].flatMap((name) => easy.map((id) => [name, id]));
      const files = {};
      for (const [name, id] of [...games, ['Ada', 'fork-with-two'], ['Ben', 'fork-with-two']])
        files[`${name}-${id}.json`] = await solve(name, id);
      const { code, out, err, store } = await gradeFiles({ z: zipOf(files), book: LIST }, ...SAVE, '--json');
      const open = JSON.parse(out).filter(({ outcome }) => outcome !== 'graded');
      expect(open.map(({ name, outcome, status }) => [name, outcome, status])).toEqual([
        ['Ada', 'needs a look', 'not judged'],
        ['Ben', 'needs a look', 'not judged'],
      ]);
      const [, ...rows] = parseCsv(store.get('o.csv'));
      expect(rows.map((cells) => cells.slice(2))).toEqual(Array(4).fill(easy.map(() => '1')));
      expect([code, err]).toEqual([1, expect.stringContaining('--challenge')]);
    },
  );

  it('gets no score in Gradescope under a mistyped name', async () => {
    const files = {
      a: await solve('Ada Lovelcae', 'fork-with-two'),
      meta: { users: [{ name: 'Ada Lovelace' }] },
    };
    const { out } = await grade(files, 'a', '--class', 'meta', '--gradescope');
    expect(JSON.parse(out)).not.toHaveProperty('score');
  });

  it('gets 0 once the teacher counts it', async () => {
    const files = { z, book: LIST, d: 'file,student\nc,Cy' };
    const { store } = await gradeFiles(files, ...SAVE, '--decisions', 'd');
    expect(parseCsv(store.get('o.csv'))[3]).toEqual(['Cy', '7003', '0']);
  });

  it('makes the grader ask for the assignment if most students agree on none', async () => {
    const split = zipOf({ a: await solve('Ada', 'stop-progress'), c: stray });
    const { err, store } = await gradeFiles({ z: split, book: LIST }, ...SAVE);
    expect([err, store.has('o.csv')]).toEqual([expect.stringContaining('--challenge'), false]);
  });

  it('leaves the unsubmitted challenge without a score in Gradescope', async () => {
    const files = { a: handIn('Ada'), b: await solve('Ada', 'fork-with-two') };
    const { out } = await grade(files, 'a', 'b', '--challenge', 'stop-progress', '--gradescope');
    expect(JSON.parse(out).tests.map(({ score }) => score)).toEqual([1, undefined]);
  });
});

describe.each([
  ['a newer version', { ...handIn('Ben'), version: 3 }],
  ['an unknown key', handIn('Ben', true, { mood: 'fine' })],
  ['an unknown key at the top', { ...handIn('Ben'), signature: 'x' }],
  ['a newer kind of link', linkOf(handIn('Ben')).replace('hand-in=3', 'hand-in=4')],
])('a file with %s', (_, file) => {
  it('needs a look, and blocks nobody', async () => {
    const z = zipOf({ a: handIn('Ada'), [typeof file === 'string' ? 'Ben.txt' : 'b']: file });
    const { store, rows } = await grade({ z, book: LIST }, ...SAVE, '--csv', '--missing', 'zero');
    expect(parseCsv(store.get('o.csv')).map((cells) => cells[2])).toEqual([TITLE, '1', '', '0', '0']);
    expect(pointsIn(rows)).toEqual({ Ada: '1', Ben: '', Cy: '0', Di: '0' });
  });

  it('gets no score in Gradescope, even beside a failed attempt', async () => {
    const files = { file, failed: handIn('Ben', false), meta: { users: [{ name: 'Ben' }] } };
    for (const given of [['file'], ['file', 'failed']]) {
      const { out } = await grade(files, ...given, '--class', 'meta', '--gradescope');
      expect(JSON.parse(out)).not.toHaveProperty('score');
    }
  });
});

it('does not mark a student late whom Moodle has granted an extension', async () => {
  const book = moodleFile('plain-sheet.csv')
    .toString()
    .replace('Submitted for grading - ', 'Submitted for grading - Extension granted until: Friday - ');
  const files = { a: handIn('Ann Field'), b: handIn('Siobhán O’Brien'), book };
  const { out } = await grade(files, 'a', 'b', '--class', 'book', '--due', '2026-10-01', '--json');
  expect(
    JSON.parse(out)
      .map(({ late }) => late)
      .slice(0, 2),
  ).toEqual([false, true]);
});
