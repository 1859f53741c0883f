/**
 * Cuts the page into files. The page and its workers are one build, so no code is fetched under two names.
 * What is needed together is gathered in a few files; the bundler cuts the rest at each `import()`.
 */
import { readFileSync } from 'node:fs';
import { basename, dirname, parse, resolve } from 'node:path';
import { normalizePath } from 'vite';
import { fromRoot } from '../run.mjs';
import { featureBuilds } from './features.mjs';
import { CHECKS, EMBED, HOME_PROTOCOL, LABS, REPLICA, RUN, SANDBOX, SANDBOX_LATER } from './first-visits.mjs';

const JOINED_SCREENS = featureBuilds.flatMap(({ joinedScreen }) => joinedScreen ?? []);
const HOME_SCREEN = featureBuilds.flatMap(({ home = [] }) => home);
const OTHER_STARTS = [EMBED, HOME_SCREEN, ...featureBuilds.flatMap(({ otherStarts = [] }) => otherStarts)];

/** How the source starts a worker. The development server understands it by itself. */
const WORKER = /new URL\('([^']+\.worker\.ts)', import\.meta\.url\)/g;

/** The workers that the build has met. @type {Set<string>} */
const workers = new Set();

/**
 * Makes each worker an entry of the page's build. Vite would give it a build of its own.
 * @returns {import('vite').Plugin}
 */
export function workersInOneBuild() {
  return {
    name: 'workers-in-one-build',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: { code: '.worker.ts' },
      handler(code, importer) {
        const withFiles = code.replace(WORKER, (_all, path) => {
          const id = normalizePath(resolve(dirname(importer), path));
          workers.add(id);
          const file = this.emitFile({ type: 'chunk', id, name: basename(id, '.ts') });
          return `import.meta.ROLLUP_FILE_URL_${file}`;
        });
        return { code: withFiles, map: null };
      },
    },
    // Vite tells the window of a file that did not load. In a worker, that would hide the real error.
    renderChunk(code) {
      if (!code.includes('vite:preloadError')) return null;
      return { code: code.replace('window.dispatchEvent', 'self.dispatchEvent'), map: null };
    },
  };
}

/**
 * Gives Ed25519 its own copy of the hash library. SHA-512 shares its modules with SHA-256, so every visit
 * would load it, although only real signatures use it.
 * @returns {import('vite').Plugin}
 */
export function separateSha512() {
  return {
    name: 'separate-sha512',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^(@noble\/hashes|\.)\/\w+\.js$/ },
      async handler(source, importer = '') {
        if (!importer.includes('/@noble/curves/') && !importer.endsWith('?ed25519')) return null;
        const found = await this.resolve(source, importer);
        return found?.id.includes('/@noble/hashes/') ? { ...found, id: `${found.id}?ed25519` } : found;
      },
    },
  };
}

/**
 * Leaves the numbers of the shared files out of their names, which a first visit repeats hundreds of times.
 * @returns {import('vite').Plugin}
 */
export function unnumberedSharedFiles() {
  return {
    name: 'unnumbered-shared-files',
    outputOptions: (options) => ({
      ...options,
      chunkFileNames: ({ name }) =>
        String(options.chunkFileNames).replace('[name]', /^shared\d+$/.test(name) ? 'shared' : '$&'),
    }),
  };
}

/** A first visit would carry the list of each part's imports. These parts find theirs when they load. */
const RARE_PARTS = [
  /^(custom|embed|manual|protocol|terms|unknown)-screen-/,
  /^(branches|loop|mailbox|members|metrics|search|simplified|teach-with)-panel-/,
  /^(change-story|lie-editor|network-tab|note-strip|stage-table)-/,
  /^(custom-protocol|footer|open-files|results|sandbox|site-notice|table)-/,
];

/** So does all that a feature's `ui/index.ts` or an extension loads, unless it is one of these screens. */
const COMMON_SCREENS = featureBuilds.flatMap(({ commonScreens = [] }) => commonScreens);

/** The names of these rare parts, once the build has met them. @type {string[]} */
let rareFeatureParts = [];

/**
 * Vite fetches the imports of a late part beside the part itself, from a list in the file that asks for it.
 * The list leaves out what that file has loaded already. Vite needs a document for this, so it is left to
 * parts with React, which no worker loads.
 * @returns {import('vite').Plugin}
 */
export function shortPreloadLists() {
  /** @type {import('rolldown').OutputBundle} */
  let built = {};
  /** @type {import('vite').ResolveModulePreloadDependenciesFn} */
  const resolveDependencies = (file, imports, { hostId, hostType }) => {
    const name = basename(file);
    if (RARE_PARTS.some((part) => part.test(name))) return [];
    if (rareFeatureParts.includes(name.replace(/-\w+\.js$/, ''))) return [];
    if (!imports.some((path) => basename(path).startsWith('react-'))) return [];
    if (hostType === 'html') return imports;
    const loaded = listImportedFiles(built, hostId);
    return imports.filter((path) => !loaded.has(path));
  };
  return {
    name: 'short-preload-lists',
    config: () => ({ build: { modulePreload: { resolveDependencies } } }),
    generateBundle: {
      order: 'pre',
      handler(_options, bundle) {
        built = bundle;
      },
    },
  };
}

/**
 * A built file and all that it imports at once.
 * @param {import('rolldown').OutputBundle} bundle
 * @param {string} start
 */
function listImportedFiles(bundle, start) {
  const found = new Set([start]);
  for (const name of found) {
    const file = bundle[name];
    if (file?.type === 'chunk') for (const next of file.imports) found.add(next);
  }
  return found;
}

/** @typedef {import('rolldown').ChunkingContext} Graph */

/** @returns {import('rolldown').CodeSplittingOptions} */
export function codeSplitting() {
  /** @type {((id: string) => string | null) | undefined} */
  let fileOf;
  /** @type {(id: string, graph: Graph) => string | null} */
  const name = (id, graph) => {
    if (fileOf === undefined) {
      fileOf = createChunkGroups(graph);
      const names = listFeatureParts(graph).map((part) => parse(part).name);
      rareFeatureParts = names.filter((part) => !COMMON_SCREENS.includes(part));
    }
    return fileOf(id);
  };
  return { includeDependenciesRecursively: false, groups: [{ name, debugName: 'files' }] };
}

/**
 * The folders of the page whose small modules most screens share. Texts such as the glossary are not small.
 */
const PARTS = /\/src\/app\/(format|parts|routes|store\/hooks|widgets|widgets\/fields)\/[^/?]+$/;

/** The addresses of a feature, and the calls of its services, are as small and as widely used. */
const FEATURE_PARTS = /\/(ui\/(calls|routes)|engine\/feature-calls)\.ts$/;

/** Each of these is smaller than the lines that would import it from a file of its own. */
const TINY = /\/(protocols\/(pack|served)|sandbox-queue)\.ts$/;

/** The cards of labs and tools. Each is tiny, and Learn would otherwise need a request for each. */
const CARDS =
  /\/(ui\/entry|(figures|proofs|situations|workshop)\/ui\/entries|(proofs|situations)\/ui\/protocols|(lab|protocol)-entries)\.tsx?$/;

/** Files that only pass on the exports of others. */
const BARRELS = /\/(src\/protocols\/kit\/index\.ts|lucide-react\/dist\/esm\/lucide-react\.mjs)$/;

/**
 * The first rule that fits a module decides. No worker may load code of the page, and a replica's worker
 * should load no simulator. The session's code that only workers need goes into `run`.
 * @param {Graph} graph
 * @returns {(id: string) => string | null} the name of a module's file; null leaves it to the bundler
 */
function createChunkGroups(graph) {
  const atOnce = (/** @type {string[]} */ ...starts) => importedBy(graph, starts, () => false);
  const inWorkers = importedBy(graph, [...workers], () => true);
  // A `serve.ts` is a worker's program. The page loads it only where there are no workers.
  const onPage = importedBy(graph, ['src/main.tsx'], (id) => !id.endsWith('/serve.ts'));
  const home = atOnce('src/main.tsx', 'src/app/picture/ring-picture.tsx');
  const replica = atOnce(REPLICA);
  const homeProtocol = atOnce(`src/protocols/${HOME_PROTOCOL}/index.ts`);
  const kit = atOnce('src/protocols/kit/index.ts');
  const engine = atOnce('src/engine/engine.worker.ts');
  const protocols = atOnce(...[...inWorkers].filter((id) => /\/src\/protocols\/[^/]+\/index\.ts$/.test(id)));
  const ledgerModules = atOnce(LABS);
  const run = atOnce(...RUN);
  const joined = atOnce(...JOINED_SCREENS.flatMap(({ page, early }) => [...page, ...early]));
  const homeScreen = atOnce(...HOME_SCREEN);
  const sandbox = atOnce(...SANDBOX.page, ...SANDBOX_LATER.page);
  const partsFile = (/** @type {string} */ id) => {
    if (joined.has(id) || id.endsWith('.css')) return 'parts';
    if (homeScreen.has(id)) return 'home-parts';
    return sandbox.has(id) ? 'sandbox-parts' : 'more-parts';
  };
  const isSmall = (/** @type {string} */ id) => PARTS.test(id) || (FEATURE_PARTS.test(id) && joined.has(id));
  const isPart = (/** @type {string} */ id) =>
    [...atOnce(id)].every((used) => home.has(used) || (isSmall(used) && !inWorkers.has(used)));
  const isLight = (/** @type {string} */ id) => {
    const brought = [...atOnce(id)].filter((used) => !home.has(used) && !isSmall(used));
    if (brought.some((used) => [replica, run, kit, ledgerModules].some((large) => large.has(used))))
      return false;
    const lengths = brought.map((used) => graph.getModuleInfo(used)?.code?.length ?? 0);
    return lengths.reduce((sum, length) => sum + length, 0) <= LIGHT_CHARACTERS;
  };
  const sharedFile = createSharedFiles(graph, [onPage, inWorkers], isLight);
  return (id) => {
    if (workers.has(id)) return null;
    if (id.startsWith('\0') || TINY.test(id) || (home.has(id) && inWorkers.has(id))) return 'common';
    // Every address is checked against these limits, and a list must not load the engine for them.
    if (id.endsWith('/src/core/scenario/limits.ts')) return 'common';
    if (replica.has(id) || (kit.has(id) && (homeProtocol.has(id) || engine.has(id)))) return 'replica';
    if (kit.has(id)) return 'kit';
    if (run.has(id) && onPage.has(id)) return 'engine';
    if (engine.has(id)) return /\/src\/(engine|session)\//.test(id) ? 'run' : 'engine';
    if (/\/node_modules\/(react|react-dom|scheduler)\//.test(id)) return 'react';
    if (/\/node_modules\/(jschardet|@exodus\/bytes)\//.test(id)) return 'decoders';
    if (home.has(id)) return 'page';
    if (id.includes('/node_modules/lucide-react/') || (isSmall(id) && isPart(id))) return partsFile(id);
    if (homeProtocol.has(id)) return HOME_PROTOCOL;
    // Whoever builds a scenario needs these.
    if (/\/core\/scenario\/(builders|expectations|one-payment)\.ts$/.test(id)) return 'builders';
    if (protocols.has(id) || id.includes('/node_modules/')) return null;
    if (run.has(id)) return 'run';
    if (ledgerModules.has(id)) return onPage.has(id) ? null : 'ledger-modules';
    return sharedFile(id) ?? (CARDS.test(id) ? 'entries' : null);
  };
}

/**
 * A module is light if it has at most this much code, with all that it imports. Dozens of files with one such
 * module each would compress badly, so they are joined even if different screens use them.
 */
const LIGHT_CHARACTERS = 12_000;

/**
 * Joins the modules of the sandbox and of the joined screens that the same screens and threads need. So no
 * screen loads a module for the sake of another screen, unless the module is light.
 * @param {Graph} graph
 * @param {readonly Set<string>[]} threads the modules of the page, and those of its workers
 * @param {(id: string) => boolean} isLight
 * @returns {(id: string) => string | null}
 */
function createSharedFiles(graph, threads, isLight) {
  const atOnce = (/** @type {readonly string[]} */ starts) => importedBy(graph, starts, () => false);
  const joined = [{ ...SANDBOX, name: 'sandbox' }, { ...SANDBOX_LATER, name: 'scrubber' }, ...JOINED_SCREENS];
  const ofJoined = joined.map(({ page, workers }) => atOnce([...page, ...workers]));
  const screens = [
    ...(graph.getModuleInfo(moduleId('src/app/shell/app.tsx'))?.dynamicallyImportedIds ?? []),
    ...listFeatureParts(graph).filter((id) => id.endsWith('-screen.tsx')),
  ];
  const isOther = (/** @type {string} */ id) => !ofJoined.some((modules) => modules.has(id));
  const otherScreens = screens.filter(isOther).map((id) => atOnce([id]));
  const otherStarts = OTHER_STARTS.map(atOnce);
  const usersOf = (/** @type {string} */ id) => {
    const toldApart = [...ofJoined, ...threads, ...otherStarts];
    const users = toldApart.map((modules) => Number(modules.has(id))).join('');
    const screenUsers = otherScreens.map((modules) => Number(modules.has(id))).join('');
    return `${users} ${screenUsers.includes('1') && isLight(id) ? 'light' : screenUsers}`;
  };
  const named = [['checks', CHECKS], ...joined.map(({ name, page }) => [name, page[0]])];
  const names = new Map(named.map(([name = '', path = '']) => [usersOf(moduleId(path)), name]));
  return (id) => {
    if (isOther(id)) return null;
    const users = usersOf(id);
    if (!names.has(users)) names.set(users, `shared${names.size}`);
    return names.get(users) ?? null;
  };
}

/**
 * The modules that the features' `ui/index.ts` and the extensions load with `import()`.
 * @param {Graph} graph
 */
function listFeatureParts(graph) {
  const listImports = (/** @type {string} */ path) => graph.getModuleInfo(moduleId(path))?.importedIds ?? [];
  const loaders = [
    ...listImports('src/app/routes/features.ts'),
    moduleId('src/extensions.ts'),
    ...listImports('src/extensions.ts'),
  ];
  return loaders.flatMap((id) => graph.getModuleInfo(id)?.dynamicallyImportedIds ?? []);
}

/**
 * These modules and all that they import.
 * @param {Graph} graph
 * @param {readonly string[]} starts
 * @param {(id: string) => boolean} follows which `import()` counts too
 */
function importedBy(graph, starts, follows) {
  const found = new Set(starts.map(moduleId));
  for (const id of found) {
    const { importedIds = [], dynamicallyImportedIds = [] } = graph.getModuleInfo(id) ?? {};
    const used = importedIds.flatMap((next) => (BARRELS.test(next) ? barrelImports(next, id) : next));
    for (const next of [...used, ...dynamicallyImportedIds.filter(follows)]) found.add(next);
  }
  return found;
}

/** @param {string} path from the root of the project */
export function moduleId(path) {
  return normalizePath(resolve(fromRoot('.'), path));
}

/** By barrel: the module behind each of its names. @type {Map<string, Map<string, string>>} */
const origins = new Map();

/**
 * The modules behind a barrel that a module names in its imports.
 * @param {string} barrel
 * @param {string} importer
 */
function barrelImports(barrel, importer) {
  const known = origins.get(barrel) ?? new Map(parseImports(barrel, 'export'));
  origins.set(barrel, known);
  const isBarrel = (/** @type {string} */ from) =>
    from === barrel || barrel.includes(`/node_modules/${from}/`);
  const names = parseImports(importer, 'import').filter(([, from]) => isBarrel(from));
  // `import * as` takes everything.
  return names.length === 0 ? barrel : names.flatMap(([name]) => known.get(name) ?? []);
}

/**
 * The values that a file imports from others or passes on, each under its exported name and with its source.
 * @param {string} file
 * @param {'import' | 'export'} keyword
 * @returns {[string, string][]}
 */
function parseImports(file, keyword) {
  const clauses = readFileSync(file, 'utf8').matchAll(new RegExp(`^${keyword} {([^}]*)} from '(.+)'`, 'gm'));
  return [...clauses].flatMap(([, list = '', path = '']) => {
    const from = path.startsWith('.') ? normalizePath(resolve(dirname(file), path)) : path;
    const names = list.split(',').map(
      (specifier) =>
        specifier
          .trim()
          .split(' as ')
          .at(keyword === 'import' ? 0 : -1) ?? '',
    );
    return names
      .filter((name) => /^\w+$/.test(name))
      .map((name) => /** @type {[string, string]} */ ([name, from]));
  });
}
