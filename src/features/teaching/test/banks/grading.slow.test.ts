/** `grade` with personal homework. */
import { describe, expect, it } from 'vitest';
import { HOMEWORK, HOMEWORK_FILE, NAMES, robBank } from '../../../../../test/support/banks.ts';
import { zipOf } from '../../../../../test/support/files.ts';
import { gradeFiles, linkOf } from '../../../../../test/support/grading.ts';
import { moodleFile } from '../../../../../test/support/moodle.ts';
import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { createEngine } from '../../../../engine/engine.ts';
import { BANK_RULES } from '../../banks/model/banks.ts';
import { chooseBank, readHomework, writeHomework } from '../../banks/model/homework.ts';

const LINK = `https://example.org/#/homework?file=${encodeLink(HOMEWORK_FILE)}`;
const LIST = 'Name,ID\nAda Lovelace,7001\nBen Ito,7002\nCy Roy,7003\n';
const ada = await robBank('Ada Lovelace');
const SPELLING_WITH_ADAS_BANK = Array.from({ length: 500 }, (_, count) => `Ben Ito ${count}`).find(
  (name) => chooseBank(HOMEWORK, name).seed === ada.handIn.seed,
);
const changed = (file, changes) => ({ ...file, handIn: { ...file.handIn, ...changes } });

async function pointsOf(handIns, ...flags) {
  const args = [...Object.keys(handIns), '--class', 'list', '--missing', 'zero', '--csv', ...flags];
  const { rows } = await gradeFiles({ ...handIns, list: LIST, 'week.txt': HOMEWORK_FILE }, ...args);
  return rows.map(({ points }) => points);
}

async function gradescope(file, link = LINK) {
  const files = { file, list: 'Name,Email\nAda Lovelace,ada@example.org\n' };
  return JSON.parse(
    (await gradeFiles(files, 'file', '--challenge', link, '--class', 'list', '--gradescope')).out,
  );
}

it.each([LINK, 'week.txt'])('a name or an id gets the point for its own bank, with %s', async (link) => {
  const failed = changed(await robBank('Roy, cy'), { turns: ['Wait'] });
  const files = { a: ada, b: await robBank('007002'), c: failed };
  expect(await pointsOf(files, '--challenge', link)).toEqual(['1', '1', '0']);
});

it('a friend’s bank needs a look, under the listed name and under a spelling that gives it', async () => {
  for (const name of ['Ben Ito', SPELLING_WITH_ADAS_BANK]) {
    const files = { a: ada, 'Ben Ito_7_assignsubmission_file/b.json': changed(ada, { name }) };
    const { out } = await gradeFiles(
      { ...files, list: LIST },
      ...Object.keys(files),
      '--challenge',
      LINK,
      '--class',
      'list',
      '--json',
    );
    expect(JSON.parse(out).slice(0, 2)).toMatchObject([
      { outcome: 'graded', points: 1 },
      { outcome: 'needs a look', points: 0, mayHaveWork: true, student: { name: 'Ben Ito' } },
    ]);
    // Its replay wins, so nothing in it was edited.
    expect(JSON.parse(out)[1].remarks.join()).not.toContain('edited');
  }
});

it('without a class list, the bank must be that of the typed name', async () => {
  const { rows } = await gradeFiles(
    { a: ada, b: changed(ada, { name: 'Ben Ito' }) },
    'a',
    'b',
    '--challenge',
    LINK,
    '--csv',
  );
  expect(rows.map(({ points }) => points)).toEqual(['1', '']);
});

it.each([
  ['Joerg Mueller', '"Müller, Jörg"'],
  ['Ada Okafor 20260009', '"Okafor, Ada"'],
  ['lberg', '"Berg, Lars"'],
  ['娜 李', '李娜'],
  ['민수 김', '김민수'],
])('the bank of %s counts for %s, also on Gradescope', async (typed, listed) => {
  const files = { a: await robBank(typed), list: `Name,ID,Email\n${listed},20260009,lberg@example.org` };
  const run = async (format) =>
    JSON.parse((await gradeFiles(files, 'a', '--challenge', LINK, '--class', 'list', format)).out);
  expect(await run('--json')).toMatchObject([{ outcome: 'graded', points: 1 }]);
  expect((await run('--gradescope')).score).toBe(1);
});

it('a name with an id counts if the listed id has zeros after a hyphen', async () => {
  const files = { a: await robBank('Ada Lovelace 2026-0001'), list: 'Name,ID\nAda Lovelace,2026-0001' };
  const { out } = await gradeFiles(files, 'a', '--challenge', LINK, '--class', 'list', '--json');
  expect(JSON.parse(out)).toMatchObject([{ outcome: 'graded', points: 1 }]);
});

it('zeros inside an id open no further bank', async () => {
  const typed = Array.from({ length: 20 }, (_, count) => `Ada Lovelace 12-${'0'.repeat(count)}34`).find(
    (name) =>
      ['Ada Lovelace', '12-34', 'Ada Lovelace 12-34'].every(
        (own) => chooseBank(HOMEWORK, own) !== chooseBank(HOMEWORK, name),
      ),
  );
  const files = { a: await robBank(typed), list: 'Name,ID\nAda Lovelace,12-34' };
  const { out } = await gradeFiles(files, 'a', '--challenge', LINK, '--class', 'list', '--json');
  expect(JSON.parse(out)).toMatchObject([{ outcome: 'needs a look', student: { name: 'Ada Lovelace' } }]);
});

describe('without names in a class list', () => {
  const gradeFolders = async (handIns, list?: string) => {
    const paths = Object.entries(handIns).map(([folder, file]) => [
      `${folder}_assignsubmission_file/a`,
      file,
    ]);
    const flags = ['--challenge', LINK, '--json', ...(list ? ['--class', 'list'] : [])];
    const files = { z: zipOf(Object.fromEntries(paths)), list: list ?? '' };
    const { out, err } = await gradeFiles(files, 'z', ...flags);
    const rows = JSON.parse(out).map(({ points, isBankUnchecked = false }) => [points, isBankUnchecked]);
    return { rows, err };
  };
  const borrowed = changed(ada, { name: SPELLING_WITH_ADAS_BANK });

  it('a borrowed bank is compared with its sender’s name', async () => {
    const { rows } = await gradeFolders({ 'Ada Lovelace_3': ada, 'Ben Ito_4': borrowed });
    expect(rows).toEqual([
      [1, false],
      [0, false],
    ]);
  });

  it('a class that typed ids gets its points, and the teacher learns that no bank was checked', async () => {
    const { rows, err } = await gradeFolders({ 'Ben Ito_4': await robBank('7001') });
    expect([rows, err]).toEqual([[[1, true]], expect.stringContaining('could not check')]);
  });

  it('Moodle’s anonymous worksheet checks no bank either', async () => {
    const { rows } = await gradeFolders(
      { Participant_20: borrowed },
      moodleFile('blind-sheet.csv').toString(),
    );
    expect(rows[0]).toEqual([1, true]);
  });
});

it('a student cannot choose the title or the rules', async () => {
  for (const text of [writeHomework('Week 4', BANK_RULES), writeHomework('Week 3', BANK_RULES.slice(3, 4))]) {
    const own = await robBank('Ben Ito', readHomework(text));
    for (const file of [own, changed(own, { challenge: HOMEWORK.id, title: HOMEWORK.title })])
      expect(await pointsOf({ a: ada, b: file }, '--challenge', LINK)).toEqual(['1', '', '0']);
  }
});

it('without the link, or with another assignment, nobody gets 0', async () => {
  const other = `#/homework?file=${encodeLink(writeHomework('Week 4', BANK_RULES))}`;
  const files = { a: ada, b: changed(await robBank('Ben Ito'), { turns: ['Wait'] }) };
  for (const flags of [[], ['--challenge', other], ['--challenge', 'harbour-bank']])
    expect(await pointsOf(files, ...flags)).toEqual(['', '', '']);
  const { out, code } = await gradeFiles(files, 'a', 'b');
  expect([code, out]).toEqual([2, expect.stringContaining('--challenge')]);
});

it('Gradescope scores the student’s own bank, and leaves another one without a score', async () => {
  expect((await gradescope(await robBank('ada@example.org'))).score).toBe(1);
  expect((await gradescope(changed(ada, { turns: ['Wait'] }))).score).toBe(0);
  expect(
    (await gradescope(changed(await robBank('Ben Ito'), { name: 'Ada Lovelace' }))).score,
  ).toBeUndefined();
});

it('in the report of a course site, the login has chosen the bank', async () => {
  const moves = (file) => `moves:${linkOf(file).split('?')[1]},.`;
  const report = [
    'Name\tEmail address\tAttempt\tScore\tResponse 0',
    `Ada Lovelace\tada@example.org\t1\t100\t${moves(await robBank('s17'))}`,
    `Ben Ito\tben@example.org\t1\t100\t${moves(changed(ada, { name: 's18' }))}`,
  ].join('\n');
  expect(await pointsOf({ 'report.txt': report }, '--challenge', LINK)).toEqual(['1', '', '0']);
});

it('students who happen to share a bank are not suspected of copying', async () => {
  const twin = NAMES.find((name) => chooseBank(HOMEWORK, name).seed === ada.handIn.seed);
  const { rows } = await gradeFiles(
    { a: ada },
    'a',
    linkOf(await robBank(twin)),
    '--challenge',
    LINK,
    '--csv',
  );
  expect(rows).toMatchObject([
    { points: '1', remarks: '' },
    { points: '1', remarks: '' },
  ]);
});

it('the report counts the failures of each broken rule, but no bank of somebody else', async () => {
  const { rule } = chooseBank(HOMEWORK, 'Ada Lovelace');
  const alike = NAMES.find((name) => chooseBank(HOMEWORK, name).rule === rule);
  const unlike = NAMES.find((name) => chooseBank(HOMEWORK, name).rule !== rule);
  const files = {
    a: ada,
    firstTry: changed(ada, { turns: ['Wait'] }),
    b: changed(await robBank(alike), { turns: ['Wait'] }),
    c: await robBank(unlike),
    copy: changed(ada, { name: unlike }),
  };
  const { out } = await gradeFiles(files, ...Object.keys(files), '--challenge', LINK);
  expect([...out.matchAll(/^ {2}(.+?) +(\d+ of \d+) /gm)].map((match) => match.slice(1))).toEqual([
    [rule.title, '1 of 2'],
    [chooseBank(HOMEWORK, unlike).rule.title, '0 of 1'],
  ]);
});

it('each rule has a prepared run', async () => {
  const ids = (await createEngine().listRuns('pbft')).map(({ id }) => id);
  expect(ids).toEqual(expect.arrayContaining(BANK_RULES.map(({ run }) => run)));
});
