/** Which files of a download are judged as code, and which equal programs count as copies. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fromRoot } from '../../../../../scripts/run.mjs';
import { withOpenDemands } from '../../../../../test/support/cli/demands.ts';
import { sim } from '../../../../../test/support/cli/fake-cli.ts';
import { zipOf } from '../../../../../test/support/files.ts';
import { grade, handIn } from '../../../../../test/support/grading.ts';
import { readSolutions, readStage } from '../../../../../test/support/workshop.ts';
import { accept } from '../../../../core/scenario/problem.ts';
import { computeFingerprints } from '../../grading/cli/code/fingerprints.ts';
import { collectModules, selectProtocols } from '../../grading/cli/code/submissions.ts';
import { parseItems } from '../../grading/model/sources/files.ts';

const MUST = withOpenDemands('--must agreement').split(' ');
const CODE = 'protocol({});';
const select = (files, layout = 'entries') =>
  selectProtocols([...parseItems('a.zip', accept(zipOf(files)))], ['a.zip'], layout);

it.each([
  ['Moodle', 'Ann_1_assignsubmission_file/', 'Bo_2_assignsubmission_file/'],
  ['Canvas', 'ann_11_501_', 'bo_12_502_'],
  ['Blackboard', 'Lab_ann_attempt_2026-10-01-10-00-00_', 'Lab_bo_attempt_2026-10-01-10-00-00_'],
  ['a zipped folder', 'class/ann/', 'class/bo/'],
])('gives each student of %s one entry', (_, ann, bo) => {
  const own = zipOf({ 'src/main.ts': CODE, 'README.md': 'Hello' });
  const all = select({ [`${ann}work.zip`]: own, [`${ann}notes.txt`]: 'Hello', [`${bo}essay.pdf`]: '%PDF' });
  expect(all.filter(({ ignored }) => !ignored).map(({ code }) => code?.text)).toEqual([CODE, undefined]);
});

it.each([
  ['entries', ['a.ts', 'final.txt', 'a.ts (1)']],
  ['one student', ['a.ts']],
])('recognises renamed code for %s, but not a backup or a quotation', (layout, judged) => {
  const files = { 'a.ts': CODE, 'final.txt': CODE, 'a.ts (1)': CODE, 'a.ts~': CODE, README: `See\n${CODE}` };
  const all = select({ 'ann_11_501_work.zip': zipOf(files) }, layout).filter(({ ignored }) => !ignored);
  expect(all.map(({ source }) => source.split('/').at(-1))).toEqual(judged);
});

it('gives a file in a zip its own helpers, but not those of another sender', () => {
  const main = `import './a.js';\nimport '../Bo_2_assignsubmission_file/c.ts';\n${CODE}`;
  const all = select({
    'Ann_1_assignsubmission_file/main.ts': main,
    'Ann_1_assignsubmission_file/a.ts': "import './b';",
    'Ann_1_assignsubmission_file/b.ts': 'b',
    'Bo_2_assignsubmission_file/c.ts': 'c',
  });
  expect(Object.values(collectModules(all[0], all, {}))).toEqual([main, "import './b';", 'b']);
  expect(all.map(({ ignored }) => !ignored)).toEqual([true, false, false, true]);
});

it('refuses a gradebook that cannot be filled before it runs any code', async () => {
  const args = ['grade', 'a.ts', ...MUST, '--gradebook', 'list.csv'];
  const result = await sim(args, { 'a.ts': CODE, 'list.csv': 'Ann Field\nBo Berg' });
  expect(result).toMatchObject({ code: 2, out: '', err: expect.stringContaining('list.csv') });
});

it('accepts Moodle’s worksheet for an assignment in code', async () => {
  const sheet = readFileSync(
    fromRoot('src/features/teaching/test/grading/fixtures/moodle/plain-sheet.csv'),
    'utf8',
  );
  const essay = 'Ann Field_3_assignsubmission_file/essay.pdf';
  const args = ['grade', essay, ...MUST, '--gradebook', 'sheet', '--json'];
  const { code, out } = await sim(args, { [essay]: '%PDF', sheet });
  expect([code, JSON.parse(out)[0]]).toMatchObject([
    1,
    { status: 'not judged', student: { name: 'Ann Field' } },
  ]);
});

const stages = [1, 2, 3, 4, 5, 6, 7, 8].map(readStage);
const given = { texts: stages.flatMap(({ start, solution }) => [start, solution]), isComplete: true };
const solutions = readSolutions();
const own = solutions.get('6-right-2').join('\n');

it('does not suspect the given code or an obvious short solution', () => {
  const { start } = readStage(3);
  const short = ['3', '2 * me.f + 1', 'Math.floor((2 * me.n) / 3) + 1'].map((size) =>
    start.replace('me.n', size),
  );
  const texts = [...given.texts, ...short, `${short[0]}// a quorum`, short[0].replace(/\bme\b/g, 'self')];
  expect(new Set(computeFingerprints(texts, given))).toEqual(new Set(['']));
});

it('recognises a copy with other names, comments and layout', () => {
  const copy = `// Mine\n${own
    .replace(/\bme\b/g, 'self')
    .replaceAll("'", '"')
    .replaceAll(';', '\n')}`;
  const commented = `${readStage(3).solution}// Three seemed plausible after drawing overlapping circles.`;
  const [a, b, c] = computeFingerprints([own, copy, commented], given);
  expect(a).toBe(b);
  expect([a, c]).not.toContain('');
});

it('tells independent solutions apart', () => {
  const texts = [...solutions].flatMap(([name, lines]) => (name.includes('right') ? lines.join('\n') : []));
  const fingerprints = computeFingerprints(texts, given).filter(Boolean);
  expect(new Set(fingerprints).size).toBe(fingerprints.length);
});

it('treats what most of the class has as the teacher’s starting code', () => {
  expect(computeFingerprints(Array(4).fill(own), { texts: [], isComplete: false }).join('')).toBe('');
});

it.each([
  ['ann@example.edu', 20, /solved/],
  ['20260001', undefined, /email address/],
  ['ann@exmaple.edu', undefined, /email address/],
])('Gradescope gives the name %s %s of 20 points', async (name, score, output) => {
  const files = { a: handIn(name), meta: { users: [{ name: 'Ann', email: 'ann@example.edu', id: 1 }] } };
  const { out } = await grade(files, 'a', '--class', 'meta', '--gradescope', '--points', '20');
  const results = JSON.parse(out);
  expect(results.tests).toMatchObject([{ max_score: 20, output: expect.stringMatching(output) }]);
  expect([results.score, results.tests[0].score]).toEqual([score, score]);
});
