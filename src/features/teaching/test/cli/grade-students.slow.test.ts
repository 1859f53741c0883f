/**
 * `grade` gives each hand-in to the right student, or lists it for a look. It names the limits that it meets.
 */
import { describe, expect, it } from 'vitest';
import { bytesOf, type Files, workbookOf, zipOf } from '../../../../../test/support/files.ts';
import { grade, handIn, linkOf, TITLE } from '../../../../../test/support/grading.ts';
import { seedOfName } from '../../../course/challenges/model/seed.ts';
import { readClassList } from '../../grading/model/class/class-list.ts';
import { getFinder } from '../../grading/model/class/finder.ts';
import { decisionFor, writeDecisions } from '../../grading/model/decisions.ts';
import { parseItems } from '../../grading/model/sources/files.ts';

const canvas = (...students: string[]) =>
  ['Student,ID,SIS User ID,Section', '  Points Possible,,,', ...students.map((row) => `${row},A`)].join('\n');
const TWO = 'Name,ID\nAda Okafor,7001\nBen Ito,7002';

async function gradeClass(list: Files[string], files: Files, ...args: string[]) {
  const result = await grade(
    { list, 'in.zip': zipOf(files), ...files },
    'in.zip',
    '--class',
    'list',
    '--csv',
    ...args,
  );
  return { ...result, points: result.rows.map(({ id, status, points }) => `${id} ${status} ${points}`) };
}

it('the sender gets the point if the typed name fits nobody', async () => {
  const { points, rows, code } = await gradeClass(
    canvas('"García López, María José",313,1', '"Stone, Robert",314,2'),
    {
      'garcíalópezmaríajosé_313_9_a.json': handIn('María García'),
      'stonerobert_LATE_314_9_a.json': handIn('Bob Stone'),
    },
  );
  expect([code, points]).toEqual([0, ['313 solved 1', '314 solved 1']]);
  expect(rows[1].remarks).toMatch(/sender.*late$/);
});

it('the site’s number tells two students with one name apart, also without a list', async () => {
  const files = { 'wangwei_312_9_a.json': handIn('Wei Wang'), 'wangwei_311_9_a.json': handIn('Wei Wang') };
  expect((await gradeClass(canvas('"Wang, Wei",311,1', '"Wang, Wei",312,2'), files)).points).toEqual([
    '312 solved 1',
    '311 solved 1',
  ]);
  expect((await grade({ z: zipOf(files) }, 'z', '--csv')).rows.map(({ points }) => points)).toEqual([
    '1',
    '1',
  ]);
});

it('an exact name wins over one without accents or order, and a loose one is not guessed', async () => {
  const names = ['Nguyễn Văn Hùng', 'Nguyễn Văn Hưng', 'Yang Li', 'Li Yang'];
  const list = `Name,ID\n${names.map((name, at) => `${name},700${at}`).join('\n')}`;
  const typed = [...names.map((name) => name.normalize('NFD')), 'Nguyen Van Hung'];
  const { points, code, err } = await gradeClass(
    list,
    Object.fromEntries(typed.map((name, at) => [`${at}.json`, handIn(name)])),
  );
  expect(points).toEqual([...names.map((_, at) => `700${at} solved 1`), ' solved ']);
  expect([code, err]).toEqual([1, expect.stringMatching(/4\.json.*7000.*7001/)]);
});

it('Canvas’s name has the last name first', async () => {
  const files = { 'liyang_5_9_a.json': handIn('Yang Li') };
  expect((await gradeClass('First name,Last name,ID\nYang,Li,7001\nLi,Yang,7002', files)).points[0]).toBe(
    '7001 solved 1',
  );
});

it('a student has one row, whatever else was sent, and the sums add up', async () => {
  const { points, code, err } = await gradeClass(TWO, {
    'Ada Okafor_501_assignsubmission_file/a.json': handIn('Ada Okafor'),
    'Ada Okafor_501_assignsubmission_onlinetext/onlinetext.html': '<p>See the file.</p>',
    'HW_7002_attempt_2026-10-01-10-00-00.txt': 'Name: Ben Ito',
    'HW_7002_attempt_2026-10-01-10-00-00_a.json': handIn('7002'),
    'HW_7002_attempt_2026-10-02-10-00-00_a.json': handIn('7002'),
    'index.html': '<p>Files</p>',
  });
  expect([code, points]).toEqual([0, ['7001 solved 1', '7002 solved 1']]);
  expect(err).toMatch(/“Name”.*“ID”\.\n6 .*: 2 graded, 1 duplicate, 3 ignored, 0 /);
});

it('a broken file beside a failed try needs a look', async () => {
  const files = {
    'Ben Ito_5_assignsubmission_file/a.json': handIn('7002', false),
    'Ben Ito_5_assignsubmission_file/b.json': '{"v',
  };
  expect((await gradeClass(TWO, files)).code).toBe(2);
});

it('a respelt id counts, with a remark on its seed', async () => {
  const { rows } = await gradeClass(TWO, { a: handIn('ada  OKAFOR'), b: handIn('07002') });
  expect(rows.map(({ points, remarks }) => [points, /seed/.test(remarks)])).toEqual([
    ['1', false],
    ['1', true],
  ]);
});

describe('a submission of Ben', () => {
  const path = 'Ben Ito_502_assignsubmission_file/a.json';
  const ofAda = { seed: seedOfName('7001', TITLE) };

  it.each([
    ['name', handIn('Ada Okafor')],
    ['id', handIn('7001')],
    ['name and more', handIn('Ada Okafor 2')],
    ['seed', handIn('Ben Ito', true, ofAda)],
  ])('with Ada’s %s goes to neither unseen', async (_what, file) => {
    const { out, code } = await grade({ TWO, z: zipOf({ [path]: file }) }, 'z', '--class', 'TWO', '--json');
    const candidates = [{ name: 'Ben Ito' }, { name: 'Ada Okafor' }];
    expect([code, JSON.parse(out)[0]]).toMatchObject([
      1,
      { outcome: 'needs a look', student: null, points: 0, candidates },
    ]);
  });

  it.each([
    ['7002', ['7002 solved 1', '7001 missing 0'], 1],
    ['Ada Okafor', ['7001 solved 1', '7002 missing 0'], 1],
    ['nobody', ['7001 missing 0', '7002 missing 0'], 1],
    ['7003', [' solved ', '7001 missing ', '7002 missing '], 2],
  ])('follows the decision %s', async (student, points, code) => {
    const files = {
      TWO,
      z: zipOf({ [path]: handIn('Ada Okafor') }),
      d: `Student;File;Note\n${student};${path};seen`,
    };
    const result = await grade(files, ...'z --class TWO --decisions d --csv --missing zero'.split(' '));
    expect([result.rows.map((row) => `${row.id} ${row.status} ${row.points}`), result.code]).toEqual([
      points,
      code,
    ]);
  });

  it('follows the page’s decision in a renamed download, but not for another file', async () => {
    const zip = zipOf({ [path]: handIn('Ada Okafor') });
    const { students } = readClassList(bytesOf(TWO)).value;
    const [found] = parseItems('=old.zip', { ok: true, value: zip });
    const d = writeDecisions([decisionFor(found, students[1], getFinder(students))]);
    const run = (file: Uint8Array) =>
      grade({ TWO, 'a/new.zip': file, d }, 'a/new.zip', '--class', 'TWO', '--decisions', 'd', '--csv');
    expect(d).not.toMatch(/^"?=/m);
    expect((await run(zip)).rows[0]).toMatchObject({ id: '7002', points: '1' });
    expect(await run(zipOf({ [path]: handIn('7001') }))).toMatchObject({
      code: 2,
      rows: [{ id: '' }, {}, {}],
    });
  });
});

it('reads workbooks, and the columns that the teacher names', async () => {
  const list = workbookOf([
    ['Name', 'Handle'],
    ['Ada Okafor', 'ok'],
  ]);
  const files = { list, form: workbookOf([['Link'], [linkOf(handIn('ok'))]]) };
  const ids = async (...args: string[]) =>
    (await grade(files, 'form', '--class', 'list', '--csv', ...args)).rows.map(({ student }) => student);
  expect([await ids(), await ids('--id-columns', 'handle'), await ids('--id-columns', '2')]).toEqual([
    ['', 'Ada Okafor'],
    ['Ada Okafor'],
    ['Ada Okafor'],
  ]);
});

it('gives no point in Gradescope for a file that only has its sender’s name in its path', async () => {
  const files = { 'Ada Okafor.json': handIn('Ben Ito'), meta: { users: [{ name: 'Ada Okafor' }] } };
  expect(
    JSON.parse((await grade(files, 'Ada Okafor.json', '--class', 'meta', '--gradescope')).out).score,
  ).toBeUndefined();
});

it.each([
  [['big.json'], 'expected a submission of at most 1 MiB, found more, in big.json'],
  [['big.csv'], 'expected a table of at most 16 MiB, found more, in big.csv'],
  [['a', '--class', 'empty.csv'], 'expected students, found none, in empty.csv'],
  [['links.csv'], 'expected at most 20,000 files, rows and links, found more from links.csv, line 20002 on'],
  [['a', '--class', 'TWO', '--id-columns', 'Login'], 'one of Name, ID, found "Login"'],
  [['a', '--class', 'TWO', '--out', 'TWO'], 'expected a new file'],
  [['a', '--points', '5'], 'expected --out'],
  [['a', '--due', '1/10/2026'], 'at --due'],
])('refuses %j in one line', async (args, sentence) => {
  const large = { 'big.json': new Uint8Array(2 ** 20 + 1), 'big.csv': new Uint8Array(2 ** 24 + 1) };
  const links = `Name,Link\n${'Ada,hand-in=3.a\n'.repeat(30_000)}`;
  const { code, err } = await grade(
    { ...large, TWO, a: handIn('7001'), 'empty.csv': '', 'links.csv': links },
    ...args,
  );
  expect([code, err.trim().split('\n')]).toEqual([2, [expect.stringContaining(sentence)]]);
});
