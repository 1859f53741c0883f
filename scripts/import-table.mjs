/**
 * The import rules: a file may import only what its row names. The first row that matches a path applies.
 * CONTRIBUTING.md sums the table up as layers, and a test compares the two.
 */

/**
 * @typedef {object} Row
 * @property {string} files a path below src/: a folder, or one file; `*` stands for one folder name, and
 *   `**` for any number of them
 * @property {readonly string[]} imports the folders or files that it may import, besides its own folder:
 *   `name (types)` allows only `import type`, and `*` repeats the folder name that `files` matched
 * @property {readonly string[]} packages packages it may import, `node:*` for Node's own modules
 * @property {boolean} [alone] true if it may not import the rest of its own folder
 */

/** Folders with pure code: no clock, no randomness, no timers and no access to the machine. */
export const PURE_FOLDERS = [
  'core/kernel',
  'core/ledger',
  'core/proof',
  'core/replica',
  'core/run/stall',
  'core/scenario',
  'core/sim',
  'core/text',
  'protocols',
  'assembly/catalogue',
  'assembly/migrations',
  'session/frames',
  'session/*/model',
  'session/*/text',
  'explore/attack/tables',
  'explore/minimise/candidates',
  'explore/minimise/shrink',
  'explore/swarm/draw',
  'explore/*/text',
  'features/**/model',
  'features/*/protocols',
  'features/*/scenarios',
  'features/**/text',
];

const VERDICT_IMPORTS = ['protocols/kit/index.ts', 'protocols/*/messages.ts (types)'];
/** The page runs no engine: it takes frames, sentences and types. */
const PAGE_IMPORTS = [
  'core/kernel',
  'core/text',
  'core/proof',
  'core/scenario',
  'session/frames',
  'session (types)',
  'engine (types)',
];
const APP_IMPORTS = [
  ...PAGE_IMPORTS,
  'session/*/model',
  'session/*/text',
  'session/history/number-column.ts',
  'session/history/arrow-columns.ts',
  'assembly/catalogue/link-differences.ts',
  'explore/*/text',
  'explore/page-search/client.ts',
  'explore (types)',
  'protocols/about.ts',
  'protocols/*/about.ts',
  'protocols/*/subjects.ts',
  'features/*/protocols/served.ts',
  'registry',
  'features/*/ui/subjects.ts',
  'features/*/ui/index.ts',
  'features/*/ui/entry.tsx',
  'features/*/ui/links',
];
const ENGINE_IMPORTS = ['core', 'registry', 'assembly', 'session', 'explore'];
const PAGE_PACKAGES = ['react', 'd3', 'radix-ui', 'lucide-react', 'valibot'];
const EDITOR_PACKAGES = [
  ...['state', 'view', 'commands', 'language', 'lang-javascript', 'autocomplete'].map(
    (name) => `@codemirror/${name}`,
  ),
  '@lezer/highlight',
];

/** @type {readonly Row[]} */
export const IMPORT_TABLE = [
  { files: 'core/kernel/crypto', imports: ['core/kernel'], packages: ['@noble/hashes', '@noble/curves'] },
  { files: 'core/kernel', imports: [], packages: [] },
  { files: 'core/text', imports: ['core/kernel'], packages: [] },
  { files: 'core/proof', imports: ['core/kernel', 'core/text'], packages: [] },
  { files: 'core/replica', imports: ['core/kernel'], packages: ['xstate'] },
  { files: 'core/sim', imports: ['core/kernel'], packages: [] },
  { files: 'core/ledger', imports: ['core/kernel', 'core/sim (types)'], packages: [] },
  {
    files: 'core/scenario',
    imports: ['core/kernel', 'core/sim (types)'],
    packages: ['valibot', '@valibot/to-json-schema', 'papaparse', 'jsonc-parser', 'fflate', '@exodus/bytes'],
  },
  { files: 'core/run', imports: ['core'], packages: [] },
  { files: 'protocols/registry.ts', imports: ['protocols/*/pack.ts'], packages: [], alone: true },
  { files: 'protocols/pack.ts', imports: ['core (types)'], packages: [], alone: true },
  { files: 'protocols/about.ts', imports: [], packages: [], alone: true },
  { files: 'protocols/*/about.ts', imports: ['protocols/about.ts'], packages: [], alone: true },
  { files: 'protocols/*/subjects.ts', imports: ['protocols/about.ts'], packages: [], alone: true },
  { files: 'protocols/kit', imports: ['core/kernel', 'core/replica'], packages: ['xstate'] },
  { files: 'protocols/*/pack.ts', imports: ['protocols/pack.ts'], packages: [] },
  { files: 'protocols/*/scenarios', imports: ['core/scenario'], packages: [] },
  { files: 'protocols/*/conditions.ts', imports: ['protocols/kit/index.ts', 'core/proof'], packages: [] },
  // Verdicts share no code with the protocol that they judge, only the shapes of its messages.
  {
    files: 'protocols/*/verdicts.ts',
    imports: [...VERDICT_IMPORTS, 'protocols/*/verdicts'],
    packages: [],
    alone: true,
  },
  { files: 'protocols/*/verdicts', imports: VERDICT_IMPORTS, packages: [] },
  { files: 'protocols/*', imports: ['protocols/kit/index.ts'], packages: [] },
  {
    files: 'assembly/compiler',
    imports: ['assembly/custom', 'core (types)'],
    packages: ['typescript', 'acorn', 'pathe', '@jridgewell/sourcemap-codec'],
  },
  { files: 'assembly/custom/fence.ts', imports: ['assembly/custom', 'core'], packages: ['ses'] },
  {
    files: 'assembly',
    imports: [
      'core',
      'protocols/registry.ts',
      'protocols/pack.ts',
      'protocols/*/index.ts',
      'protocols/*/pack.ts',
      'protocols/kit',
      'registry',
      'features/*/protocols/*/proof.ts',
    ],
    packages: [],
  },
  { files: 'session', imports: ['core', 'assembly'], packages: ['birpc'] },
  {
    files: 'explore/explain',
    imports: ['explore', 'core', 'assembly', 'session', 'protocols/kit/small'],
    packages: [],
  },
  { files: 'explore', imports: ['core', 'assembly', 'session'], packages: ['birpc'] },
  { files: 'registry/registry.ts', imports: ['features/*/index.ts'], packages: [], alone: true },
  { files: 'registry', imports: ['core (types)'], packages: [] },
  {
    // Verdicts on the ledger read its bytes and share none of its rules.
    files: 'features/*/model/invariants',
    imports: ['core/kernel', 'core/ledger/audit', 'core (types)'],
    packages: [],
  },
  {
    files: 'features/*/protocols',
    imports: [
      'features',
      'protocols',
      'core/kernel',
      'core/proof',
      'core/scenario',
      'core/text',
      'core (types)',
    ],
    packages: [],
  },
  {
    files: 'features/practice/service/seat.ts',
    imports: ['features/practice/model', 'core/kernel', 'protocols/kit'],
    packages: [],
  },
  {
    files: 'features/**/ui',
    imports: [
      'features',
      'app',
      'core/ledger/bytes/encoding.ts',
      'explore/page-search/worker-count.ts',
      'engine/feature-calls.ts',
      ...APP_IMPORTS,
    ],
    packages: [...PAGE_PACKAGES, ...EDITOR_PACKAGES, 'zustand', 'topojson-client', 'world-atlas'],
  },
  {
    files: 'features/**/cli',
    imports: ['features', 'cli', ...ENGINE_IMPORTS],
    packages: ['node:*', 'z3-solver'],
  },
  {
    files: 'features',
    imports: [...ENGINE_IMPORTS, 'protocols/kit', 'protocols/pack.ts (types)'],
    packages: ['valibot', 'birpc', 'read-excel-file', '@exodus/bytes', 'jschardet', 'uqr'],
  },
  {
    files: 'engine',
    imports: [
      'core',
      'assembly',
      'session',
      'registry',
      'features/*/service.ts',
      'features/*/*/service.ts',
      'features/*/narrator.ts',
      'features/*/scenarios/captions.ts',
      'protocols/*/scenarios/captions.ts',
      'protocols/*/scenarios/more-captions.ts',
    ],
    packages: ['birpc'],
  },
  { files: 'app/screens', imports: [...APP_IMPORTS, 'app'], packages: [...PAGE_PACKAGES, 'zustand'] },
  { files: 'app/shell', imports: [...APP_IMPORTS, 'app'], packages: PAGE_PACKAGES },
  { files: 'app/theme', imports: ['core/kernel (types)'], packages: ['react'] },
  {
    files: 'app',
    imports: APP_IMPORTS,
    packages: [
      ...PAGE_PACKAGES,
      'react-dom',
      'zustand',
      '@tanstack/react-virtual',
      'idb',
      'mediabunny',
      'minisearch',
      'stemmer',
    ],
  },
  {
    files: 'cli',
    imports: ['core', 'assembly', 'session', 'explore', 'registry', 'features/*/cli/commands.ts'],
    packages: ['node:*', 'workerpool', 'bullmq', 'ioredis'],
  },
  // The service worker is a separate program and shares no code with the page.
  { files: 'sw', imports: [], packages: [] },
  { files: 'main.tsx', imports: ['app', 'engine', 'explore'], alone: true, packages: ['*'] },
];

/**
 * The first row that matches a file, or null.
 * @param {string} path below src/, with forward slashes
 * @returns {Row | null}
 */
export function findImportRow(path) {
  return IMPORT_TABLE.find((row) => createMatcher(row.files).test(path)) ?? null;
}

/**
 * The source of a regular expression for a table entry, to put after `^src/` or `^`. A `*` in `files` becomes
 * a group; in a target it becomes `star`.
 * @param {string} entry
 * @param {string} [star]
 */
function toPatternSource(entry, star = '([^/]+)') {
  if (entry === '*') return '';
  const path = entry
    .replace(' (types)', '')
    .replaceAll('.', '\\.')
    .replace(/\*\*\/|\*/g, (stars) => (stars === '*' ? star : '(?:[^/]+/)+'));
  return path.endsWith('\\.ts') || path.endsWith('\\.tsx') ? `${path}$` : `${path}/`;
}

/**
 * @param {string} entry
 * @param {string} [star]
 */
export function createMatcher(entry, star) {
  return new RegExp(`^${toPatternSource(entry, star)}`);
}

/**
 * The folder of the row's own files. They may import from it freely unless the row says `alone`.
 * @param {Row} row
 */
export function ownFolder(row) {
  return row.files.replace(/\/[^/]+\.tsx?$/, '');
}

/** @param {string} entry */
export function isTypesOnly(entry) {
  return entry.endsWith(' (types)');
}
