/**
 * Runs some modules at build time, and puts the data that they export in their place. The page then loads
 * nothing that they import. Tests and the development server run the modules themselves.
 */
import { runnerImport } from 'vite';
import { ROOT } from '../run.mjs';

const MODULES = /\/src\/course\/\w+\/ui\/(contents|headings)\.ts$/;

/** @returns {import('vite').Plugin} */
export function precomputedModules() {
  return {
    name: 'precomputed-modules',
    apply: 'build',
    enforce: 'pre',
    load: {
      filter: { id: MODULES },
      async handler(id) {
        /** @type {{ module: Record<string, unknown> }} */
        const { module } = await runnerImport(id, { root: ROOT, logLevel: 'error' });
        const lines = Object.entries(module).map(([name, value]) => {
          if (typeof value === 'function') throw new Error(`${id}: expected only data, found ${name}()`);
          return `export const ${name} = ${JSON.stringify(value)};`;
        });
        return lines.join('\n');
      },
    },
  };
}
