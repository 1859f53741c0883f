/**
 * Weighs first visits: every file that a real browser asks for, for the page and its workers, each compressed
 * with gzip as a host would do. Fails if Home is over its limit before its first replica is seen.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { readFlags, refuseFlags } from './flags.mjs';
import { launchBrowser } from './launch-browser.mjs';
import { isKept } from './offline.mjs';
import { fromRoot } from './run.mjs';
import { visit } from './visit.mjs';

const LIMIT = { bytes: 300_000, files: 20 };

/** Each with the time in ms that the visitor stays. */
const VISITS = /** @type {const} */ ([
  ['Home', '', 3000],
  ['a link into the sandbox', '#/pbft/primary-crash?at=40', 500],
  ['the first lesson', '#/lesson/first-payment', 500],
]);

const HELP = `node scripts/size.mjs [--root FOLDER] [--files]
    Says what first visits of the built page load in a browser, and fails if Home loads too much.
    --root FOLDER   another build than dist
    --files         names each file`;

const { values } = readFlags(HELP, {
  options: { root: { type: 'string' }, files: { type: 'boolean', default: false } },
});
const folder = values.root === undefined ? fromRoot('dist') : resolve(values.root);
if (!existsSync(join(folder, 'index.html')))
  refuseFlags(HELP, `Expected a built page, found no index.html in ${folder}`);

const browser = await launchBrowser();
const visits = await Promise.all(
  VISITS.map(([, hash, staysMs]) => visit(browser, folder, hash, staysMs)),
).finally(() => browser.close());
for (const [index, { first, later }] of visits.entries()) {
  print(`${VISITS[index]?.[0]}, until the first replica`, first);
  print(`${VISITS[index]?.[0]}, afterwards`, later);
}
const all = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) =>
  path.replaceAll('\\', '/'),
);
process.stdout.write(
  `the offline copy: ${weight(all.filter((path) => path.includes('.') && isKept(path)))}\n`,
);

const [{ first = [], copiesEarly = false } = {}] = visits;
process.stdout.write(`First visit: ${weight(first)}; at most ${kilobytes(LIMIT.bytes)} in ${LIMIT.files}\n`);
if (sum(first) > LIMIT.bytes || first.length > LIMIT.files) fail('load something later, with `import()`');
if (copiesEarly) fail('the offline copy must wait for the first replica');

/** @param {string} advice */
function fail(advice) {
  process.stderr.write(`size: the first visit is over its limit; ${advice}.\n`);
  process.exitCode = 1;
}

/**
 * @param {string} title
 * @param {readonly string[]} paths
 */
function print(title, paths) {
  process.stdout.write(`${title}: ${weight(paths)}\n`);
  if (values.files)
    for (const path of paths) process.stdout.write(`  ${kilobytes(sum([path])).padStart(9)}  ${path}\n`);
}

/** @param {readonly string[]} paths */
function weight(paths) {
  return `${kilobytes(sum(paths))} in ${paths.length} files`;
}

/** @param {readonly string[]} paths */
function sum(paths) {
  return paths.reduce(
    (bytes, path) => bytes + gzipSync(readFileSync(join(folder, path)), { level: 9 }).length,
    0,
  );
}

/** @param {number} bytes */
function kilobytes(bytes) {
  return `${(bytes / 1000).toFixed(1)} kB`;
}
