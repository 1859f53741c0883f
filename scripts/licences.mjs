/**
 * Writes licenses.md into a build: the licence of each package that it bundles. Vite's own option leaves out
 * what only workers import, because each worker is a build of its own.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns a plugin for the build, and a function that returns the plugins for the build of a worker.
 * @returns {{ inBuild: import('vite').Plugin, inWorker: () => import('vite').Plugin[] }}
 */
export function licences() {
  /** @type {Set<string>} */
  const folders = new Set();
  /** @param {import('rolldown').OutputBundle} bundle */
  function collect(bundle) {
    for (const file of Object.values(bundle))
      for (const id of file.type === 'chunk' ? file.moduleIds : []) {
        const [folder] = /^[^\0]*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(id) ?? [];
        if (folder !== undefined) folders.add(folder);
      }
  }
  return {
    inWorker: () => [{ name: 'licences-of-worker', generateBundle: (_options, bundle) => collect(bundle) }],
    inBuild: {
      name: 'licences',
      generateBundle(_options, bundle) {
        collect(bundle);
        const parts = new Set([...folders].map(licenceOf).sort());
        const source = ['# Licences of the bundled packages\n', ...parts].join('\n');
        this.emitFile({ type: 'asset', fileName: 'licenses.md', source });
      },
    },
  };
}

/** @param {string} folder of a package */
function licenceOf(folder) {
  const read = (/** @type {string} */ file) => readFileSync(join(folder, file), 'utf8').trim();
  const { name, version, license } = JSON.parse(read('package.json'));
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|copying|(thirdparty)?notice)/i.test(file))
    .map(read);
  const text = texts.join('\n\n') || 'The package names its licence, and holds no text of it.';
  return `## ${name} - ${version}${license ? ` (${license})` : ''}\n\n${text}\n`;
}
