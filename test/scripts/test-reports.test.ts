/** What `npm test` reads from the reports of its runners. */
import { expect, it } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { formatSummary, hasFailed, loadResults, NO_TESTS } from '../../scripts/testing/results.mjs';
import {
  formatFailures,
  formatSlowest,
  playwrightCounts,
  vitestCounts,
} from '../../scripts/testing/test-reports.mjs';

it('counts skipped tests, and a file that does not load as a failure', () => {
  const file = { name: fromRoot('a.test.ts'), startTime: 1_000, endTime: 4_000, assertionResults: [] };
  const numbers = { numPassedTests: 5, numFailedTests: 0, numPendingTests: 2, numTodoTests: 1 };
  const counts = vitestCounts({ ...numbers, testResults: [{ ...file, status: 'failed' }] });
  expect(counts).toMatchObject({ passed: 5, failed: 1, skipped: 3, files: [{ ms: 3_000 }] });
});

it('names the slowest files first, with their inner suites', () => {
  const suite = (file: string, duration: number) => {
    return { file, specs: [{ ok: true, tests: [{ results: [{ duration }] }] }] };
  };
  const { files } = playwrightCounts({
    config: { rootDir: fromRoot('.') },
    suites: [suite('a', 5_000), { ...suite('b', 4_000), suites: [suite('b', 3_000)] }],
    errors: [],
    stats: { expected: 2, unexpected: 0, skipped: 0 },
  });
  expect(formatSlowest(files)).toEqual(['  7 s  b', '  5 s  a']);
});

it('names each failed test with its step, and the first lines of its error', () => {
  const failed = {
    status: 'failed',
    fullName: 'a sum',
    failureMessages: ['odd\n  at node:internal\n  at a:3'],
  };
  const file = { name: fromRoot('a'), status: 'failed', assertionResults: [{ status: 'passed' }, failed] };
  const steps = [{ title: 'first' }, { title: 'second', error: {}, steps: [{ title: 'inner', error: {} }] }];
  const results = [{ steps, errors: [{ message: `\u001b[31mlate\u001b[39m\n\n${'more\n'.repeat(50)}` }] }];
  const specs = [true, false].map((ok) => ({ ok, title: 'a journey', line: 7, tests: [{ results }] }));
  const inBrowser = { config: { rootDir: '.' }, suites: [{ file: 'b', specs }], errors: [], stats: {} };
  const lines = formatFailures([
    ...vitestCounts({ testResults: [file] }).failures,
    ...playwrightCounts(inBrowser).failures,
  ]);
  expect(lines.map((line) => line.trim())).toEqual([
    'FAILED  a › a sum',
    'odd',
    'at a:3',
    'FAILED  b:7 › a journey › second › inner',
    'late',
    ...Array(9).fill('more'),
  ]);
});

it('also names every quick file that is over its budget', () => {
  const names = [...'abcdef'].map((name) => `${name}.slow.test.ts`);
  const files = [...names, 'long.test.ts'].map((name) => ({ path: fromRoot(name), ms: 60_000 }));
  const lines = formatSlowest([...files, { path: fromRoot('short.test.ts'), ms: 900 }]);
  expect(lines.map((line) => /\S+\.ts/.exec(line)[0])).toEqual([...names.slice(0, 5), 'long.test.ts']);
});

it('adds up the steps: a skipped one counts as nothing, and a suite without results as a failure', () => {
  const ran = { name: 'a', status: 'ok', counts: { ...NO_TESTS, passed: 3, skipped: 2 } };
  const skipped = { name: 'b', status: 'skipped', counts: NO_TESTS };
  const conclude = (results) => [hasFailed(results), formatSummary(results).trim().split('\n').at(-1)];
  expect(conclude([ran, skipped, ran])).toEqual([false, '6 passed, 0 failed']);
  expect(conclude([ran, ...loadResults('never-run')])).toEqual([true, '3 passed, 1 failed']);
});
