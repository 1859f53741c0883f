/**
 * Runs some modules at build time, and puts the data that they export in their place. The page then loads
 * nothing that they import. Tests and the development server run the modules themselves.
 */
import { runnerImport } from 'vite';
import { ROOT } from '../run.mjs';
import { moduleId } from './chunks.mjs';
import { featureBuilds } from './features.mjs';

const MODULES = [
  'src/app/format/term-forms.ts',
  ...featureBuilds.flatMap(({ precomputed = [] }) => precomputed),
].map(moduleId);

/** @returns {import('vite').Plugin} */
export function precomputedModules() {
  return {
    name: 'precomputed-modules',
    apply: 'build',
    enforce: 'pre',
    load: {
      async handler(id) {
        if (!MODULES.includes(id)) return null;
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
