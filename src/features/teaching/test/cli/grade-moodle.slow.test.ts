/** `grade` on the files that Moodle wrote, and on copies of them with one thing changed. */
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { expect, it, onTestFinished } from 'vitest';
import { zipOf } from '../../../../../test/support/files.ts';
import { gradeFiles } from '../../../../../test/support/grading.ts';
import {
  ASSIGNMENT,
  gradesAfterImport,
  gradesIn,
  MOODLE_CASES,
  moodleFile,
  parseCsv,
} from '../../../../../test/support/moodle.ts';
import { everyNth } from '../../../../../test/support/suite.ts';
import { known } from '../../../../assembly/known.ts';
import { dispatch } from '../../../../cli/dispatch.ts';
import { createNodeCli } from '../../../../cli/main-thread.ts';

const load = (file) => (typeof file === 'string' ? moodleFile(file) : file);
const edited = (name, from, to) => Buffer.from(moodleFile(name).toString().replace(from, to));
const filesOf = (download, book) => ({
  z: load(download),
  book: load(book),
  c: load('depose.challenge.txt'),
});

async function run(download, book, ...args) {
  const flags = [...(args.includes('--challenge') ? [] : ['--challenge', 'c']), ...args];
  const result = await gradeFiles(
    filesOf(download, book),
    'z',
    '--gradebook',
    'book',
    '--out',
    'o',
    '--missing',
    'zero',
    ...flags,
  );
  const saved = result.store.get('o');
  return { ...result, saved, gradesOf: (heading) => gradesAfterImport(load(book), saved, heading) };
}

function renamed(zip, from, to) {
  const entries = Object.entries(unzipSync(moodleFile(zip)));
  return zipOf(Object.fromEntries(entries.map(([path, bytes]) => [path.replace(from, to), bytes])));
}

function without(zip, pattern) {
  const entries = Object.entries(unzipSync(moodleFile(zip)));
  return zipOf(Object.fromEntries(entries.filter(([path]) => !pattern.test(path))));
}

/** This zip needs only one replay. */
const ONLY_ANN = without('plain.zip', /^(?!Ann)/);

it.each(everyNth(MOODLE_CASES, 2))('$download with $book gives the right grades', async (example) => {
  const { download, book, heading, points, round, isChosen, grades } = example;
  const flags = Object.entries({ '--points': points, '--challenge': round, '--column': isChosen && heading });
  const { saved, err } = await run(download, book, ...flags.filter(([, value]) => value).flat());
  expect([err, gradesIn(saved, heading)]).toEqual(['', grades]);
});

it('changes no byte outside the grades', async () => {
  const { saved } = await run('copied.zip', 'copied-sheet.csv');
  const emptied = Buffer.from(saved)
    .toString()
    .replace(/,\d+,100\.00/g, ',,100.00');
  expect(emptied).toBe(moodleFile('copied-sheet.csv').toString());
});

it('tells namesakes apart by their participant number, and marks who was late', async () => {
  const { saved, out } = await run(without('plain.zip', /Wei Wang_9/), 'plain-sheet.csv');
  expect(gradesIn(saved)).toBe('100 100 100 100 _ 100 100 100 0 0');
  expect(gradesIn(saved, 'Depose the leader late')).toBe('_ _ _ _ _ _ _ late _ _');
  expect(out).toMatch(/^Warning: .*Wei Wang/m);
});

it('previews each old and new grade, and saves nothing without --out', async () => {
  const files = filesOf('plain.zip', edited('plain-sheet.csv', ',,100.00', ',40.00,100.00'));
  const { out, store } = await gradeFiles(files, 'z', '--challenge', 'c', '--gradebook', 'book');
  expect(out).toMatch(/“Grade”. Maximum: 100\b.*^Ann Field \(Participant 3\) +40\.00 +100 /ms);
  expect([...store.keys()]).toEqual(Object.keys(files));
});

it.each([
  ['plain', ',,100.00,Yes', ',,100.00,No', '_'],
  ['plain', ',,100.00', ',A-,100.00', 'A-'],
  ['scale', ',,"Fail', ',Merit,"Fail', 'Merit'],
])('in the %s worksheet, %s changed to %s stays and is reported', async (name, from, to, kept) => {
  const { saved, out } = await run(`${name}.zip`, edited(`${name}-sheet.csv`, from, to));
  expect(gradesIn(saved).split(' ')[0]).toBe(kept);
  expect(out).toMatch(/^Warning: .*Ann Field/m);
});

it.each([
  ['Plain text file', ONLY_ANN, 'export.ods'],
  ['SCORM report', ONLY_ANN, 'scorm-report.txt'],
  ['“Real”', ONLY_ANN, edited('export.csv', /Real/g, 'Percentage')],
  ['choose', ONLY_ANN, edited('export.csv', 'Blind', 'Depose the leader')],
  ['100.00', ONLY_ANN, 'round-export.csv'],
  ['at most 100', ONLY_ANN, 'plain-sheet.csv', '--points', '101'],
  ['Status', ONLY_ANN, 'plain-sheet.csv', '--column', 'Status'],
  ['2 challenges', ONLY_ANN, 'plain-sheet.csv', '--challenge', 'c', '--challenge', 'practice-pbft-leader'],
  ['many', ONLY_ANN, edited('plain-sheet.csv', /100\.00/g, 'many')],
  ['locked', ONLY_ANN, edited('plain-sheet.csv', /,Yes,/g, ',No,')],
  ['Merit', 'scale.zip', edited('scale-sheet.csv', /Pass/g, 'Pass   Merit')],
  ['Pass, Fail', 'scale.zip', edited('scale-sheet.csv', /Fail +Pass/g, 'Pass   Fail')],
  ['Resubmit', without('scale.zip', /^(?!Ann)/), edited('scale-sheet.csv', /Fail +Pass/g, 'Pass   Resubmit')],
  ['Last modified (grade)', ONLY_ANN, edited('plain-sheet.csv', '(grade)', '')],
  ['first line', ONLY_ANN, edited('plain-sheet.csv', 'Identifier', 'Week 3\nIdentifier')],
  ['submissions', renamed('plain.zip', /^/, '.'), 'export.csv'],
  ['rearranged', ONLY_ANN, Buffer.from('Bewertung,Name,ID\n,Ann Field,Teilnehmer/in3')],
  ['same assignment', 'teams.zip', 'plain-sheet.csv'],
])('refuses in one sentence that names %s', async (cause, ...args) => {
  const { code, saved, err } = await run(...args);
  expect([code, saved, err.trim().split('\n')]).toEqual([2, undefined, [expect.stringContaining(cause)]]);
});

it('lists every member of a group, including the default group', async () => {
  const { saved, rows } = await run(
    renamed('teams.zip', 'Team A_1', 'Default group'),
    'teams-sheet.csv',
    '--csv',
  );
  expect(gradesIn(saved)).toBe('100 100 100 _ 100 _ 100 100 100 100');
  expect(rows.map(({ points }) => points).filter(Boolean)).toEqual(Array(8).fill('100'));
});

it('grades groups under anonymous marking, without English headings', async () => {
  const [header, ...rows] = parseCsv(moodleFile('teams-sheet.csv')).map((cells) => cells.toSpliced(1, 2));
  const book = [header.map((heading) => `x${heading}`), ...rows].map((cells) => cells.join('\t')).join('\n');
  const { saved } = await run('teams.zip', Buffer.from(book));
  expect(gradesIn(saved, 'xGrade')).toBe('100 100 0 100 0 100 100 100 0 0');
});

it('gives no 0 to possible teammates if the export has no groups', async () => {
  const { gradesOf, out } = await run('teams.zip', 'export.csv', '--points', '100');
  expect(gradesOf(ASSIGNMENT)).toBe('- 100 - - - - 100 - - 100');
  expect(out).toMatch(/^Warning: .*Team B.*worksheet/m);
});

it('a SCORM report replaces the package’s scores, but lowers no grade of another activity', async () => {
  const forged = edited('round-export.csv', 'package: Lesson', 'package: Depose the leader');
  const replayed = await run('scorm-report.txt', forged, '--points', '100');
  const scores = replayed.gradesOf('SCORM package: Depose the leader (Real)');
  expect(scores).toBe('0 100.00 0.00 0.00 100.00 0 0 0 0 0');
  expect(replayed.out).toContain('Lars Berg (100.00 → 0)');
  const { saved } = await run('scorm-report.txt', 'round-export.csv', '--points', '100');
  expect(parseCsv(saved)).toHaveLength(1);
});

it.each([
  ['round-report.txt', 'practice-pbft-leader'],
  ['scorm-report.txt', 'practice-pbft-follower'],
  ['scorm-report.txt', 'stop-progress'],
])('%s lowers no score if it is graded as %s by mistake', async (report, exercise) => {
  const heading = 'SCORM package: Be a replica: PBFT as follower (Real)';
  const { gradesOf } = await run(
    report,
    'round-export.csv',
    '--challenge',
    exercise,
    '--column',
    heading,
    '--points',
    '100',
  );
  expect(gradesOf(heading)).toContain('67.00');
});

it('names the report to choose if a SCORM report has no responses', async () => {
  const { err } = await run(edited('scorm-report.txt', /moves:.*/g, ''), 'export.csv');
  expect(err).toContain('Interactions report');
});

it.each([
  ['Grade can be changed', ',Yes,', ',Hapana,'],
  ['Amefaulu', /100\.00/g, 'Amefeli   Amefaulu'],
])('warns that it does not understand %s', async (word, from, to) => {
  const { out } = await run(ONLY_ANN, edited('plain-sheet.csv', from, to));
  expect(out).toMatch(new RegExp(`^Warning: .*${word}`, 'm'));
});

it('gives 0 for a copy that the teacher leaves out', async () => {
  const d = 'file,student\nNoor Haddad_50_assignsubmission_file/hand-in-own-1.json,nobody';
  const args = 'z --challenge c --gradebook book --out o --decisions d --missing zero'.split(' ');
  const { store } = await gradeFiles({ ...filesOf('copied.zip', 'copied-sheet.csv'), d }, ...args);
  expect(gradesIn(store.get('o'))).toBe('100 0 0 100 0 0 0 0 0 0');
});

it('does not report the browser’s rounding as a different score', async () => {
  const report = edited('round-report.txt', /^.*mjose@example.edu\t1\t.*\n/m, '');
  const flags = ['--challenge', 'practice-pbft-follower', '--points', '100'];
  const { out } = await run(report, 'round-export.csv', ...flags);
  expect(out).toMatch(/67\.00 +66\.67/);
  expect(out).not.toMatch(/^Warning: .*María/m);
});

it('never overwrites the gradebook through a link, and keeps a copy of any other file', async () => {
  const folder = fs.mkdtempSync(join(tmpdir(), 'gradebook-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  const at = (name) => join(folder, name);
  for (const [name, bytes] of Object.entries({ ...filesOf('teams.zip', 'teams-sheet.csv'), mine: 'notes' }))
    fs.writeFileSync(at(name), bytes);
  fs.linkSync(at('book'), at('link'));
  const cli = { ...createNodeCli(known, null, null), root: '.', out() {}, err() {} };
  const saveAs = (name) =>
    dispatch(cli, ['grade', at('z'), '--challenge', at('c'), '--gradebook', at('book'), '--out', at(name)]);
  expect([await saveAs('link'), await saveAs('mine'), await saveAs('mine')]).toEqual([2, 1, 1]);
  expect(fs.readFileSync(at('link'))).toEqual(moodleFile('teams-sheet.csv'));
  expect(fs.readFileSync(at('mine.backup-1'), 'utf8')).toBe('notes');
  expect(fs.existsSync(at('mine.backup-2'))).toBe(false);
});
