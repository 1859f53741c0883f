/** Copies need a look, and honest students get no remark. */
import { expect, it } from 'vitest';
import { QUIET } from '../../../../../test/support/custom-challenge.ts';
import { zipOf } from '../../../../../test/support/files.ts';
import { grade, handIn } from '../../../../../test/support/grading.ts';
import { gradesIn, moodleFile } from '../../../../../test/support/moodle.ts';

const fromMoodle = (download: string, list: string) => ({
  'quiet.txt': moodleFile('depose.challenge.txt'),
  in: moodleFile(download),
  list: moodleFile(list),
});

async function gradeClass(files, ...args: string[]) {
  const { out, err } = await grade(
    files,
    'in',
    '--json',
    ...(files.list ? ['--class', 'list'] : []),
    ...args,
  );
  const rows = JSON.parse(out).filter(({ file }) => file !== '');
  const results = rows.map(({ outcome, points }) => `${outcome} ${points}`);
  return { err, results, remarks: rows.map(({ remarks }) => remarks.join()) };
}

const [OPEN, POINT] = ['needs a look 0', 'graded 1'];
const LIST = 'Name,ID\nAda Okafor,7001\nAda Ito,7002';
const sentBy = (okafor: object, ito: object) =>
  zipOf({
    'Ada Okafor_1_assignsubmission_file/a.json': okafor,
    'Ada Ito_2_assignsubmission_file/a.json': ito,
  });

it('one id from two senders needs a look, until the teacher leaves one out', async () => {
  const files = fromMoodle('copied.zip', 'copied-sheet.csv');
  const { results, remarks } = await gradeClass(files);
  expect(results).toEqual([OPEN, OPEN, POINT]);
  expect(remarks[1]).toContain('Ann Field and Noor Haddad');
  const decisions = 'file,student\nNoor Haddad_50_assignsubmission_file/hand-in-own-1.json,nobody';
  expect((await gradeClass({ ...files, decisions }, '--decisions', 'decisions')).results).toEqual([
    POINT,
    POINT,
  ]);
});

it.each([
  ['a list that has the id', fromMoodle('copied.zip', 'export.csv'), [POINT, OPEN, POINT]],
  ['no list', { in: sentBy(handIn('Ada Ito'), handIn('ada ito')) }, [OPEN, POINT]],
  ['a shared first name', { in: sentBy(handIn('Ada'), handIn('Ada')), list: LIST }, [POINT, POINT]],
  [
    'anonymous senders',
    {
      in: zipOf({ 'anon_aaaaa_1_a.json': handIn('7001'), 'anon_bbbbb_2_a.json': handIn('7001') }),
      list: LIST,
    },
    [OPEN, OPEN],
  ],
])('with %s, a name counts only for a sender who is known to have it', async (_name, files, expected) => {
  expect((await gradeClass(files)).results).toEqual(expected);
});

it.each([
  ['scorm-report.txt', 'export.csv'],
  ['plain.zip', 'plain-sheet.csv'],
  ['blind.zip', 'blind-sheet.csv'],
])('%s with %s says once that the list lacks the ids', async (download, list) => {
  const { remarks, err } = await gradeClass(fromMoodle(download, list));
  expect(remarks.filter((remark) => !['', 'late'].includes(remark))).toEqual([]);
  expect(err.match(/no ids/g)).toHaveLength(1);
});

it.each(['07002', 'lucky3'])('the invented id %s still gets a remark on its seed', async (id) => {
  const { remarks } = await gradeClass({ in: sentBy(handIn('7001'), handIn(id)), list: LIST });
  expect(remarks).toEqual(['', expect.stringContaining('seed')]);
});

it.each([
  ['2 moves', ['', '']],
  ['1 move', [expect.stringContaining('Ito'), expect.stringContaining('Okafor')]],
])(
  'with a shared seed, equal solutions get a remark only if they miss the par of %s',
  async (par, expected) => {
    const challenge = QUIET.replace('seed: by name', 'seed: any').replace(/^par: .*/m, `par: ${par}`);
    const zip = sentBy(handIn('7001', true, { seed: 1 }), handIn('7002', true, { seed: 1 }));
    expect((await gradeClass({ 'quiet.txt': challenge, in: zip, list: LIST })).remarks).toEqual(expected);
  },
);

it('one id from two groups leaves the grades of all their members open', async () => {
  const zip = zipOf({
    'Team A_1_assignsubmission_file/a.json': handIn('20260001'),
    'Team B_2_assignsubmission_file/a.json': handIn('20260008'),
    'Team C_3_assignsubmission_file/a.json': handIn('20260001'),
  });
  const { store } = await grade(
    { zip, sheet: moodleFile('teams-sheet.csv') },
    'zip',
    '--gradebook',
    'sheet',
    '--out',
    'out',
    '--missing',
    'zero',
  );
  expect(gradesIn(store.get('out'))).toBe('_ _ 0 _ 0 _ 100 100 0 0');
});
