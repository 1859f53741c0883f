/**
 * Cuts the page into files. The page and its workers are one build, so no code is fetched under two names.
 * What Home's first picture needs is gathered in a few files; the bundler cuts the rest at each `import()`.
 */
import { basename, dirname, resolve } from 'node:path';
import { normalizePath } from 'vite';
import { fromRoot } from './run.mjs';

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
  };
}

/**
 * Vite fetches the imports of a late part beside the part itself. It needs a document for that, so this is
 * left to parts with React, which no worker loads.
 * @param {string} _file
 * @param {string[]} imports
 */
export function preloaded(_file, imports) {
  return imports.some((path) => basename(path).startsWith('react-')) ? imports : [];
}

/** @typedef {import('rolldown').ChunkingContext} Graph */

/** @returns {import('rolldown').CodeSplittingOptions} */
export function fewFiles() {
  /** @type {((id: string) => string | null) | undefined} */
  let fileOf;
  /** @type {(id: string, graph: Graph) => string | null} */
  const name = (id, graph) => {
    fileOf ??= filesOf(graph);
    return fileOf(id);
  };
  return { includeDependenciesRecursively: false, groups: [{ name, debugName: 'first picture' }] };
}

/**
 * A file imports only those above it here. So no worker loads code of the page, and no replica the simulator.
 * @param {Graph} graph
 * @returns {(id: string) => string | null} the name of a module's file; null leaves it to the bundler
 */
function filesOf(graph) {
  const page = importedBy(graph, ['src/main.tsx', 'src/app/screens/home/home.tsx']);
  const engine = importedBy(graph, ['src/engine/engine.worker.ts']);
  const replica = importedBy(graph, ['src/assembly/replica.worker.ts', 'src/protocols/kit/index.ts']);
  const inWorkers = importedBy(graph, [...workers], true);
  return (id) => {
    if (workers.has(id)) return null;
    if (id.startsWith('\0') || (page.has(id) && inWorkers.has(id))) return 'common';
    if (replica.has(id)) return 'replica';
    if (engine.has(id)) return 'engine';
    if (/node_modules\/(react|react-dom|scheduler)\//.test(id)) return 'react';
    return page.has(id) ? 'page' : null;
  };
}

/**
 * These modules and all that they import.
 * @param {Graph} graph
 * @param {readonly string[]} starts
 * @param {boolean} later also with `import()`
 */
function importedBy(graph, starts, later = false) {
  const found = new Set(starts.map((path) => normalizePath(resolve(fromRoot('.'), path))));
  for (const id of found) {
    const { importedIds = [], dynamicallyImportedIds = [] } = graph.getModuleInfo(id) ?? {};
    for (const next of [...importedIds, ...(later ? dynamicallyImportedIds : [])]) found.add(next);
  }
  return found;
}
