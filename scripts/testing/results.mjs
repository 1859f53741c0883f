/** The results of a suite's steps: stores them, and prints their summary. Imports only Node's own modules. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fromRoot } from '../run.mjs';
import { formatFailures, formatSlowest } from './test-reports.mjs';

/**
 * @typedef {object} Result
 * @property {string} name
 * @property {'ok' | 'FAILED' | 'skipped'} status
 * @property {string} details
 * @property {import('./test-reports.mjs').Counts} counts
 */

export const RESULTS_FOLDER = fromRoot('node_modules/.cache/test');

/** @type {import('./test-reports.mjs').Counts} */
export const NO_TESTS = { passed: 0, failed: 0, skipped: 0, files: [], failures: [] };

/**
 * A step that fails without a failed test counts as one failure.
 * @param {string} name
 * @param {string} details
 * @param {string} error
 * @returns {Result}
 */
export function failedStep(name, details, error) {
  const counts = { ...NO_TESTS, failed: 1, failures: [{ names: [name], error }] };
  return { name, status: 'FAILED', details, counts };
}

/**
 * @param {string} suite
 * @param {readonly Result[]} results
 * @returns {void}
 */
export function saveResults(suite, results) {
  mkdirSync(RESULTS_FOLDER, { recursive: true });
  writeFileSync(join(RESULTS_FOLDER, `${suite}.json`), JSON.stringify(results));
}

/**
 * @param {string} suite
 * @returns {Result[]}
 */
export function loadResults(suite) {
  const path = join(RESULTS_FOLDER, `${suite}.json`);
  if (!existsSync(path)) return [failedStep(suite, 'no results', 'This suite did not run to its end.')];
  return JSON.parse(readFileSync(path, 'utf8'));
}

/**
 * @param {readonly Result[]} results
 * @returns {boolean}
 */
export function hasFailed(results) {
  return results.some(({ status }) => status === 'FAILED');
}

/**
 * The failures and the counts come last, because a build server may show only the last lines.
 * @param {readonly Result[]} results
 * @returns {string}
 */
export function formatSummary(results) {
  const steps = results.flatMap(({ name, status, details, counts }) => [
    `${status.padEnd(8)}${name}: ${details}`,
    ...formatSlowest(counts.files).map((line) => `          ${line}`),
  ]);
  const failures = formatFailures(results.flatMap(({ counts }) => counts.failures));
  const passed = results.reduce((sum, { counts }) => sum + counts.passed, 0);
  const failed = results.reduce((sum, { counts }) => sum + counts.failed, 0);
  return ['', ...steps, '', ...failures, `${passed} passed, ${failed} failed`, ''].join('\n');
}
