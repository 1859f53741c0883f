/**
 * Writes the service worker for the built page: the code of src/sw with a list of all files of this build and
 * their digests. It is a plugin, so every build of the page works offline. Workbox would replace little of
 * it, because its precache fetches each file alone and deletes the files that an open page still needs.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { rolldown } from 'rolldown';
import { writeArchives } from './page/archives.mjs';
import { featureBuilds } from './page/features.mjs';
import { fromRoot } from './run.mjs';

/** Files that are not needed to open the page. */
const EXCLUDED = /(\.map|^sw\.js|^(schema|offline)\/.*|^licenses\.md|^files\.json|\/classic-\w{8}\.js)$/;
const [EXTRA = ''] = featureBuilds.flatMap(({ extraFiles }) => extraFiles ?? []);

/**
 * Extra files are kept only once their feature asks for them.
 * @param {string} path
 */
function isExtra(path) {
  return path.includes(`assets/${EXTRA}.`);
}

/** @param {string} path below the folder of the built page */
export function isKept(path) {
  return !EXCLUDED.test(path) && !isExtra(path);
}

/** @returns {import('vite').Plugin} */
export function offlinePlugin() {
  let folder = '';
  return {
    name: 'offline',
    apply: 'build',
    configResolved(config) {
      folder = join(config.root, config.build.outDir);
      if (/^(\/|[A-Za-z]:)/.test(config.build.outDir)) folder = config.build.outDir;
    },
    async closeBundle() {
      await writeServiceWorker(folder);
      // The page reads this list when it makes a zip of itself.
      const all = hashFiles(folder).filter(([path]) => !/\.map$|^files\.json$/.test(path));
      writeFileSync(join(folder, 'files.json'), JSON.stringify(Object.fromEntries(all)));
    },
  };
}

/** @param {string} folder of the built page */
export async function writeServiceWorker(folder) {
  writeFileSync(join(folder, 'sw.js'), await serviceWorker(buildManifest(folder)));
}

/**
 * @param {string} folder of the built page
 * @returns {import('../src/sw/versions.ts').CacheManifest}
 */
function buildManifest(folder) {
  const all = hashFiles(folder)
    .filter(([path]) => !EXCLUDED.test(path))
    .map(([path, digest]) => /** @type {const} */ ([`./${path}`, digest]));
  /** @type {Map<string, string>} */
  const files = new Map(all.filter(([path]) => !isExtra(path)));
  const pageDigest = files.get('./index.html') ?? '';
  files.delete('./index.html');
  const archives = writeArchives(folder, [...files.keys()]);
  for (const [path] of archives.flatMap(({ parts }) => parts)) files.delete(path);
  const version = createHash('sha256').update(JSON.stringify(all)).digest('hex').slice(0, 16);
  return {
    version,
    page: ['./', pageDigest],
    archives,
    files: [...files],
    extra: { name: EXTRA, files: all.filter(([path]) => isExtra(path)) },
  };
}

/**
 * @param {string} folder of the built page
 * @returns {[string, string][]} the path and the digest of each file
 */
function hashFiles(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(folder.length + 1)
        .replaceAll('\\', '/'),
    )
    .sort()
    .map((path) => [
      path,
      `sha256-${createHash('sha256')
        .update(readFileSync(join(folder, path)))
        .digest('base64')}`,
    ]);
}

/**
 * @param {import('../src/sw/versions.ts').CacheManifest} manifest
 * @returns {Promise<string>} a classic script
 */
async function serviceWorker(manifest) {
  const build = await rolldown({
    input: fromRoot('src/sw/sw.ts'),
    platform: 'browser',
    logLevel: 'warn',
    transform: { define: { OFFLINE_MANIFEST: JSON.stringify(manifest) } },
  });
  const { output } = await build.generate({ format: 'iife', minify: true });
  await build.close();
  return output[0].code;
}
