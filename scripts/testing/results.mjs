/** Counts the tests in the runners' reports, and prints the total. Imports only Node's own modules. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { fromRoot, ROOT } from '../run.mjs';

/**
 * @typedef {{ name: string, passed: number, failed: number, details: string }} Result of one step
 * @typedef {{ passed: number, failed: number, skipped: number, failedFiles: string[] }} Counts
 * @typedef {{ file: string, specs: { ok: boolean }[], suites?: Suite[] }} Suite
 */

/**
 * A file that cannot be loaded has no failed test, but counts as a failure.
 * @param {{ numPassedTests: number, numFailedTests: number, numPendingTests: number,
 *   testResults: { name: string, status: string }[] }} report
 * @returns {Counts}
 */
export function countVitest({ numPassedTests, numFailedTests, numPendingTests, testResults }) {
  const failedFiles = testResults
    .filter(({ status }) => status === 'failed')
    .map(({ name }) => relative(ROOT, name));
  const failed = Math.max(numFailedTests, failedFiles.length);
  return { passed: numPassedTests, failed, skipped: numPendingTests, failedFiles };
}

/**
 * @param {{ suites: Suite[], stats: { expected: number, unexpected: number, skipped: number } }} report
 * @returns {Counts}
 */
export function countPlaywright({ suites, stats }) {
  const failedFiles = suites.filter(hasFailure).map(({ file }) => file);
  return { passed: stats.expected, failed: stats.unexpected, skipped: stats.skipped, failedFiles };
}

/** @type {(suite: Suite) => boolean} */
function hasFailure({ specs, suites = [] }) {
  return specs.some(({ ok }) => !ok) || suites.some(hasFailure);
}

/** @param {string} name */
export function resultsFile(name) {
  return fromRoot(`node_modules/.cache/test/${name}.json`);
}

/**
 * @param {string} suite
 * @param {readonly Result[]} results
 */
export function saveResults(suite, results) {
  mkdirSync(dirname(resultsFile(suite)), { recursive: true });
  writeFileSync(resultsFile(suite), JSON.stringify(results));
}

/**
 * @param {string} suite
 * @returns {Result[]}
 */
export function loadResults(suite) {
  if (existsSync(resultsFile(suite))) return JSON.parse(readFileSync(resultsFile(suite), 'utf8'));
  return [{ name: suite, passed: 0, failed: 1, details: 'This suite did not run to its end.' }];
}

/**
 * Prints each step and then `N passed, N failed`, and sets the exit code.
 * @param {readonly Result[]} results
 */
export function printTotal(results) {
  const steps = results.map(({ name, failed, details }) =>
    `${failed === 0 ? 'ok     ' : 'FAILED '} ${name}  ${details}`.trimEnd(),
  );
  const passed = results.reduce((sum, result) => sum + result.passed, 0);
  const failed = results.reduce((sum, result) => sum + result.failed, 0);
  process.stdout.write(`\n${steps.join('\n')}\n\n${passed} passed, ${failed} failed\n`);
  process.exitCode = failed === 0 ? 0 : 1;
}
