/**
 * `npm test`: runs all checks with one command, also in a fresh clone. Every step runs even if an earlier one
 * failed. The last line is `N passed, N failed`: it counts the tests of Vitest and Playwright, and one
 * failure for each other step that fails. Imports only Node's own modules until the dependencies are
 * installed.
 */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { ensure } from './ensure.mjs';
import { findBrowser, NO_BROWSER } from './find-browser.mjs';
import { ensureQueueServer } from './find-queue-server.mjs';
import { readFlags } from './flags.mjs';
import { fromRoot, run, runTool } from './run.mjs';
import { playwrightCounts, slowest, vitestCounts } from './test-reports.mjs';

const VITEST_REPORT = fromRoot('node_modules/.cache/test/vitest.json');
const PLAYWRIGHT_REPORT = fromRoot('node_modules/.cache/test/playwright.json');

readFlags(`npm test
    Checks everything: types, lint, import rules, tests in Node, the build, its size, tests in a browser.`);

let passed = 0;
let failed = 0;
/** @type {string[]} */
const summary = [];
let finished = false;

// If the process ends early for any reason, that must count as a failure.
process.on('exit', () => {
  if (finished) return;
  process.exitCode = 1;
  process.stdout.write(`${passed} passed, ${failed + 1} failed\n`);
});

await ensure();
const browser = await findBrowser({ install: true });
await ensureQueueServer();

await step('types', () => runTool('types'));
await step('lint', () => runTool('lint'));
await step('import rules', () => runTool('rules'));
await tests('vitest', VITEST_REPORT, vitestCounts, () =>
  runTool('vitest', ['--reporter=default', '--reporter=json', `--outputFile.json=${VITEST_REPORT}`]),
);
const isBuilt = await step('build', () => runTool('vite', ['build', '--logLevel', 'warn']));
if (isBuilt) {
  await step('size', () => run(process.execPath, [fromRoot('scripts/size.mjs')]));
  await browserTests();
} else {
  skip('size', 'the build failed');
  skip('playwright', 'the build failed');
}

finished = true;
process.stdout.write(`\n${summary.join('\n')}\n\n${passed} passed, ${failed} failed\n`);
process.exit(failed === 0 ? 0 : 1);

/** @returns {Promise<void>} */
async function browserTests() {
  if (browser === null) {
    process.stderr.write(`${NO_BROWSER}\n`);
    skip('playwright', 'no browser');
    return;
  }
  await tests('playwright', PLAYWRIGHT_REPORT, playwrightCounts, () =>
    runTool('playwright', ['--reporter=line,json'], {
      CHROMIUM_PATH: browser,
      PLAYWRIGHT_JSON_OUTPUT_FILE: PLAYWRIGHT_REPORT,
    }),
  );
}

/**
 * A step that passes or fails as a whole. Only its failure is counted.
 * @param {string} name
 * @param {() => Promise<number>} work gives the exit code
 */
async function step(name, work) {
  const { code, seconds } = await timed(name, work);
  if (code !== 0) failed += 1;
  summary.push(`${code === 0 ? 'ok    ' : 'FAILED'}  ${name} (${seconds} s)`);
  return code === 0;
}

/**
 * A step that consists of tests, which are counted from its report. If the runner fails without a failed
 * test, that is one failure.
 * @template Report
 * @param {string} name
 * @param {string} report path of the JSON it writes
 * @param {(report: Report) => import('./test-reports.mjs').Counts} count
 * @param {() => Promise<number>} work
 */
async function tests(name, report, count, work) {
  mkdirSync(dirname(report), { recursive: true });
  rmSync(report, { force: true });
  const { code, seconds } = await timed(name, work);
  const counts = existsSync(report)
    ? count(JSON.parse(readFileSync(report, 'utf8')))
    : { passed: 0, failed: 0, skipped: 0, flaky: 0, files: [] };
  const failures = counts.failed === 0 && code !== 0 ? 1 : counts.failed;
  passed += counts.passed;
  failed += failures;
  const skipped = counts.skipped > 0 ? `, ${counts.skipped} skipped` : '';
  const flaky = counts.flaky ? `, ${counts.flaky} of them at the second try` : '';
  const verdict = failures === 0 ? 'ok    ' : 'FAILED';
  summary.push(
    `${verdict}  ${name}: ${counts.passed} passed${flaky}, ${failures} failed${skipped} (${seconds} s)`,
    ...slowest(counts.files).map((line) => `          ${line}`),
  );
}

/**
 * @param {string} name
 * @param {string} why
 */
function skip(name, why) {
  failed += 1;
  summary.push(`FAILED  ${name}: not run, ${why}`);
}

/**
 * @param {string} name
 * @param {() => Promise<number>} work
 */
async function timed(name, work) {
  process.stdout.write(`\n== ${name}\n`);
  const start = performance.now();
  const code = await work();
  return { code, seconds: ((performance.now() - start) / 1000).toFixed(1) };
}
