/** `grade` when the assignment has a corrected title or a translation, or is given as its link. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ROOT } from '../../../../../scripts/run.mjs';
import { QUIET, solvedHandIn } from '../../../../../test/support/custom-challenge.ts';
import { known } from '../../../../assembly/known.ts';
import { dispatch } from '../../../../cli/dispatch.ts';
import { createNodeCli } from '../../../../cli/main-thread.ts';
import { forStudents } from '../../../course/path/model/custom-file.ts';
import { hashOfFile } from '../../../course/path/model/file-link.ts';

const folder = mkdtempSync(join(tmpdir(), 'versions-'));
afterAll(() => rmSync(folder, { recursive: true }));

let count = 0;
function file(content: string | object): string {
  const path = join(folder, `file-${count++}.${typeof content === 'string' ? 'txt' : 'json'}`);
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
  return path;
}

async function errorsOf(...args: string[]): Promise<string> {
  let err = '';
  const cli = { ...createNodeCli(known, null, null), root: ROOT, out() {}, err: (text) => (err += text) };
  await dispatch(cli, ['grade', ...args, '--csv']);
  return err;
}

async function grade(handIns: readonly object[], ...assignment: string[]) {
  let out = '';
  const cli = { ...createNodeCli(known, null, null), root: ROOT, out: (text) => (out += text), err() {} };
  const flags = assignment.flatMap((argument) => ['--challenge', argument]);
  await dispatch(cli, ['grade', ...handIns.map(file), ...flags, '--json']);
  return JSON.parse(out);
}

const RENAMED = QUIET.replace('No quorum left', 'No Quorum Left!');
const GERMAN = QUIET.replace('No quorum left', 'Kein Quorum').replaceAll('Crash', 'Absturz');
const OTHER = QUIET.replace('No quorum left', 'Longer').replace('end: 400', 'end: 800');

it('keeps the point after a title is corrected, and says that the old title chose the seed', async () => {
  const handIn = await solvedHandIn(QUIET, 'Ada');
  const remarked = { points: 1, remarks: [expect.stringMatching(/No quorum left.*seed/)] };
  expect(await grade([handIn], file(RENAMED))).toMatchObject([remarked]);
  expect(await grade([handIn], file(OTHER), file(RENAMED))).toMatchObject([remarked]);
  expect(await grade([handIn], file(RENAMED), file(QUIET))).toMatchObject([{ points: 1, remarks: [] }]);
});

it('gives no point for a seed that neither title gives', async () => {
  const { handIn } = await solvedHandIn(QUIET, 'Ada');
  const changed = [{ title: '' }, { title: 'Mine' }, { name: 'Bob' }].map((change) => ({
    version: 2,
    handIn: { ...handIn, ...change },
  }));
  expect(await grade(changed, file(RENAMED))).toMatchObject(changed.map(() => ({ points: 0 })));
});

it('takes a challenge and its translation as one assignment, and other rules as a second', async () => {
  const sameTitle = QUIET.replaceAll('Crash', 'Arrêt');
  const played = [QUIET, GERMAN, sameTitle, OTHER];
  const handIns = await Promise.all(played.map((text, at) => solvedHandIn(text, `Student ${at}`)));
  const rows = await grade(handIns, ...played.map(file));
  expect(rows).toMatchObject(played.map(() => ({ points: 1, remarks: [] })));
  expect(rows.map(({ challenge }) => challenge === rows[0].challenge)).toEqual([true, true, true, false]);
});

it('takes the link of the students as the assignment', async () => {
  const link = `https://example.org/${hashOfFile(forStudents(QUIET))}&utm_source=mail`;
  expect(await grade([await solvedHandIn(QUIET, 'Ada')], link)).toMatchObject([{ points: 1, remarks: [] }]);
});

it('remarks on a point without a move', async () => {
  const free = QUIET.replace('c0 waits', 'c0 is answered').replace(/move: .*/g, '');
  expect(await grade([await solvedHandIn(free, 'Ada')], file(free))).toMatchObject([
    { points: 1, remarks: [expect.stringContaining('without a move')] },
  ]);
});

it('names the flag for a challenge that was not given', async () => {
  const handIn = file(await solvedHandIn(QUIET, 'Ada'));
  expect(await errorsOf(handIn)).toContain('--challenge');
  expect(await errorsOf(handIn, '--challenge', file(QUIET))).toBe('');
});

it('tells a file on the disk that is too large from one that is missing', async () => {
  const [large, missing] = [file({ name: 'a'.repeat(2 ** 20) }), join(folder, 'missing.json')];
  const limited = (await errorsOf(large, missing)).split('\n').filter((line) => line.includes('1 MiB'));
  expect(limited).toEqual([expect.stringContaining(large)]);
});
