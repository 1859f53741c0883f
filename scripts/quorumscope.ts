/** The command of the installed package: serves the page, or runs the command line. */
import './node-version.mjs';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ServeOptions } from '../src/cli/cli.ts';
import { runProgram } from '../src/cli/program.ts';

// The package has dist beside the folder of this program.
const inPackage = (path: string): string => join(fileURLToPath(import.meta.url), '../..', path);
const root = inPackage('dist');
const template = inPackage('lib/template.ts');

/** Most commands need no server, and `node:http` is slow to load. */
async function serve(site: Pick<ServeOptions, 'port' | 'isOpened'>): Promise<string> {
  return (await import('./show.mjs')).servePage({ root, ...site });
}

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
  page: { isDefault: true, serve },
  custom: { template, protocols: inPackage('lib/protocols'), show: serve },
});
