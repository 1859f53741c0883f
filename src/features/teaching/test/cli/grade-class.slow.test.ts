/** `grade` on a whole class, with real files: who is named, and what each format says. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import papa from 'papaparse/papaparse.min.js';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ROOT } from '../../../../../scripts/run.mjs';
import released from '../../../../../test/golden/released/hand-ins.json';
import { cheats, depose, honest } from '../../../../../test/support/class.ts';
import { known } from '../../../../assembly/known.ts';
import { dispatch } from '../../../../cli/dispatch.ts';
import { createNodeCli } from '../../../../cli/main-thread.ts';
import { handInHash } from '../../../course/challenges/model/hand-in-link.ts';

const folder = mkdtempSync(join(tmpdir(), 'grade-'));
const at = (name: string) => join(folder, name);
const FORMULA = '=1+1;@x\u001b[2J';

function write(name: string, content: string | Uint8Array | object): void {
  mkdirSync(dirname(at(name)), { recursive: true });
  writeFileSync(
    at(name),
    typeof content === 'string' || content instanceof Uint8Array ? content : JSON.stringify(content),
  );
}

async function grade(...args: string[]) {
  const said = { out: '', err: '' };
  const streams = { out: (text) => (said.out += text), err: (text) => (said.err += text) };
  const cli = { ...createNodeCli(known, null, null), root: ROOT, ...streams };
  const code = await dispatch(cli, ['grade', '--challenge', at('all/depose.challenge.txt'), ...args]);
  return { code, ...said };
}

beforeAll(async () => {
  const [ada, bob, eve] = [await honest('Ada Lovelace'), await honest('1002', 4), await honest('Eve', 1)];
  const changeHandIn = (file, changes) => ({ ...file, handIn: { ...file.handIn, ...changes } });
  write('all/depose.challenge.txt', depose.text);
  write(
    'all/students.csv',
    'Name,ID\nAda Lovelace,1001\nBob,1002\nCy,1003\nDee Day,1004\nEve,1005\nFay,1006\nGus,1007',
  );
  write('all/ada/hand-in.json', ada);
  write(
    'all/form.csv',
    `Name,Link\nBob,${handInHash(bob)}\nCy,${handInHash(changeHandIn(ada, { name: 'Cy' }))}`,
  );
  write(
    'all/site.zip',
    zipSync({ 'daydee_1_2_a.json': Buffer.from(JSON.stringify(bob)), 'fay_3_4_a.json': Buffer.from('{') }),
  );
  write('all/z1.json', changeHandIn(eve, cheats['half of the moves'](eve.handIn)));
  write('all/z2.json', changeHandIn(eve, { name: FORMULA, turns: [] }));
  write('meta.json', { users: [{ name: 'Ada Lovelace', email: 'ada@x.org' }] });
  symlinkSync(at('all'), at('all/loop'), 'junction');
});
afterAll(() => rmSync(folder, { recursive: true }));

it('names copies, edits, broken files and missing students in a CSV, and grades the rest', async () => {
  const { code, out, err } = await grade(at('all'), '--class', at('all/students.csv'), '--csv');
  const rows = papa.parse(out.trim(), { header: true }).data;
  expect(rows.map(({ name, id, status, points, equal }) => [name, id, status, points, equal].join())).toEqual(
    [
      'Ada Lovelace,1001,solved,1,1',
      '1002,1002,solved,1,2',
      'Cy,,not solved,,1',
      '1002,,solved,,2',
      ',1006,unreadable,,',
      'Eve,1005,not solved,,',
      "'=1+1;'@x [2J,,not solved,,",
      'Cy,1003,missing,,',
      'Dee Day,1004,missing,,',
      'Gus,1007,missing,,',
    ],
  );
  const named = [
    /as Cy$/,
    /as Dee Day$/,
    /seed of Ada.*moves as Ada/,
    /sent by Dee Day/,
    /^$/,
    /^the file claims[^.]*$/,
    /class list/,
    /needs a look/,
    /needs a look/,
    /^$/,
  ];
  expect(rows.map(({ remarks }) => remarks)).toEqual(named.map((pattern) => expect.stringMatching(pattern)));
  expect([code, err]).toEqual([2, expect.stringMatching(/^expected .*site\.zip\/fay_3_4_a\.json\n$/m)]);
  expect(err).toMatch(/Ignored: .*loop: a symbolic link/);
});

it('prints no control character of a student, and takes a link as an argument', async () => {
  const { code, out } = await grade(at('all/z2.json'), handInHash(await honest('Gus')));
  expect(out).toMatch(/Gus +depose +solved/);
  expect(out).not.toMatch(/[^\P{Cc}\n]/u);
  expect(code).toBe(1);
});

it('remarks on neither equal moves with own seeds nor the claim of an earlier release', async () => {
  const [gus, fay] = [await honest('Gus'), await honest('Fay')];
  write('few/gus.json', { ...gus, handIn: { ...gus.handIn, turns: gus.handIn.turns.slice(0, 1) } });
  write('few/fay.json', { ...fay, handIn: { ...fay.handIn, turns: gus.handIn.turns.slice(0, 1) } });
  write(
    'few/old.json',
    released.find(({ handIn }) => handIn.verdict === 'solved'),
  );
  write('few/words.txt', 'My essay');
  const { out, err } = await grade(at('few'), '--json');
  const rows = JSON.parse(out);
  expect(rows.map(({ equal }) => equal)).toEqual([1, 1, null]);
  expect(rows.flatMap(({ remarks }) => remarks).join()).not.toContain('same moves');
  expect(rows[2]).toMatchObject({ solved: false, claimed: 'solved', remarks: [expect.any(String)] });
  expect(err).toContain(`, in ${at('few/words.txt')}`);
});

it('gives Gradescope a point only for a hand-in with the name of its sender', async () => {
  const results = async (file: string) => {
    const { code, out } = await grade(at(file), '--class', at('meta.json'), '--gradescope');
    return { code, ...JSON.parse(out) };
  };
  const test = { name: depose.title, score: 1, max_score: 1, output: expect.stringContaining('2 moves') };
  expect(await results('all/ada')).toMatchObject({ code: 0, score: 1, tests: [test] });
  const others = await results('all/site.zip');
  expect(others).toMatchObject({ code: 0, output: expect.stringContaining('fay') });
  expect(others).not.toHaveProperty('score');
});

it.each([
  [['--csv', '--json'], /one format/],
  [['--class', at('none.csv')], /class list.*none\.csv/],
  [['--course', at('meta.json')], /one assignment/],
])('refuses %j in one sentence', async (args, sentence) => {
  expect(await grade(at('all'), ...args)).toEqual({ code: 2, out: '', err: expect.stringMatching(sentence) });
});
