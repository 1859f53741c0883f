/** What is read for grading: zips, forms with links, and class lists. One bad part never stops the others. */
import { zipSync } from 'fflate';
import { describe, expect, it, onTestFinished } from 'vitest';
import { depose } from '../../../../test/support/class.ts';
import { accept, refuse } from '../../../core/scenario/problem.ts';
import { handInHash } from '../../course/challenges/model/hand-in-link.ts';
import { customId, forStudents } from '../../course/path/model/custom-file.ts';
import { allDrafts, deleteDraft, draftHash } from '../../course/path/ui/drafts.ts';
import { challengeFor } from '../grading/model/assignment.ts';
import { readClassList } from '../grading/model/class/class-list.ts';
import { getFinder } from '../grading/model/class/finder.ts';
import { buildRows } from '../grading/model/rows.ts';
import { parseItems } from '../grading/model/sources/files.ts';
import { groupSolutions } from '../grading/model/spread.ts';
import { withFiles } from '../grading/ui/add-files.ts';
import { addSource, NO_INPUTS } from '../grading/ui/inputs.ts';
import { findEditedDrafts } from '../grading/ui/played-drafts.ts';
import { removeSource } from '../grading/ui/remove-source.ts';

const handIn = (name: string) => ({
  version: 2,
  handIn: { name, challenge: 'a', seed: 1, turns: ['Wait'], hints: 0, verdict: 'solved' },
});
const json = (name: string) => Buffer.from(JSON.stringify(handIn(name)));
const link = (name: string) => `https://example.org/q/${handInHash(handIn(name))}`;

/** By source, the name or else the problem. */
function read(name: string, content: Uint8Array | string): Record<string, string> {
  const found = [...parseItems(name, accept(Buffer.from(content)))];
  return Object.fromEntries(
    found.map(({ source, file }) => [source, file.ok ? file.value.handIn.name : file.problem]),
  );
}

const problem = (part: string) => expect.stringMatching(new RegExp(`^expected .*${part}`));

/** Changes the size that the directory states for every file. */
function stating(zip: Uint8Array, size: number): Buffer {
  const bytes = Buffer.from(zip);
  for (let at = bytes.indexOf('PK\x01\x02'); at >= 0; at = bytes.indexOf('PK\x01\x02', at + 1))
    bytes.writeUInt32LE(size, at + 24);
  return bytes;
}

it('on the page, the drafts that were played need no file, also inside a course', async () => {
  const [alone, inCourse, unplayed] = ['Alone', 'In a course', 'Unplayed'].map((title) =>
    depose.text.replace(/^# .*/m, `# ${title}`),
  );
  const drafts = [alone, `# Week 1\n=== challenge\n${inCourse}`, unplayed, '# Unfinished\n## Goal'];
  for (const text of drafts) draftHash(text);
  onTestFinished(() => {
    for (const { id } of allDrafts()) deleteDraft(id);
  });
  const ids = [...[alone, inCourse].map((text) => customId(forStudents(text))), 'own-0123456789'];
  const files = ids.map((challenge) => ({
    path: `${challenge}.json`,
    file: new Blob([JSON.stringify({ version: 2, handIn: { ...handIn('Ada').handIn, challenge } })]),
  }));
  const { found, assignment } = await withFiles(NO_INPUTS, files, null);
  const titles = found.map(({ file }) => challengeFor(file.value, assignment)?.title);
  expect(titles).toEqual(['Alone', 'In a course', undefined]);
  expect(assignment.challenges).toHaveLength(NO_INPUTS.assignment.challenges.length + 2);
});

it('on the page, a draft that was edited since is offered until it is the assignment', async () => {
  const edited = depose.text.replace(/^task: /m, 'task: Now: ');
  const { title } = depose;
  for (const text of [edited, edited.replace(title, 'Another')]) draftHash(text);
  onTestFinished(() => {
    for (const { id } of allDrafts()) deleteDraft(id);
  });
  const drop = (played: string) => {
    const game = { ...handIn('Ada').handIn, challenge: customId(depose.text), title: played };
    const file = new Blob([JSON.stringify({ version: 2, handIn: game })]);
    return withFiles(NO_INPUTS, [{ path: 'a.json', file }], null);
  };
  const inputs = await drop(title);
  const graded = inputs.found.map((each) => ({ ...each, grade: refuse('no challenge') }));
  expect(buildRows(graded, { list: null, assignment: inputs.assignment })).toMatchObject([
    { lacksFile: true },
  ]);
  const challenges = findEditedDrafts(inputs);
  expect(challenges.map(({ text }) => text)).toEqual([edited]);
  expect(findEditedDrafts(addSource(inputs, { name: '', assignment: { challenges, isSet: true } }))).toEqual(
    [],
  );
  expect(findEditedDrafts(await drop('The title before'))).toHaveLength(2);
});

it('on the page, removing a file or a folder leaves what the others have added', async () => {
  const texts = {
    'class/a.json': json('Ada'),
    'class/b.json': json('Ben'),
    'form.csv': `Link\n${link('Cy')}\n${link('Di')}`,
    'last-week.txt': depose.text.replace('# Depose', '# Old').replace(/^end: .*/m, 'end: 999 ms'),
    'this-week.txt': depose.text,
    'decisions.csv': 'file,student\na.json,nobody',
  };
  const engine = { feature: async () => ({}) };
  const drop = (paths: readonly string[]) =>
    withFiles(
      NO_INPUTS,
      paths.map((path) => ({ path, file: new Blob([texts[path]]) })),
      engine,
    );
  const inputs = await drop(Object.keys(texts));
  expect(inputs.sources).toHaveLength(5);
  for (const source of inputs.sources) {
    const others = Object.keys(texts).filter((path) => path.split('/')[0] !== source.name);
    expect(removeSource(inputs, source)).toEqual(await drop(others));
  }
  expect(inputs.sources.reduce(removeSource, inputs)).toBe(NO_INPUTS);
});

it('the ways of a class leave out a game of another challenge, and one that the teacher left out', () => {
  const all = [depose.title, 'Another', depose.title].map((title) => ({
    challenge: depose,
    file: accept({ version: 2, handIn: { ...handIn('Ada').handIn, title } }),
    grade: accept({ solved: false, played: 1 }),
  }));
  const rows = ['graded', 'needs a look', 'ignored'].map((outcome) => ({ outcome }));
  expect(groupSolutions(all, rows, depose)).toMatchObject([{ first: 0, count: 1 }]);
});

it('on the page, a student’s only file needs a look even if it is a challenge', async () => {
  const files = ['Ben_2_assignsubmission_file_a.challenge.txt', 'Ada/a.json'].map((path) => ({
    path,
    file: new File(['x'], path),
  }));
  const { found } = await withFiles(NO_INPUTS, files, null);
  const list = readClassList(Buffer.from('Name,ID\nBen,7002')).value;
  const graded = found.map((each) => ({ ...each, grade: each.file }));
  const rows = buildRows(graded, { list, assignment: { challenges: [], isSet: false } });
  expect(rows[0]).toMatchObject({ outcome: 'needs a look', student: { name: 'Ben' } });
});

describe('a zip', () => {
  it('gives files, links in pages and a student’s own zip, and names each bad file', () => {
    const zip = zipSync({
      'Ada_1/hand-in.json': json('Ada'),
      'bob_2_link.html': Buffer.from(`<meta content="0;url=${link('Bob')}"><a href="${link('Bob')}">it</a>`),
      'cy.zip': [zipSync({ 'in/hand-in.json': json('Cy') }), { level: 0 }],
      'dee.pdf': new Uint8Array(2_000_000),
      'eve.zip': zipSync({ '../up.json': json('Eve') }),
      'fay.zip': zipSync({ 'more.zip': zipSync({ 'a.json': json('Fay') }) }),
      'gus.docx': zipSync({ '[Content_Types].xml': json('') }),
      '__MACOSX/._a': json(''),
      '.DS_Store': json(''),
    });
    expect(read('z', zip)).toEqual({
      'z/Ada_1/hand-in.json': 'Ada',
      'z/bob_2_link.html': 'Bob',
      'z/cy.zip/in/hand-in.json': 'Cy',
      'z/dee.pdf': problem('1 MiB'),
      'z/eve.zip': problem('up.json'),
      'z/fay.zip/more.zip': problem('third'),
      'z/gus.docx': problem('office'),
      'z/__MACOSX': expect.stringContaining('system'),
      'z/.DS_Store': expect.stringContaining('system'),
    });
  });

  const many = (count: number) =>
    zipSync(Object.fromEntries(Array.from({ length: count }, (_, at) => [`f${at}`, json('')])));

  it.each([
    ['a path that leads up', zipSync({ ok: json(''), 'a/../../b': json('') }), 'inside'],
    ['a path of Windows that leads up', zipSync({ '..\\b': json('') }), 'inside'],
    ['an absolute path', zipSync({ '/etc/b': json('') }), 'inside'],
    ['a drive', zipSync({ 'C:\\b': json('') }), 'inside'],
    ['too deep a folder', zipSync({ [`${'a/'.repeat(9)}b`]: json('') }), 'deep'],
    ['too much to unpack', stating(many(200), 1_000_000), 'unpacked'],
    ['its end cut off', many(3).subarray(0, 300), 'cut off'],
    ['nothing in it', zipSync({}), 'neither'],
  ])('with %s is refused whole', (_what, zip, part) => {
    expect(read('z', zip)).toEqual({ z: problem(part) });
  });

  it('is not believed about the size of a file, and a student’s own has a smaller limit', () => {
    expect(read('z', stating(zipSync({ bomb: new Uint8Array(3_000_000) }), 5_000))).toEqual({
      'z/bomb': problem('damaged'),
    });
    expect(read('z', zipSync({ own: many(101) }))).toEqual({ 'z/own': problem('100 files') });
  });
});

describe('a form', () => {
  const rows = [
    ['Timestamp', 'Mail', 'Your link', 'Comment'],
    ['1', 'al@x.org', 'https://example.org/q/#/challenge/a', ''],
    ['2', 'ada@x.org', link('Ada'), '"two\nlines"'],
    ['3', 'bob@x.org', link('Bob').slice(0, -9), ''],
    ['4', 'cy@x.org', `https://mail.example/?url=${encodeURIComponent(link('Cy'))}&x=1`, ''],
  ];
  const expected = {
    'f, line 2': problem('neither'),
    'f, line 3': 'Ada',
    'f, line 5': problem('cut off'),
    'f, line 6': 'Cy',
  };

  it.each([',', ';', '\t'])('with %j has a hand-in or a problem for each row', (between) => {
    const text = rows.map((cells) => cells.join(between)).join('\r\n');
    expect(read('f', text)).toEqual(expected);
    expect(read('f', Buffer.from(`\ufeff${text}`, 'utf16le'))).toEqual(expected);
  });

  it('survives a quotation mark that never closes, and may be a bare list', () => {
    expect(read('f', `Name,Link\n"Ada,${link('Ada')}\nBob,${link('Bob')}`)).toEqual({
      'f, line 2': 'Ada',
      'f, line 3': 'Bob',
    });
    expect(Object.values(read('f', `${link('Ada')}\n\n${link('Bob')}\n`))).toEqual(['Ada', 'Bob']);
  });
});

it.each([
  'Name,ID\nAda Lovelace,0042\nRenée van Dyke,7',
  'Class of 2027;;\n\nNachname;Vorname;Matrikelnummer\nLovelace;Ada;42\nvan Dyke;Renée;7\n;;\n',
  'Student,ID,SIS Login ID,Section,Quiz 1 (10)\n    Points Possible,,,,10\n"Lovelace, Ada",42,al1,A,3\n"van Dyke, Renée",7,rvd,A,4\n"Student, Test",9,t,A,',
  'First name\tLast name\tID number\tGroup name\nAda\tLovelace\t42\tRed\nRenée\tvan Dyke\t7\tBlue',
  'Ada Lovelace,42.0\nRenée van Dyke,7.0\n---,',
  'Full name\nAda Lovelace 42\nRenée van Dyke',
  '{"users": [{"name": "Ada Lovelace", "sid": "42"}, {"name": "Renée van Dyke", "email": "r@x.org", "sid": null}]}',
])('a class list has its two students: %j', (text) => {
  const students = readClassList(Buffer.from(text)).value.students;
  const { find } = getFinder(students);
  expect(students).toHaveLength(2);
  expect(['ada lovelace', 'Lovelace, Ada', '042', 'Renee Van Dyke', 'Ada'].map((name) => find(name))).toEqual(
    [...[0, 0, 0, 1].map((at) => [students[at]]), []],
  );
});

it.each([
  ['Sid Patel\nIsmail Khan', ['Sid Patel', 'Ismail Khan']],
  ['First name,Last name\nYang,Yang\nMaria,Garcia Garcia', ['Yang Yang', 'Maria Garcia Garcia']],
  ['Full name,First name,Last name\nYang Yang,Yang,Yang', ['Yang Yang']],
  ['Student ID\n1001\n1002', ['1001', '1002']],
])('a class list loses no student and no part of a name: %j', (text, names) => {
  expect(readClassList(Buffer.from(text)).value.students.map(({ name }) => name)).toEqual(names);
});

it.each([
  ['娜 李', ['李娜']],
  ['太郎 山田', ['山田太郎']],
  ['高 林', ['高林']],
  ['娜李', []],
  ['Na Li', []],
])('a name whose parts the list does not separate: %s finds %j', (typed, names) => {
  const { students } = readClassList(Buffer.from('Name\n李娜\n山田太郎\n林高\n高林\nLina')).value;
  expect(
    getFinder(students)
      .find(typed)
      .map(({ name }) => name),
  ).toEqual(names);
});

it('a link that unpacks to more than any game is refused', () => {
  expect(read('f', link('x'.repeat(70_000)))).toEqual({ 'f, line 1': problem('64 KiB') });
});

it.each(['', 'Name,ID', '{"students": []}'])('%j is no class list', (text) => {
  expect(readClassList(Buffer.from(text))).toMatchObject({ ok: false, problem: problem('') });
});

it('on the page, no student’s file takes the place of the assignment or the class list', async () => {
  const given = (path: string, text: string) => ({ path, file: new Blob([text]) });
  const easy = depose.text.replace('# Depose', '# Easy');
  const files = [
    given('class/easy.txt', easy),
    given('class/list.csv', 'Name\nEve'),
    given('depose.challenge.txt', depose.text),
    given('students.csv', 'Name\nAda'),
    given('easy.txt', easy),
    given('list.csv', 'Name\nEve'),
  ];
  expect(await withFiles(NO_INPUTS, files, { feature: async () => ({}) })).toMatchObject({
    assignment: { challenges: [{ title: depose.title }] },
    list: { name: 'students.csv' },
    problems: [expect.stringContaining('list.csv')],
  });
});

it.each([
  ['Ada Lovelace\nRenée van Dyke\n', 'names.txt'],
  ['ada lovelace\nben ito', 'names.txt'],
  ['Dear Professor,\nSorry it is late\nAda', undefined],
  ['Thanks', undefined],
])('on the page, the text %j is the class list %s', async (text, name) => {
  const { list, found } = await withFiles(NO_INPUTS, [{ path: 'names.txt', file: new Blob([text]) }], null);
  expect([list?.name, found.length]).toEqual([name, name ? 0 : 1]);
});
