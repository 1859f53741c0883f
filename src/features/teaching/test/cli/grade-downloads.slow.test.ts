/** What else a download holds besides the students' work, and the progress of a large one. */
import { expect, it } from 'vitest';
import { QUIET } from '../../../../../test/support/custom-challenge.ts';
import { workbookOf, zipOf } from '../../../../../test/support/files.ts';
import { grade, gradeWithClock, handIn } from '../../../../../test/support/grading.ts';

const list = 'Name,ID\nAda Okafor,7001\nBen Ito,7002';
const OVERVIEW = [
  ['Name', 'Date'],
  ['Ada Okafor', 'Monday'],
];

async function run(files: object) {
  const { code, rows } = await grade(
    { 'z.zip': zipOf(files), list },
    ...'z.zip --class list --csv --missing zero'.split(' '),
  );
  return [code, rows.map(({ status, points }) => `${status} ${points}`).join()];
}

it.each([
  ['Sheet 3/Sheet 3.xlsx', workbookOf(OVERVIEW), 'Sheet 3/Work/Okafor_Ada/a.json'],
  ['overview.csv', OVERVIEW.join('\n'), 'okaforada_311_1_a.json'],
])('ignores %s, which lies outside the students’ folders', async (path, table, work) => {
  expect(await run({ [path]: table, [work]: handIn('Ada Okafor') })).toEqual([1, 'solved 1,missing 0']);
});

it.each(['Ben Ito/answers.xlsx', 'Ben Ito.xlsx', 'unknown/answers.xlsx'])(
  '%s may be a student’s work',
  async (path) => {
    const [code, rows] = await run({ [path]: workbookOf(OVERVIEW), 'Ada/a.json': handIn('Ada Okafor') });
    expect([code, rows.includes('missing 0')]).toEqual([2, false]);
  },
);

it.each(['node_modules', 'app/node_modules/a/b/c/d/e/f/g/h', '.git/objects', '__MACOSX'])(
  'the files in %s do not count towards the limits of a student’s zip',
  async (folder) => {
    const clutter = Array.from({ length: 150 }, (_, at) => [`${folder}/${at}.js`, 'x'.repeat(40_000)]);
    const own = zipOf({ ...Object.fromEntries(clutter), 'a.json': handIn('Ada Okafor') });
    expect(await run({ 'Ada/work.zip': own })).toEqual([1, 'solved 1,missing 0']);
  },
);

it('shows its progress on standard error while it replays', async () => {
  const files = { c: QUIET, a: handIn('Ada'), b: handIn('Ben'), d: handIn('Cy') };
  const { err } = await gradeWithClock(1_000, files, 'a', 'b', 'd', '--challenge', 'c');
  expect(err).toMatch(/\b2 of 3\b/);
});
