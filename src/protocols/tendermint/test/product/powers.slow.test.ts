/** `run --powers` with a file that has one likely choice among several. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { startCommand } from '../../../../../test/support/cli/command.ts';

const cwd = mkdtempSync(join(tmpdir(), 'powers-'));
afterAll(() => rmSync(cwd, { recursive: true }));

it.each([
  ['name,weight,stake\nA,3,900\nB,4,100\nC,5,100\nD,6,200', '--powers-column'],
  ['{"validators":{"A":3,"B":4,"C":5,"D":6},"next_validators":{"B":4,"C":5,"D":6}}', '--powers-list'],
])('takes the first powers in %j, and warns that %s chooses others', async (powers, flag) => {
  writeFileSync(join(cwd, 'powers'), powers);
  const { out, err } = await startCommand('run tendermint-first --powers powers --json', { cwd }).ended;
  expect(JSON.parse(out).members).toMatchObject([{ weights: [3, 4, 5, 6] }]);
  expect(err.match(/^Warning: .*/gm)).toEqual([expect.stringContaining(flag)]);
});
