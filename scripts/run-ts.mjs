/**
 * Runs a TypeScript program of this project in Node: `node scripts/run-ts.mjs FILE [arguments]`. Node
 * would strip the types of every file at every start, which is slow, and knows no `import.meta.glob`. The
 * program is therefore bundled into node_modules/.cache, and again when one of its files changes.
 */
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { enableCompileCache } from 'node:module';
import { join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ensureDependencies } from './ensure.mjs';
import { fromRoot, ROOT } from './run.mjs';

const CACHE = fromRoot('node_modules/.cache/run-ts');
/** A change in these files outdates every bundle. */
const COMMON_INPUTS = ['package-lock.json', 'scripts/run-ts.mjs'];
const OLD_BUNDLE_MS = 24 * 3600 * 1000;

/**
 * Runs a program in this process. `process.argv[1]` is the bundle, so that the program can start itself as a
 * worker.
 * @param {string} entry path below the project's folder
 * @param {readonly string[]} args
 */
export async function runTypeScript(entry, args) {
  await ensureDependencies();
  const bundle = findCachedBundle(entry) ?? (await buildBundle(entry));
  process.argv = [process.argv[0] ?? 'node', bundle, ...args];
  process.setSourceMapsEnabled(true);
  enableCompileCache(join(CACHE, 'compiled'));
  await import(pathToFileURL(bundle).href);
}

/**
 * The previous bundle, if none of its files has changed since.
 * @param {string} entry
 * @returns {string | null}
 */
function findCachedBundle(entry) {
  try {
    /** @type {{ bundle: string, inputs: [path: string, stamp: string][] }} */
    const record = JSON.parse(readFileSync(recordPath(entry), 'utf8'));
    const isFresh = record.inputs.every(([path, stamp]) => readFileStamp(path) === stamp);
    const bundle = join(CACHE, record.bundle);
    return isFresh && statSync(bundle).isFile() ? bundle : null;
  } catch {
    return null;
  }
}

/**
 * Bundles a program with all its imports except Node's own modules.
 * @param {string} entry
 * @returns {Promise<string>} the bundle's path
 */
async function buildBundle(entry) {
  const input = resolve(ROOT, entry);
  if (!existsSync(input)) {
    process.stderr.write(`run-ts: there is no ${entry}.\n`);
    process.exit(2);
  }
  const started = Date.now();
  const { rolldown } = await import('rolldown');
  const { viteDynamicImportVarsPlugin, viteImportGlobPlugin } = await import('rolldown/experimental');
  const build = await rolldown({
    input,
    cwd: ROOT,
    platform: 'node',
    // As the page's bundler does: the "main" file of jsonc-parser has `require` calls that no bundler
    // follows.
    resolve: { mainFields: ['module', 'main'] },
    // Playwright reads its own files from where it is installed.
    external: ['@playwright/test'],
    logLevel: 'warn',
    // A program in Node has all protocols from its start, although the page loads them on demand.
    checks: { ineffectiveDynamicImport: false },
    // The last two follow an `import()` that has the name of a lab in its path, as the page's bundler does.
    plugins: [
      sourceUrlPlugin(),
      externalCompiler(),
      viteDynamicImportVarsPlugin(),
      viteImportGlobPlugin({ root: ROOT }),
    ],
  });
  // What a program imports later, such as the client of a queue, is a file that most starts never read.
  const { output } = await build.generate({
    dir: CACHE,
    entryFileNames: `${slug(entry)}-[hash].mjs`,
    chunkFileNames: '[name]-[hash].mjs',
    format: 'es',
    comments: false,
    sourcemap: true,
    // Node reads the whole map at every start, and finds the sources on disk.
    sourcemapExcludeSources: true,
  });
  await build.close();
  mkdirSync(CACHE, { recursive: true });
  for (const file of output) writeAtomic(file.fileName, file.type === 'chunk' ? file.code : file.source);
  const name = output[0].fileName;
  const modules = output.flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
  const sources = modules.filter((id) => id.startsWith(ROOT) && !id.includes('node_modules'));
  const inputs = [...COMMON_INPUTS.map(fromRoot), ...sources].map((path) => [path, readFileStamp(path)]);
  // A file saved in the meantime may be in the bundle in its old or its new version: record nothing.
  const isSettled = sources.every((path) => statSync(path).mtimeMs < started);
  if (isSettled) writeAtomic(recordName(entry), JSON.stringify({ bundle: name, inputs }));
  pruneCache();
  return join(CACHE, name);
}

/**
 * Replaces `import.meta.url` by the address of the source file. In a bundle it would be that of the bundle.
 * @returns {import('rolldown').Plugin}
 */
function sourceUrlPlugin() {
  return {
    name: 'own-address',
    transform(code, id) {
      if (id.includes('node_modules') || !code.includes('import.meta.url')) return null;
      // No line moves, so the positions stay good enough without a map.
      return { code: code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id).href)), map: null };
    },
  };
}

/**
 * Leaves TypeScript's compiler out of the bundle, where its 9 MB would slow every start. An external import
 * would move to the top of the bundle, so this one is required when its importer loads.
 * @returns {import('rolldown').Plugin}
 */
function externalCompiler() {
  const id = '\0typescript';
  const code = `import { createRequire } from 'node:module';
    export default createRequire(${JSON.stringify(import.meta.url)})('typescript');`;
  return {
    name: 'compiler-outside',
    resolveId: (name) => (name === 'typescript' ? id : null),
    load: (name) => (name === id ? code : null),
  };
}

/**
 * Writes a file atomically, so that other processes never see a part of it.
 * @param {string} name
 * @param {string | Uint8Array} text
 */
function writeAtomic(name, text) {
  const temporary = join(CACHE, `${name}.${process.pid}`);
  writeFileSync(temporary, text);
  renameSync(temporary, join(CACHE, name));
}

/** Deletes bundles that are older than a day. Newer ones may still be in use. */
function pruneCache() {
  for (const name of readdirSync(CACHE)) {
    const path = join(CACHE, name);
    if (Date.now() - statSync(path).mtimeMs > OLD_BUNDLE_MS) rmSync(path, { force: true, recursive: true });
  }
}

/** @param {string} path */
function readFileStamp(path) {
  const { mtimeMs, size } = statSync(path);
  return `${mtimeMs}:${size}`;
}

/**
 * The record belongs to this folder only, because a second copy of the project may share `node_modules` but
 * have other sources.
 * @param {string} entry
 */
function recordPath(entry) {
  return join(CACHE, recordName(entry));
}

/** @param {string} entry */
function recordName(entry) {
  return `${slug(entry)}.${createHash('sha256').update(ROOT).digest('hex').slice(0, 8)}.json`;
}

/** @param {string} entry */
function slug(entry) {
  return relative(ROOT, resolve(ROOT, entry)).replace(/[^\w]+/g, '-');
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
  const [entry, ...args] = process.argv.slice(2);
  if (!entry) {
    process.stderr.write('run-ts: expected the path of a TypeScript program.\n');
    process.exit(2);
  }
  await runTypeScript(entry, args);
}
