/** The command of the installed package: serves the page, or runs the command line. */
import './node-version.mjs';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runProgram } from '../src/cli/program.ts';
import { servePage } from './show.mjs';

// The package has dist beside the folder of this program.
const inPackage = (path: string): string => join(fileURLToPath(import.meta.url), '../..', path);
const root = inPackage('dist');
const template = inPackage('lib/template.ts');

await runProgram({
  program: 'quorumscope',
  root: inPackage('.'),
  ownFiles: ['lib', 'dist', 'package.json'].map(inPackage),
  version: () => readFileSync(inPackage('lib/version.txt'), 'utf8'),
  about: () => ({
    release: JSON.parse(readFileSync(inPackage('package.json'), 'utf8')).version,
    licences: ['lib/licenses.md', 'dist/licenses.md'].map(inPackage),
  }),
  builtPage: async () => root,
  page: { isDefault: true, serve: (site) => servePage({ root, ...site }) },
  custom: { template, protocols: inPackage('lib/protocols'), show: (site) => servePage({ root, ...site }) },
});
