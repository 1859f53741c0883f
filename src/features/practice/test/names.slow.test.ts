/** A misspelt name in a pack's tables does not compile. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';

const FOLDER = resolve('src/features/practice/protocols/pbft');
/** A place in the tables, and the name that is misspelt there. */
const NAMES = [
  ["'pbft/new-view'", 'pbft/new-view'],
  ["'new-view-too-small'", 'new-view-too-small'],
  ["type: 'COMMIT'", 'COMMIT'],
  ["on: ['PREPARE']", 'PREPARE'],
  ["rule: 'gather'", 'gather'],
  ["'no-commit-phase'", 'no-commit-phase'],
  ["of: ['state.changes']", 'changes'],
  ["'after.slots.members.certificate'", 'certificate'],
  ["'> {state.view}'", 'view'],
  ["'prepared.proposal.slot'", 'proposal'],
];

test('the compiler names each misspelt rule, refusal, type, bug and field', { timeout: 120_000 }, () => {
  const source = readFileSync(join(FOLDER, 'practice.ts'), 'utf8').replace(
    /from '(.*)';/g,
    (_, path) => `from ${JSON.stringify(resolve(FOLDER, path))};`,
  );
  const misspelt = NAMES.reduce((text, [at, name]) => text.replace(at, at.replace(name, `${name}x`)), source);
  const folder = mkdtempSync(join(tmpdir(), 'practice-'));
  const compilerOptions = {
    rootDir: '/',
    declaration: true,
    composite: false,
    noEmit: true,
    noErrorTruncation: true,
  };
  writeFileSync(join(folder, 'practice.mts'), misspelt);
  writeFileSync(
    join(folder, 'tsconfig.json'),
    JSON.stringify({ extends: resolve('tsconfig.base.json'), compilerOptions }),
  );
  const { stdout } = spawnSync(process.execPath, ['node_modules/@typescript/native/bin/tsc', '-p', folder]);
  rmSync(folder, { recursive: true });
  const reported = new Set(String(stdout).match(/(?<=unknown name: )[^"]+/g));
  expect(reported).toEqual(new Set(NAMES.map(([, name]) => `${name}x`)));
});
