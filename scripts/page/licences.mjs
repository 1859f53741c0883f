/** Writes licenses.md into a build: the licence and the notices of each package that it bundles. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fromRoot } from '../run.mjs';

const PACKAGE = /^[^\0]*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/;

/** The page's typeface is made from a file of this package, so no import names it. */
export const TYPEFACE = fromRoot('node_modules/@fontsource-variable/inter');

/**
 * @param {readonly Iterable<string>[]} others the modules that other plugins have bundled by the end of the
 * build
 * @returns {import('vite').Plugin}
 */
export function licencesPlugin(...others) {
  return {
    name: 'licences',
    generateBundle(_options, bundle) {
      const ids = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
      const all = [ids, ...others].flatMap((some) => [...some]);
      const folders = new Set(all.flatMap((id) => PACKAGE.exec(id)?.[0] ?? []));
      const parts = new Set([...folders].map(readLicence).sort());
      const source = ['# Licences of the bundled packages\n', ...parts].join('\n');
      this.emitFile({ type: 'asset', fileName: 'licenses.md', source });
    },
  };
}

/** @param {string} folder of a package */
function readLicence(folder) {
  const read = (/** @type {string} */ file) => readFileSync(join(folder, file), 'utf8').trim();
  const { name, version, license } = JSON.parse(read('package.json'));
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|copying|(thirdparty)?notice)/i.test(file))
    .map(read);
  const text = texts.join('\n\n') || 'The package names its licence, and holds no text of it.';
  return `## ${name} - ${version}${license ? ` (${license})` : ''}\n\n${text}\n`;
}
