/**
 * `npm test` and its siblings: installs what is missing, calls the tools and prints the total. The static
 * checks, the build and the browser run beside Vitest, and every step runs even if an earlier one failed.
 * Imports only Node's own modules until the dependencies are installed.
 */
import { existsSync, globSync, readFileSync, rmSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { ensureDependencies } from './ensure.mjs';
import { findBrowser, NO_BROWSER } from './find-browser.mjs';
import { ensureQueueServer } from './find-queue-server.mjs';
import { readFlags, refuseFlags } from './flags.mjs';
import { ROOT, runQuietly, runTool } from './run.mjs';
import { countPlaywright, countVitest, printTotal, resultsFile, saveResults } from './testing/results.mjs';

const HELP = `npm test -- [NAME…], or npm run test:soak -- [NAME… | --shard K/N]
    npm test       Checks types and lint, builds the page, and runs the quick tests, one of them in a browser.
    test:slow      Runs what .ci/run adds to npm test, and installs the programs that this needs.
    test:broad     Runs the costliest tests of .ci/run, which a slow machine leaves out.
    test:soak      Runs every test for all protocols, lessons and windows, and the long random runs.
    NAME           Run only the test files whose paths contain this name, whether quick or slow.
    --shard K/N    Run only part K of N, as in --shard 1/4.`;

/**
 * The checks to make, and the arguments of each runner. A runner without any is left out.
 * @typedef {{ checks: import('./run.mjs').Tool[], vitest: string[], playwright: string[] }} Plan
 * @type {Map<string, Plan>}
 */
const SUITES = new Map([
  ['quick', { checks: ['types', 'lint'], vitest: ['--project=quick'], playwright: ['--project=quick'] }],
  ['slow', { checks: ['size', 'rules'], vitest: ['--project=slow'], playwright: ['--project=slow*'] }],
  ['broad', { checks: [], vitest: ['--project=broad'], playwright: ['--project=broad'] }],
  ['soak', { checks: [], vitest: ['--project=*'], playwright: ['--project=*'] }],
]);

const { values, positionals: names } = readFlags(HELP, {
  options: { suite: { type: 'string', default: 'quick' }, shard: { type: 'string' } },
  allowPositionals: true,
});
const suite =
  SUITES.get(values.suite) ??
  refuseFlags(HELP, `Expected quick, slow, broad or soak, found '${values.suite}' at --suite`);
const label = names.length === 0 ? values.suite : 'named';
const plan = names.length === 0 ? suite : planFiles(names.flatMap(findTests));
const shard = values.shard === undefined ? [] : [readShard(values.shard)];
const installsPrograms = label !== 'quick' && label !== 'named';
process.env.QUORUMSCOPE_SUITE = values.suite;

/** @type {import('./testing/results.mjs').Result[]} */
const results = [];
/** What Playwright and the checks that failed wrote. It is printed after Vitest's own output. */
let heldBack = '';

await ensureDependencies();
const browser = plan.playwright.length === 0 ? null : await findBrowser({ install: installsPrograms });
if (installsPrograms) await ensureQueueServer();

const built = checkAndBuild();
// The check of the size takes a silent browser for an idle one, which is true only on a quiet machine.
if (plan.checks.includes('size')) await built;
await Promise.all([built.then(runPlaywright), runVitest(), check('rules')]);
process.stdout.write(heldBack);
saveResults(label, results);
printTotal(results);

/** @param {string} name */
function findTests(name) {
  const part = relative(ROOT, resolve(ROOT, name)) + (/[\\/]$/.test(name) ? '/' : '');
  const found = globSync('{src,test}/**/*.{test,spec}.{ts,tsx}', { cwd: ROOT })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.includes(part.replaceAll('\\', '/')));
  return found.length > 0 ? found : refuseFlags(HELP, `Expected the path of a test, found '${name}'`);
}

/**
 * @param {string[]} files
 * @returns {Plan}
 */
function planFiles(files) {
  const specs = files.filter((path) => path.endsWith('.spec.ts'));
  return { checks: [], vitest: files.filter((path) => !specs.includes(path)), playwright: specs };
}

/** @param {string} written */
function readShard(written) {
  const [, part, parts] = /^([1-9]\d?)\/([1-9]\d?)$/.exec(written) ?? [];
  if (Number(part) <= Number(parts)) return `--shard=${written}`;
  return refuseFlags(HELP, `Expected one of up to 99 parts, such as 1/4, found '${written}' at --shard`);
}

/** One after the other, so that Vitest keeps most of the machine. Resolves to whether there is a page. */
async function checkAndBuild() {
  await check('types');
  await check('lint');
  const isBuilt = plan.playwright.length > 0 && (await runStep('build'));
  if (isBuilt && browser !== null) await check('size');
  return isBuilt;
}

/** @param {import('./run.mjs').Tool} tool */
async function check(tool) {
  if (plan.checks.includes(tool)) await runStep(tool);
}

/** @param {import('./run.mjs').Tool} tool it passes or fails as a whole */
async function runStep(tool) {
  const { code, output } = await runQuietly(tool, []);
  if (code !== 0) heldBack += `\n== ${tool}\n${output}`;
  results.push({ name: tool, passed: 0, failed: code === 0 ? 0 : 1, details: '' });
  return code === 0;
}

async function runVitest() {
  if (plan.vitest.length === 0) return;
  const reporters = ['--reporter=default', '--reporter=json'];
  await runTests('vitest', countVitest, (report) =>
    runTool('vitest', [...plan.vitest, ...shard, ...reporters, `--outputFile.json=${report}`]),
  );
}

/** @param {boolean} isBuilt */
async function runPlaywright(isBuilt) {
  if (plan.playwright.length === 0) return;
  if (browser === null || !isBuilt) {
    // `npm test` needs nothing but Node.
    const failed = browser === null && label === 'quick' ? 0 : 1;
    const details = `Not run. ${browser === null ? NO_BROWSER : 'The build failed.'}`;
    results.push({ name: 'playwright', passed: 0, failed, details });
    return;
  }
  await runTests('playwright', countPlaywright, async (report) => {
    const args = [...plan.playwright, ...shard, '--reporter=line,json'];
    const env = { CHROMIUM_PATH: browser, PLAYWRIGHT_JSON_OUTPUT_FILE: report };
    const { code, output } = await runQuietly('playwright', args, env);
    heldBack += `\n== playwright\n${output}`;
    return code;
  });
}

/**
 * A runner that crashes, or fails without a failed test, counts as one failure.
 * @template Report
 * @param {string} name
 * @param {(report: Report) => import('./testing/results.mjs').Counts} count
 * @param {(report: string) => Promise<number>} run writes its report to this file, and returns its exit code
 */
async function runTests(name, count, run) {
  const report = resultsFile(`${label}-${name}`);
  rmSync(report, { force: true });
  const code = await run(report);
  if (!existsSync(report)) {
    results.push({ name, passed: 0, failed: 1, details: 'The runner wrote no report.' });
    return;
  }
  const { passed, failed, skipped, failedFiles } = count(JSON.parse(readFileSync(report, 'utf8')));
  const details = [`${passed} passed, ${failed} failed, ${skipped} skipped`, ...failedFiles].join(
    '\n          ',
  );
  results.push({ name, passed, failed: Math.max(failed, code === 0 ? 0 : 1), details });
}
