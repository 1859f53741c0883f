/**
 * The import rules, which `npm run rules` checks. A file may import only what its row of the table names, and
 * the first row that matches a path applies. CONTRIBUTING.md sums the table up as layers.
 */
import { globSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

/**
 * @typedef {object} Row
 * @property {string} files a path below src/: a folder, or one file; `*` stands for one folder name, and
 *   `**` for any number of them
 * @property {readonly string[]} imports the folders or files that it may import, besides its own folder:
 *   `name (types)` allows only `import type`, and `*` repeats the folder name that `files` matched
 * @property {readonly string[]} packages packages it may import, `node:*` for Node's own modules
 * @property {boolean} [alone] true if it may not import the rest of its own folder
 */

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
    packages: ['valibot', 'birpc', 'read-excel-file', '@exodus/bytes', 'jschardet', 'uqr', 'fflate'],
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
  { files: 'main.tsx', imports: ['app', 'engine', 'explore', 'extensions.ts'], alone: true, packages: ['*'] },
  { files: 'extensions.ts', imports: ['app', 'features', 'sandbox-screen.tsx'], alone: true, packages: [] },
  { files: 'sandbox-screen.tsx', imports: ['app', 'features'], alone: true, packages: ['react'] },
];

/** Where a program begins. */
const ENTRIES = [
  'main.tsx',
  'cli/program.ts',
  'cli/simulate.ts',
  'sw/sw.ts',
  'app/shell/preload.ts',
  'features/course/first-screen/ui/main.ts',
  'features/course/first-screen/ui/copy.css',
  'app/shell/embed/element.ts',
  'app/theme/sizes.css',
];

/** What several labs share. It stays when they are deleted. */
const FOR_LABS = [
  'app/lab/choice.tsx',
  'app/lab/lab-page.tsx',
  'app/lab/use-story.ts',
  'app/routes/use-route.ts',
  'core/ledger/rfc6962.ts',
  'core/ledger/withdrawal.ts',
  'core/text/dollars.ts',
];

/** A feature's `build.mjs` is one of the build's scripts. */
const NO_PRODUCT = ['^(?!src/)', '/test/', '/build\\.mjs$'];
const TYPE_IMPORTS = ['type-only', 'type-import'];
/** A path in a glob of Vite, in an `import()` with blanks, or in the address of a worker. */
const COMPUTED_PATH = /(?:import\.meta\.glob[^(]*\(\s*'|import\(\s*`|new URL\(\s*')(\.[^'`]+\.tsx?)['`]/g;

/** dependency-cruiser follows only plain paths, so it must be told that these files are in use. */
function listComputedTargets() {
  const files = globSync('**/*.{ts,tsx}', { cwd: 'src', exclude: ['**/test'] });
  return files.flatMap((file) =>
    [...readFileSync(`src/${file}`, 'utf8').matchAll(COMPUTED_PATH)].map(([, path]) =>
      posix.join(file.replaceAll('\\', '/'), '..', path.replace(/\$\{[^}]*\}/g, '*')),
    ),
  );
}

/**
 * The regular expression for a path of the table.
 * @param {string} entry
 * @param {string} [star] what stands for a `*`
 */
function toPattern(entry, star = '[^/]+') {
  const path = RegExp.escape(`/${entry.replace(' (types)', '')}`)
    .replaceAll('\\*\\*', '.+')
    .replaceAll('\\*', () => star);
  return `^src${path}${/\.(tsx?|css)\b/.test(entry) ? '$' : '/'}`;
}

/** @param {string} name */
function toPackagePattern(name) {
  // dependency-cruiser names one of Node's modules without its prefix, and without any extension.
  if (name === 'node:*') return '^[a-z0-9_/]+$';
  return name === '*' ? 'node_modules/' : `node_modules/${name}/`;
}

/**
 * @param {Row} row
 * @param {number} index
 */
function toRules({ files, imports, packages, alone }, index) {
  const earlier = IMPORT_TABLE.slice(0, index).map((row) => toPattern(row.files));
  const from = { path: toPattern(files, '([^/]+)'), pathNot: [...NO_PRODUCT, ...earlier] };
  const toTarget = (entry) => toPattern(entry, /(?<!\*)\*(?!\*)/.test(files) ? '$1' : undefined);
  const ownFolder = alone ? [] : [files.replace(/\/[^/]+\.tsx?$/, '')];
  const ofValues = [...ownFolder, ...imports.filter((entry) => !entry.endsWith(' (types)'))];
  const others = [...packages.map(toPackagePattern), '\\.(txt|md)$'];
  const allowed = [...ownFolder, ...imports].map(toTarget);
  const comment = `${files} may import ${[...ownFolder, ...imports, ...packages].join(', ') || 'nothing'}.`;
  return [
    { name: `row ${files}`, comment, from, to: { pathNot: [...allowed, ...others], couldNotResolve: false } },
    {
      name: `types only in ${files}`,
      comment: `Write 'import type'. ${comment}`,
      from,
      to: {
        path: allowed,
        pathNot: [...ofValues.map(toTarget), ...others],
        dependencyTypesNot: TYPE_IMPORTS,
      },
    },
  ].filter(({ to }) => to.path?.length !== 0);
}

const used = [...ENTRIES, ...FOR_LABS, ...listComputedTargets()].map((entry) => toPattern(entry));

const RULES = [
  ...IMPORT_TABLE.flatMap(toRules),
  {
    name: 'has-a-row',
    comment: 'No row of the table in .dependency-cruiser.mjs matches this file.',
    from: { pathNot: [...NO_PRODUCT, ...IMPORT_TABLE.map(({ files }) => toPattern(files))] },
    to: {},
  },
  {
    name: 'no-cycle',
    comment: 'These files import each other. Move what they share into a file of its own.',
    from: {},
    to: { circular: true },
  },
  {
    name: 'resolves',
    comment: 'An import leads nowhere: a wrong path, or a package that is not installed.',
    from: {},
    to: { couldNotResolve: true },
  },
  {
    name: 'no-thresholds-by-hand',
    comment: 'Ask the protocol’s cluster (src/core/kernel/cluster.ts) for f or a quorum.',
    from: { pathNot: [...NO_PRODUCT, '^src/(core/kernel|protocols|features/[^/]+/protocols)/'] },
    to: { path: '^src/core/kernel/quorum\\.ts$', dependencyTypesNot: TYPE_IMPORTS },
  },
  {
    name: 'no-unused-file',
    comment: 'Neither the page nor the command line leads to this file.',
    from: { path: used },
    to: { pathNot: [...NO_PRODUCT, ...used, '\\.d\\.ts$'], reachable: false },
  },
];

export default {
  forbidden: RULES.map((rule) => ({ ...rule, severity: 'error' })),
  options: {
    doNotFollow: { path: 'node_modules|/test/' },
    tsPreCompilationDeps: true,
    extraExtensionsToScan: ['.css'],
    skipAnalysisNotInRules: true,
    enhancedResolveOptions: {
      extensions: ['.ts', '.tsx', '.d.ts', '.js', '.mjs', '.json', '.css'],
      exportsFields: ['exports'],
      conditionNames: ['import', 'require', 'node', 'default', 'types'],
    },
  },
};
