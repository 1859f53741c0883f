/**
 * Weighs first visits: every file that a real browser asks for, for the page and its workers, each compressed
 * with gzip as a host would do. It also counts the waves in which they come. Fails if Home, a link into the
 * sandbox, the introduction or lesson 1.1 is over a limit.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { readFlags, refuseFlags } from './flags.mjs';
import { isKept } from './offline.mjs';
import { visitAll } from './page/visit.mjs';
import { fromRoot } from './run.mjs';

/** Home's live replicas appear together with its panel and its cards. Until then, a copy stands in. */
const LIMIT = { bytes: 535_000, files: 43 };
/** The files that the copy of a first screen waits for. */
const READABLE = { bytes: 65_000, paths: /^index\.html|^first-screen\.js|\/page-\w+\.css|\.woff2/ };
const FIRST_LESSON = '#/lesson/twenty-minutes';

/**
 * The most bytes of a link into the sandbox, and of two lessons. What they load after the first replica
 * counts too, so that nothing is only put off.
 */
const TOTAL_LIMITS = new Map([
  ['#/pbft/primary-crash?at=40', 676_400],
  [FIRST_LESSON, 685_000],
  ['#/lesson/one-decision', 692_000],
]);
const OTHERS = [...TOTAL_LIMITS.keys()];

/** Each wave of requests before the first replica costs a round trip. The first brings `index.html`. */
const MAX_WAVES = 4;

/** How long the visitor watches after the first replica. */
const WATCH_MS = 3000;

const HELP = `node scripts/size.mjs [--root FOLDER] [--files] [HASH …]
    Says what first visits of the built page load in a browser, and fails if one is over its limit.
    --root FOLDER   another build than dist
    --files         names each file
    HASH            the addresses to report besides Home, in place of ${OTHERS.join(', ')}`;

const { values, positionals } = readFlags(HELP, {
  options: { root: { type: 'string' }, files: { type: 'boolean', default: false } },
  allowPositionals: true,
});
const folder = values.root === undefined ? fromRoot('dist') : resolve(values.root);
if (!existsSync(join(folder, 'index.html')))
  refuseFlags(HELP, `Expected a built page, found no index.html in ${folder}`);

const hashes = ['', ...(positionals.length > 0 ? positionals : OTHERS)];
const visits = await visitAll(folder, hashes, { staysMs: WATCH_MS, waves: MAX_WAVES });
for (const [index, { first, later, waves }] of visits.entries()) {
  print(`${hashes[index] || 'Home'}, until the first replica, in ${waves} waves`, first);
  print(`${hashes[index] || 'Home'}, afterwards`, later);
}
const all = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) =>
  path.replaceAll('\\', '/'),
);
process.stdout.write(
  `the offline copy: ${formatSize(all.filter((path) => path.includes('.') && isKept(path)))}\n`,
);

const [{ first = [], beforeCopy = [] } = {}] = visits;
process.stdout.write(
  `First visit: ${formatSize(first)}; at most ${kilobytes(LIMIT.bytes)} in ${LIMIT.files}\n`,
);
if (sum(first) > LIMIT.bytes || first.length > LIMIT.files)
  fail('Home is too large, so load something later, with `import()`');
const readable = first.filter((path) => READABLE.paths.test(path));
print('Home, until it can be read', readable);
if (sum(readable) > READABLE.bytes) fail(`the first screens take over ${kilobytes(READABLE.bytes)}`);
const lesson = visits[hashes.indexOf(FIRST_LESSON)]?.first ?? [];
const late = [...first, ...lesson].find((path) => !beforeCopy.includes(path));
if (late !== undefined) fail(`Home must fetch its run and the first lesson before the offline copy: ${late}`);
for (const [index, visited] of visits.entries()) {
  const hash = hashes[index] ?? '';
  const limit = TOTAL_LIMITS.get(hash);
  for (const fault of visited.faults) fail(`at ${hash || 'Home'}, ${fault}`);
  if ((hash === '' || limit !== undefined) && visited.waves > MAX_WAVES)
    fail(`${hash || 'Home'} takes over ${MAX_WAVES} waves, so scripts/page/first-visits.mjs lacks a module`);
  if (limit === undefined) continue;
  const whole = [...visited.first, ...visited.later];
  process.stdout.write(`${hash}, in all: ${formatSize(whole)}; at most ${kilobytes(limit)}\n`);
  if (sum(whole) > limit) fail(`${hash} is too large, and \`--files\` shows what it loads`);
}

/** @param {string} advice */
function fail(advice) {
  process.stderr.write(`size: a first visit fails its check: ${advice}.\n`);
  process.exitCode = 1;
}

/**
 * @param {string} title
 * @param {readonly string[]} paths
 */
function print(title, paths) {
  process.stdout.write(`${title}: ${formatSize(paths)}\n`);
  if (values.files)
    for (const path of paths) process.stdout.write(`  ${kilobytes(sum([path])).padStart(9)}  ${path}\n`);
}

/** @param {readonly string[]} paths */
function formatSize(paths) {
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
