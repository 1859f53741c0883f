/** A student without a submission gets 0 only if nothing suggests that the work exists. */
import { expect, it } from 'vitest';
import { zipOf } from '../../../../../test/support/files.ts';
import { grade, handIn, linkOf, TITLE } from '../../../../../test/support/grading.ts';
import { gradesAfterImport, gradesIn, parseCsv } from '../../../../../test/support/moodle.ts';

const NAMES = ['Ann Field', 'Lars Berg', 'Noor Haddad', 'Dora Kovács'];
const LOGINS = ['af1', 'lb2', 'nh3', 'dk4'];
const [ANN, LARS, NOOR] = NAMES;

const table = (header: string, row: (name: string, at: number) => string) =>
  [header, ...NAMES.map(row)].join('\n');
const ownList = (heading = 'Phone', cells = ['', '', '', '']) =>
  table(`Name,ID,${heading},${TITLE}`, (name, at) => `${name},700${at},${cells[at]},`);
const canvas = (sections = ['A', 'A', 'A', 'A']) =>
  table(
    `Student,ID,SIS Login ID,Section,${TITLE} (8)`,
    (name, at) => `"${name.split(' ').reverse().join(', ')}",50${at},${LOGINS[at]},${sections[at]},`,
  );
const blackboard = (cells = ['', '', '', '']) =>
  table(
    `Last Name,First Name,Username,Availability,${TITLE} [Total Pts: 1 Score] |4`,
    (name, at) => `${name.split(' ').reverse()},${LOGINS[at]},Yes,${cells[at]}`,
  );
const brightspace = table(
  `OrgDefinedId,Last Name,First Name,${TITLE} Points Grade <Numeric MaxPoints:1>,End-of-Line Indicator`,
  (name, at) => `#700${at},${name.split(' ').reverse()},,#`,
);
const worksheet = (status: string, comment = '') =>
  table(
    'Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),' +
      'Last modified (grade),Feedback comments',
    (name, at) =>
      `Participant ${at + 1},${name},"${at === 2 ? status : 'No submission -  - '}",,1,Yes,-,-,${at === 2 ? comment : ''}`,
  );

/** Two solutions, which Ann and the second student typed their names into. */
const two = (first: string, second: string, name = NOOR) => ({
  [first]: handIn(ANN),
  [second]: handIn(name),
});
const ANN_AND_LARS = two('a.json', 'b.json', LARS);
const form = (heading: string, first: string, second: string) => ({
  'form.csv': [
    `Name,${heading},Link`,
    `${ANN},${first},${linkOf(handIn(ANN))}`,
    `${NOOR},${second},${linkOf(handIn(NOOR))}`,
  ].join('\n'),
});
const ATTEMPT = 'attempt_2026-10-01-20-00-00_a.json';
const DATE = 'Oct 1, 2026 905 AM - a.json';

async function run(files: object, book: string, ...args: string[]) {
  const result = await grade(
    { 'z.zip': zipOf(files), book },
    'z.zip',
    '--gradebook',
    'book',
    '--out',
    'o',
    ...(args.includes('--missing') ? [] : ['--missing', 'zero']),
    ...args,
  );
  const saved = result.store.get('o');
  const heading = parseCsv(book)[0].find((cell) => cell.startsWith(TITLE)) ?? 'Grade';
  return { ...result, grades: saved && gradesAfterImport(book, saved, heading) };
}

it('names the students who get 0, or whose cells stay', async () => {
  const { grades, out } = await run(ANN_AND_LARS, ownList());
  expect(grades).toBe('1 1 0 0');
  expect(out).toMatch(/^2 students .*Noor Haddad.*Dora Kovács/m);
  const kept = await run({ ...ANN_AND_LARS, 'c.json': handIn(NOOR, false) }, ownList(), '--missing', 'keep');
  expect(kept.grades).toBe('1 1 0 _');
  expect(kept.out).toMatch(/Dora Kovács.*--missing zero/);
});

it.each([
  ['zero', ['1', '1', '', '0']],
  ['keep', ['1', '1', '', '']],
])('the table of grades follows --missing %s and the doubts', async (missing, points) => {
  const files = { z: zipOf(ANN_AND_LARS), list: ownList('Notes', ['', '', 'ill', '']) };
  const { rows, err } = await grade(files, 'z', '--class', 'list', '--csv', '--missing', missing);
  expect(rows.map((row) => row.points)).toEqual(points);
  expect([rows[2].remarks, err]).toEqual([expect.stringContaining('ill'), expect.stringContaining('Dora')]);
  expect(err).toMatch(/^Warning: .*Noor/m);
});

it('refuses another value of --missing', async () => {
  const { code, err, grades } = await run(ANN_AND_LARS, ownList(), '--missing', 'none');
  expect([code, err, grades]).toEqual([2, expect.stringContaining('--missing'), undefined]);
});

it.each([
  ['team1', two('team1_500_1_a.json', 'team2_502_2_a.json'), canvas()],
  ['thegenerals', two('thegenerals_500_1_a.json', 'haddadnoor_502_2_a.json'), canvas()],
  ['annsfriends', two('annsfriends_500_1_a.json', 'noorandco_502_2_a.json'), canvas()],
  ['owls', two('owls_500_1_a.json', 'foxes_502_2_a.json'), ownList()],
  ['field', two('field_500_1_a.json', 'noor_502_2_a.json'), canvas()],
  ['Field', two(`1-8 - Field - ${DATE}`, `2-8 - Haddad - ${DATE}`), brightspace],
  ['Field', two('Field_1_assignsubmission_file/a.json', 'Noor_2_assignsubmission_file/a.json'), ownList()],
  ['Project', two('a.json', 'b.json'), ownList('Project', ['Owls', 'Owls', 'Foxes', 'Foxes'])],
  ['Partner', two('a.json', 'b.json'), ownList('Partner', [LARS, ANN, NAMES[3], NOOR])],
  ['Group 1', two(`HW_Group 1_${ATTEMPT}`, `HW_Group 2_${ATTEMPT}`), blackboard()],
  ['Owls', two(`HW_Owls_${ATTEMPT}`, `HW_Foxes_${ATTEMPT}`), blackboard()],
  ['Grupo 1', two('HW_Grupo 1_intento_2026_a.json', 'HW_Grupo 2_intento_2026_a.json'), ownList()],
  ['Owls', two(`1-8 - Owls - ${ANN} - ${DATE}`, `2-8 - Foxes - ${NOOR} - ${DATE}`), brightspace],
  ['Owls', two('Owls_1_assignsubmission_file/a.json', 'Foxes_2_assignsubmission_file/a.json'), ownList()],
  ['Team 7', two('Abgaben/Team 7/Field_Ann/a.json', 'Abgaben/Team 8/Haddad_Noor/a.json'), ownList()],
  ['owls', two('owls/a.json', 'foxes/a.json'), ownList()],
  ['Owls', form('Your team', 'Owls', 'Foxes'), ownList()],
  ['Gruppe', two('a.json', 'b.json'), ownList('Gruppe', ['1', '1', '2', '2'])],
  ['Lars', two('Ann Field, Lars Berg/a.json', 'Noor & Dora/a.json'), ownList()],
  ['7001', two('7000_7001.json', '7002_7003.json'), ownList()],
])('gives no 0 in group work, and quotes %s', async (sign, files, book) => {
  const { grades, out } = await run(files, book, '--missing', 'zero');
  expect(grades).toBe('1 _ 1 _');
  expect(out).toMatch(new RegExp(`^Warning: .*Lars.*“.*${sign}`, 'm'));
});

it('notices one group among students who work alone, but takes a middle name for none', async () => {
  const alone = { 'berglars_501_2_a.json': handIn(LARS), 'haddadnoor_502_3_a.json': handIn(NOOR) };
  expect((await run({ ...alone, 'owls_500_1_a.json': handIn(ANN) }, ownList())).grades).toBe('1 1 1 _');
  const withMiddleName = { ...alone, 'fieldannmarie_500_1_a.json': handIn(ANN) };
  expect((await run(withMiddleName, ownList())).grades).toBe('1 1 1 0');
});

it('gives no 0 to a partner whose name was typed too', async () => {
  const files = {
    'fieldann_500_1_a.json': handIn('Ann Field and Lars'),
    'haddadnoor_502_2_a.json': handIn(NOOR),
  };
  expect((await run(files, canvas())).grades).toBe('1 _ 1 0');
});

it.each([
  [two('fieldann_500_1_a.json', 'haddadnoor_LATE_502_2_team 1.json'), canvas(['A', 'A', 'B', 'A and B'])],
  [two('anon_Ab3dE_1_a.json', 'anon_Zk7Tp_2_a.json'), canvas()],
  [two(`Group membership_af1_${ATTEMPT}`, `Group membership_nh3_${ATTEMPT}`), blackboard()],
  [two(`1-8 - ${ANN} - ${DATE}`, `2-8 - ${NOOR} - ${DATE}`), brightspace],
  [two('Group A/Field_Ann/src/a.json', 'Group A/Haddad_Noor/src/a.json'), ownList()],
  [two('hand-in.json', 'hand-in (1).json'), ownList('Programme', ['CS', 'Maths', 'CS', 'Physics'])],
  [two('a.json', 'b.json'), ownList('Status', ['Enrolled', 'Enrolled', 'Enrolled', 'Enrolled'])],
  [two('a.json', 'b.json'), ownList('Quiz', ['7', 'absent', '9', '3'])],
  [two('a.json', 'b.json'), ownList('Quiz', ['7', '3', '9', '3'])],
  [two('a.json', 'b.json'), ownList('HW1 [Total Pts: 5 Score] |3', ['', 'Needs Grading', '', 'EX'])],
  [form('Group', 'Monday', 'Monday'), ownList()],
])('an ordinary class is not taken for group work (%#)', async (files, book) => {
  expect((await run(files, book)).grades).toBe('1 0 1 0');
});

it.each(['kovcsdora', 'kovacsdora', 'kovácsdora'])('Canvas may write a name as %s', async (name) => {
  expect((await run({ [`${name}_503_1_a.json`]: handIn(NAMES[3]) }, canvas())).grades).toBe('0 0 0 1');
});

const MONDAY = two(
  `Monday-${ANN}_1_assignsubmission_file/a`,
  `Monday-${LARS}_2_assignsubmission_file/a`,
  LARS,
);

it.each([
  ['1 1 _ _', MONDAY, ownList('Group', ['Monday', 'Monday', 'Friday', 'Friday'])],
  ['1 1 0 _', MONDAY, ownList('Group', ['Monday', 'Monday', 'Monday', 'Friday'])],
  ['1 1 _ _', MONDAY, ownList()],
  ['1 1 0 _', ANN_AND_LARS, canvas(['A', 'A', 'A', 'B'])],
  ['1 1 _ _', ANN_AND_LARS, ownList('Übungsgruppe', ['1', '1', '2', '3'])],
  ['1 1 _ _', ANN_AND_LARS, ownList('Workshop', ['1', '1', '2', '2'])],
  ['1 1 _ _', ANN_AND_LARS, ownList('Campus', ['North', 'South', 'East', 'East'])],
  ['1 1 _ _', ANN_AND_LARS, ownList('Department', ['CS', 'CS', 'Maths', 'Maths'])],
  ['1 1 _ _', ANN_AND_LARS, ownList('Section [Total Pts: 0 Text] |3', ['Mon', 'Mon', 'Fri', 'Fri'])],
  ['1 1 _ _', ANN_AND_LARS, ownList('Tutor', ['Ito', 'Ito', 'Roy', 'Roy'])],
])('gives no 0 to a group or section that is missing as a whole: %s (%#)', async (grades, files, book) => {
  expect((await run(files, book)).grades).toBe(grades);
});

it.each([
  ['Extension', worksheet('No submission - Extension granted until: Friday, 9 October 2026 -  - ')],
  ['Reopened', worksheet('Reopened -  - ')],
  ['Keine Abgabe', worksheet('Keine Abgabe -  - ')],
  ['by mail', worksheet('No submission -  - ', 'Sent by mail')],
  ['Needs Grading', blackboard(['', '', 'Needs Grading', ''])],
  ['In Progress', blackboard(['', '', 'In Progress', ''])],
  ['until May', ownList('Notes', ['until May', '', 'until May', ''])],
  ['3', ownList('Extension (days)', ['0', '0', '3', '0'])],
  ['3', ownList('Late days', ['', '', '3', ''])],
  ['1', ownList('Excused', ['0', '0', '1', '0'])],
  ['one more week', ownList('Accessibility', ['', '', 'one more week', ''])],
  ['until May', ownList('Extension [Total Pts: 0 Text] |3', ['', '', 'until May', ''])],
  ['approved', ownList('Special case Text Grade <Text>', ['', '', 'approved', ''])],
  ['延長', ownList('備考', ['', '', '延長', ''])],
  ['lisäaika', ownList('Tila', ['palautettu', 'palautettu', 'lisäaika', ''])],
  ['on paper', ownList('Received', ['by mail', 'in class', 'on paper', ''])],
  ['ill', ownList('Received', ['1 Oct', '2 Oct', 'ill', ''])],
  ['submitted', ownList('Status', ['submitted', 'submitted', 'submitted', 'not submitted'])],
])('gives no 0 to a student whose row says %s', async (text, book) => {
  const { grades, out } = await run(ANN_AND_LARS, book);
  expect(grades).toMatch(/^1 1 [^\d]+ 0$/);
  expect(out).toMatch(new RegExp(`^Warning: .*Noor.*“.*${text}`, 'm'));
});

it('does not take a column of home towns for notes', async () => {
  const book = ownList('Town', ['Oslo', 'Bergen', 'New York', 'Pécs']);
  expect((await run(ANN_AND_LARS, book)).grades).toBe('1 1 0 0');
});

it('gives no 0 for a challenge that the download lacks altogether', async () => {
  const { store } = await run(ANN_AND_LARS, ownList(), '--challenge', 'stop-progress');
  expect(parseCsv(store.get('o')).map((cells) => cells.slice(3).join())).toMatchObject({ 1: '1,', 3: '0,' });
});

it('gives 0 for an unreadable file that the teacher has decided about, even with --missing keep', async () => {
  const z = zipOf({ ...ANN_AND_LARS, 'essay.pdf': '%PDF' });
  const files = { z, book: ownList(), d: 'file,student\nessay.pdf,7002' };
  const { store } = await grade(
    files,
    ...'z --gradebook book --out o --decisions d --missing keep'.split(' '),
  );
  expect(gradesIn(store.get('o'), TITLE)).toBe('1 1 0 _');
});

it('a file that the teacher gives to another student is no sign of group work', async () => {
  const z = zipOf({ 'berglars_501_1_a.json': handIn(ANN) });
  const files = { z, book: canvas(), d: 'file,student\nberglars_501_1_a.json,500' };
  const { store } = await grade(
    files,
    ...'z --gradebook book --out o --decisions d --missing zero'.split(' '),
  );
  expect(gradesIn(store.get('o'), `${TITLE} (8)`)).toBe('1 0 0 0');
});

it.each([
  [
    'Canvas, groups of 1 to 5',
    (at) => at < 3 || [4, 8, 13, 16].includes(at),
    (at) => `club${'abcdefghijklmnopq'[at]}`,
    'Section',
    0,
  ],
  ['a section under an unknown heading', (at) => at % 4 !== 3, null, 'Ryhmä', 0],
  ['three real absentees', (at) => ![2, 9, 15].includes(at), null, 'Section', 3],
])(
  'in a class of 20 with %s, the number of zeros is right',
  async (_, submits, groupName, heading, zeros) => {
    const names = [...'abcdefghijklmnopqrst'].map((letter) => `Kim${letter}`);
    const rows = names.map((name, at) => `${name},${500 + at},k${at},${'ABCD'[at % 4]},`);
    const files = names.flatMap((name, at) =>
      submits(at) ? [[`${groupName?.(at) ?? name}_${500 + at}_1_a.json`, handIn(name)]] : [],
    );
    const { grades } = await run(
      Object.fromEntries(files),
      [`Student,ID,SIS Login ID,${heading},${TITLE} (8)`, ...rows].join('\n'),
    );
    expect([grades.split('1').length - 1, grades.split('0').length - 1]).toEqual([files.length, zeros]);
  },
);

it('understands a worksheet whose columns were moved', async () => {
  const rows = parseCsv(worksheet('No submission -  - ', 'ill')).map(([id, ...cells]) => [
    id,
    ...cells.reverse(),
  ]);
  expect((await run(ANN_AND_LARS, rows.join('\n'))).grades).toBe('1 1 _ 0');
});
