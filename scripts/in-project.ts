/** The command line of the project: `npm run --silent sim -- …`. */
import { readFileSync, realpathSync } from 'node:fs';
import { inProject } from '../src/cli/cli.ts';
import { runProgram } from '../src/cli/program.ts';
import { builtPage } from './built-page.mjs';
import { fromRoot } from './run.mjs';
import { servePage } from './show.mjs';
import { readVersion } from './version.mjs';

/** It holds this program's bundle and the compiler, and may be a link. */
const modules = fromRoot('node_modules');

await runProgram({
  ...inProject,
  root: fromRoot('.'),
  ownFiles: [...new Set([modules, realpathSync(modules)])],
  version: readVersion,
  builtPage,
  about: () => ({
    release: JSON.parse(readFileSync(fromRoot('package.json'), 'utf8')).version,
    licences: [`${fromRoot('dist/licenses.md')} (after npm run build)`],
  }),
  page: { isDefault: false, serve: async (site) => servePage({ root: await builtPage(), ...site }) },
  custom: {
    template: fromRoot('scripts/template/protocol.ts'),
    protocols: fromRoot('src/protocols'),
    show: async (site) => servePage({ root: await builtPage(), ...site }),
  },
});
