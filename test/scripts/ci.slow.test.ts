/** `.ci/run` in a copy of the scripts, whose tools are stand-ins that note their call and fail on request. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';

const TOOLS = {
  types: 'node_modules/@typescript/native/bin/tsc',
  lint: 'node_modules/@biomejs/biome/bin/biome',
  rules: 'node_modules/dependency-cruiser/bin/dependency-cruiser.mjs',
  build: 'node_modules/vite/bin/vite.js',
  size: 'scripts/size.mjs',
  vitest: 'node_modules/vitest/vitest.mjs',
  playwright: 'node_modules/@playwright/test/cli.js',
};

/** Each runner has two tests. `FAULT` names a call, and how it goes wrong. */
function standIn(tool: string): void {
  const fs = process.getBuiltinModule('node:fs');
  const readFlag = (name: string) => process.argv.find((arg) => arg.startsWith(name))?.slice(name.length);
  const call = [tool, readFlag('--project=')].join(' ').trim();
  fs.appendFileSync('calls.txt', `${call}\n`);
  const [faulty, fault] = (process.env.FAULT ?? '').split(': ');
  const report = readFlag('--outputFile.json=') ?? process.env.PLAYWRIGHT_JSON_OUTPUT_FILE;
  if (call === faulty && fault === 'crashes') process.kill(process.pid, 'SIGKILL');
  if (call === faulty && fault === 'ends its caller') process.kill(process.ppid, 'SIGKILL');
  process.exitCode = call === faulty ? 1 : 0;
  if (!['vitest', 'playwright'].includes(tool)) return;
  const failed = call === faulty && fault === 'fails a test' ? 1 : 0;
  const ofVitest = { numPassedTests: 2 - failed, numFailedTests: failed, testResults: [] };
  const ofPlaywright = { suites: [], stats: { expected: 2 - failed, unexpected: failed } };
  fs.mkdirSync('node_modules/.cache/test', { recursive: true });
  fs.writeFileSync(report, JSON.stringify({ ...ofVitest, ...ofPlaywright }));
}

let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorumscope-'));
  for (const name of ['.ci', 'scripts', 'package.json', 'package-lock.json'])
    cpSync(fromRoot(name), join(folder, name), { recursive: true });
  for (const [tool, path] of Object.entries(TOOLS)) write(path, `(${standIn})('${tool}');`);
  write('node_modules/.package-lock.json', '{}');
  // These two are only looked for.
  write('bin/chromium', '');
  write('bin/redis-server', '');
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('it takes every step, and adds up the tests', () => {
  expect(runCi('')).toEqual([0, '12 passed, 0 failed']);
  expect(readFileSync(join(folder, 'calls.txt'), 'utf8').trim().split('\n').sort()).toEqual([
    ...['build', 'build', 'build', 'lint', 'playwright broad', 'playwright quick', 'playwright slow*'],
    ...['rules', 'size', 'types', 'vitest broad', 'vitest quick', 'vitest slow'],
  ]);
});

test.each([
  ['types: fails', '12 passed, 1 failed'],
  ['lint: fails', '12 passed, 1 failed'],
  ['rules: fails', '12 passed, 1 failed'],
  ['size: fails', '12 passed, 1 failed'],
  ['build: fails', '6 passed, 6 failed'],
  ['vitest quick: fails a test', '11 passed, 1 failed'],
  ['playwright broad: fails a test', '11 passed, 1 failed'],
  ['vitest slow: fails outside its tests', '12 passed, 1 failed'],
  ['playwright slow*: crashes', '10 passed, 1 failed'],
  ['vitest broad: ends its caller', '8 passed, 1 failed'],
])('%s', (fault, total) => {
  expect(runCi(fault)).toEqual([1, total]);
});

function write(path: string, text: string): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text, { mode: 0o755 });
}

/** Returns the exit code and the last line. */
function runCi(fault: string): readonly [number | null, string | undefined] {
  write('calls.txt', '');
  const path = join(folder, 'bin') + delimiter + process.env.PATH;
  const env = { ...process.env, FAULT: fault, PATH: path, npm_config_update_notifier: 'false' };
  const { status, stdout } = spawnSync('bash', [join(folder, '.ci/run')], { env, encoding: 'utf8' });
  return [status, stdout.trim().split('\n').at(-1)];
}
