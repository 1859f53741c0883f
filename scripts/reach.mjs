/**
 * Chooses the tests nearest to a change, for `npm run test:changed`. The runners' own choice follows all
 * imports, and through the registries that is nearly every test. Imports only Node's own modules.
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { isAbsolute, posix, relative } from 'node:path';
import { fromRoot, ROOT } from './run.mjs';

/** It captures the protocol's id. */
export const PROTOCOL = /^src\/protocols\/(?!kit\/)([^/]+)\//;

/** A protocol or a feature, which holds its own tests. */
const PACK = /^src\/(protocols|features)\/(?!kit\/)[^/]+\//;

/** A part of a feature that is too large to test whole. It captures the feature and the part. */
const PART = /^src\/features\/(course|teaching|situations(?=\/protocols))\/(?:protocols\/)?([^/]+?)s?\//;

/** The shared tests that have a row for each protocol, with its id in the name. */
const SHARED_TESTS = [
  'test/golden/trace-hashes',
  'test/golden/stories',
  'test/golden/verdict-matrix',
  'test/protocols/conformance',
  'test/simulation/guarantees',
  'test/simulation/planted-bugs',
  'test/simulation/regressions',
  'test/session/narration/random-runs',
  'src/features/proofs/test/random-runs',
];

/**
 * Changed files, and how the paths of their tests begin. `$1` and `$2` refer to the match.
 * @type {readonly (readonly [RegExp, string])[]}
 */
const TESTS_OF = [
  [PART, 'src/features/$1/test/$2'],
  [/^src\/features\/course\/(lessons|script)\/service/, 'src/features/course/test/lessons.'],
  [/^src\/([^/]+\/[^/]+)\//, 'test/$1'],
  [
    /^src\/(?:app|.*\/ui)\/|^(src\/main\.tsx|index\.html|(vite|playwright)\.config\.ts)$/,
    'test/e2e/main-path',
  ],
  [/^src\/app\/([^/]+)\//, 'test/e2e/$1/'],
  [/^src\/(core|protocols\/kit)\/|^test\/golden\/chosen-runs/, 'test/golden/chosen-runs'],
  [/^src\/.*\/scenarios\//, 'test/golden/catalogue'],
  [/^src\/features\/.*\/scenarios\//, 'test/golden/trace-hashes'],
  [/^src\/sw\//, 'test/e2e/hosting/offline'],
  [/^src\/(?!.*\/test\/)/, 'test/architecture/tidy'],
  [/^src\/protocols\/.*\/rules\.ts$/, 'test/session/narration/sandbox'],
  [/^(scripts\/|[^/]+\.(json|ts|mjs)$)/, 'test/scripts/'],
  [/^(.*)\.words\.txt$/, '$1.test.'],
  [/\.lesson\.txt$/, 'src/features/course/test/lessons.'],
  [/\.lesson\.txt$/, 'src/features/course/test/terms.'],
  [/\/lectures\/.*\.txt$/, 'src/features/course/test/cues.'],
  [/\.challenge\.txt$/, 'src/features/course/test/challenges.'],
  [/\.course\.txt$/, 'src/features/course/test/'],
  [/\.stage\.txt$/, 'src/features/workshop/test/'],
  [/(\.challenge|\/edition-\d+)\.txt$/, 'test/golden/earlier-texts'],
  [/\.(lesson|challenge|stage)\.txt$/, 'test/golden/released'],
];

/** A test that is more imports away than this is seldom about the file. */
const MAX_DISTANCE = 3;

const MANUAL_TESTS = ['test/architecture/docs', 'test/architecture/readme', 'test/app/manual/'];

/**
 * The tests of each changed file's folder, and those that import it most directly.
 * @param {readonly string[]} changed
 * @param {ReadonlyMap<string, string>} code the text of every file of code, by its path
 * @returns {string[]}
 */
export function affectedTests(changed, code) {
  const imports = new Map([...code].map(([path, text]) => [path, findPaths(path, withoutTypeImports(text))]));
  const prefixes = changed.flatMap((path) => {
    if (isTest(path)) return [path, 'test/architecture/untimed'];
    if (path.endsWith('.md')) return MANUAL_TESTS;
    const pack = PART.test(path) ? null : PACK.exec(path);
    return [...listPrefixes(path), ...(pack === null ? findNearestTests(path, imports) : [pack[0]])];
  });
  return [...code.keys()].filter((path) => isTest(path) && prefixes.some((start) => path.startsWith(start)));
}

/**
 * The rows of the shared tests for the changed protocols, or null if no protocol has changed.
 * @param {readonly string[]} changed
 * @param {readonly string[]} [kitUsers] the protocols that a changed part of the kit serves
 * @returns {{ files: string[], pattern: string } | null}
 */
export function affectedRows(changed, kitUsers = []) {
  const sources = changed.filter((path) => !isTest(path) && !path.endsWith('.md'));
  const ids = new Set([...sources.flatMap((path) => PROTOCOL.exec(path)?.[1] ?? []), ...kitUsers]);
  return ids.size === 0 ? null : { files: SHARED_TESTS, pattern: `\\b(${[...ids].join('|')})\\b` };
}

/**
 * @param {string} path
 * @returns {string[]}
 */
function listPrefixes(path) {
  return TESTS_OF.flatMap(([pattern, prefix]) => {
    const match = pattern.exec(path);
    return match === null ? [] : prefix.replace('$1', match[1] ?? '').replace('$2', match[2] ?? '');
  });
}

/**
 * Follows the importers of a file level by level, and stops at the first level with a test.
 * @param {string} file
 * @param {ReadonlyMap<string, ReadonlySet<string>>} imports
 * @returns {string[]}
 */
function findNearestTests(file, imports) {
  let level = [file];
  for (let distance = 0; distance < MAX_DISTANCE && !level.some(isTest); distance++) {
    const importers = [...imports].filter(([, imported]) => level.some((path) => imported.has(path)));
    level = importers.map(([path]) => path);
  }
  return level.filter(isTest);
}

/**
 * @param {string} path
 * @returns {boolean}
 */
export function isTest(path) {
  return /\.(test|spec)\.tsx?$/.test(path);
}

/**
 * @param {string} path
 * @returns {boolean} whether this test needs a browser
 */
export function isSpec(path) {
  return path.endsWith('.spec.ts');
}

/**
 * @param {string} path
 * @returns {boolean} whether `npm test` runs this file in Node
 */
export function isQuick(path) {
  return /(?<!\.slow)\.test\.tsx?$/.test(path);
}

/**
 * Paths in quotes, from the file's folder or from the project's.
 * @param {string} path
 * @param {string} text
 * @returns {Set<string>}
 */
export function findPaths(path, text) {
  const quoted = text.match(/(?<=')[\w./-]+\.\w+(?=[?'])/g) ?? [];
  return new Set(quoted.map((name) => resolvePath(path, name)));
}

/**
 * @param {string} file
 * @param {string} name a path as that file writes it
 * @returns {string}
 */
export function resolvePath(file, name) {
  return name.startsWith('.') ? posix.join(file, '..', name) : name;
}

/**
 * An import of types runs nothing.
 * @param {string} text
 * @returns {string}
 */
export function withoutTypeImports(text) {
  return text.replace(/^(import|export) type [^;]*;/gm, '');
}

/**
 * The files that are new, changed or deleted since the work left a commit, committed or not.
 * @param {string} commit
 */
export function changedSince(commit) {
  return [...git('diff', '--merge-base', '--name-only', '--no-renames', commit), ...listUntrackedFiles()];
}

/**
 * The tests in Node and in a browser whose paths contain this name. It also works outside a git repository.
 * @param {string} name
 * @returns {string[]}
 */
export function testsNamed(name) {
  const part = posix.normalize((isAbsolute(name) ? relative(ROOT, name) : name).replaceAll('\\', '/'));
  return listFiles(['src', 'test']).filter((path) => isTest(path) && path.includes(part));
}

/** The text of every file of code, by its path. */
export function allCode() {
  const paths = listFiles(['scripts', 'src', 'test']).filter((path) => /\.(tsx?|mjs)$/.test(path));
  return new Map(paths.map((path) => [path, readFileSync(fromRoot(path), 'utf8')]));
}

/**
 * @param {readonly string[]} folders
 * @returns {string[]}
 */
function listFiles(folders) {
  return folders.flatMap((folder) =>
    readdirSync(fromRoot(folder), { recursive: true, encoding: 'utf8' }).map(
      (path) => `${folder}/${path.replaceAll('\\', '/')}`,
    ),
  );
}

function listUntrackedFiles() {
  return git('ls-files', '--others', '--exclude-standard');
}

/**
 * @param {string} command
 * @param {...string} args
 */
function git(command, ...args) {
  const names = execFileSync('git', [command, '-z', ...args], { cwd: ROOT, encoding: 'utf8', stdio: 'pipe' });
  return names.split('\0').filter((name) => name !== '');
}
