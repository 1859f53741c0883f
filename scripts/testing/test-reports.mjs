/** Reads the JSON reports of Vitest and Playwright. Imports only Node's own modules. */
import { relative, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { isQuick } from '../reach.mjs';
import { ROOT } from '../run.mjs';

/**
 * @typedef {{ path: string, ms: number }} Timed
 * @typedef {{ names: string[], error: string }} Failure the names lead from the file to the step
 * @typedef {{ passed: number, failed: number, skipped: number, files: Timed[], failures: Failure[] }} Counts
 * @typedef {{ title: string, error?: object, steps?: Step[] }} Step
 * @typedef {{ duration: number, errors?: { message: string }[], steps?: Step[] }} Result
 * @typedef {{ title: string, line: number, ok: boolean, tests: { results: Result[] }[] }} Spec
 * @typedef {{ file: string, specs: Spec[], suites?: Suite[] }} Suite
 */

const FILES_NAMED = 5;
/** A quick file should take a second or two. This leaves room for a busy machine. */
const QUICK_BUDGET_MS = 5_000;
/** A build server may show no more of the output than its last 25 lines. */
const FAILURE_LINES = 22;
const LONGEST_LINE = 240;

/**
 * A test file that cannot be loaded has no failed tests, so it counts as one failure.
 * @param {{ numPassedTests: number, numFailedTests: number, numPendingTests: number, numTodoTests: number,
 *   testResults: { name: string, startTime: number, endTime: number, status: string, message: string,
 *   assertionResults: { status: string, fullName: string, failureMessages: string[] }[] }[] }} report
 * @returns {Counts}
 */
export function vitestCounts(report) {
  const failures = report.testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = relative(ROOT, name);
    const failed = assertionResults.filter((test) => test.status === 'failed');
    if (status === 'failed' && failed.length === 0) return [{ names: [file], error: message }];
    return failed.map((test) => ({ names: [file, test.fullName], error: test.failureMessages.join('\n') }));
  });
  return {
    passed: report.numPassedTests,
    failed: failures.length,
    skipped: report.numPendingTests + report.numTodoTests,
    files: report.testResults.map(({ name, startTime, endTime }) => ({
      path: name,
      ms: endTime - startTime,
    })),
    failures,
  };
}

/**
 * @param {{ config: { rootDir: string }, suites: Suite[], errors: { message: string }[],
 *   stats: { expected: number, unexpected: number, skipped: number } }} report
 * @returns {Counts}
 */
export function playwrightCounts({ config, suites, errors, stats }) {
  const { expected: passed, unexpected: failed, skipped } = stats;
  const files = suites.map((suite) => ({
    path: resolve(config.rootDir, suite.file),
    ms: collectSpecs(suite)
      .flatMap(collectResults)
      .reduce((sum, { duration }) => sum + duration, 0),
  }));
  const failures = [
    ...suites.flatMap((suite) => collectSpecs(suite).flatMap((spec) => collectFailures(suite.file, spec))),
    ...errors.map(({ message }) => ({ names: ['playwright'], error: message })),
  ];
  return { passed, failed, skipped, files, failures };
}

/**
 * @param {Suite} suite
 * @returns {Spec[]}
 */
function collectSpecs({ specs, suites = [] }) {
  return [...specs, ...suites.flatMap(collectSpecs)];
}

/** @param {Spec} spec */
function collectResults({ tests }) {
  return tests.flatMap(({ results }) => results);
}

/**
 * @param {string} file
 * @param {Spec} spec
 * @returns {Failure[]}
 */
function collectFailures(file, spec) {
  return (spec.ok ? [] : collectResults(spec)).map(({ errors = [], steps }) => ({
    names: [`${file}:${spec.line}`, spec.title, ...failedSteps(steps)],
    error: errors.map(({ message }) => message).join('\n'),
  }));
}

/**
 * The first step that failed, and the steps inside it that did.
 * @param {readonly Step[]} [steps]
 * @returns {string[]}
 */
function failedSteps(steps = []) {
  const step = steps.find(({ error }) => error !== undefined);
  return step === undefined ? [] : [step.title, ...failedSteps(step.steps)];
}

/**
 * One line for each of the slowest files, and for every quick file that is over its budget.
 * @param {readonly Timed[]} files
 */
export function formatSlowest(files) {
  return files
    .toSorted((a, b) => b.ms - a.ms)
    .filter((file, rank) => rank < FILES_NAMED || isOverBudget(file))
    .map((file) => {
      const seconds = (file.ms / 1000).toFixed(0).padStart(3);
      const remark = isOverBudget(file) ? ` (over the ${QUICK_BUDGET_MS / 1000} s of a quick file)` : '';
      return `${seconds} s  ${relative(ROOT, file.path)}${remark}`;
    });
}

/**
 * @param {Timed} file
 * @returns {boolean}
 */
function isOverBudget({ path, ms }) {
  return isQuick(path) && ms > QUICK_BUDGET_MS;
}

/**
 * Names each failure, with the first lines of its error. The failures share one screen, but each has two
 * lines at least.
 * @param {readonly Failure[]} failures
 */
export function formatFailures(failures) {
  const linesPerFailure = Math.max(2, Math.floor(FAILURE_LINES / failures.length));
  return failures.flatMap(({ names, error }) => {
    const lines = stripVTControlCharacters(error)
      .split('\n')
      .filter((line) => line.trim() !== '' && !/^\s+at .*(node_modules|node:)/.test(line))
      .map((line) => `        ${line.slice(0, LONGEST_LINE)}`);
    return [`FAILED  ${names.join(' › ')}`, ...lines].slice(0, linesPerFailure);
  });
}
