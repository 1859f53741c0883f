/**
 * npm runs this before it packs the project, for `npm pack` and for an installation from git. It builds the
 * page into dist, and the command and `simulate()` with all their imports into lib. npm also runs it after
 * installing the project's own dependencies; it then does nothing.
 */
import { copyFileSync, cpSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, sep } from 'node:path';
import { ensureDependencies } from './ensure.mjs';
import { readFlags } from './flags.mjs';
import { licencesPlugin } from './page/licences.mjs';
import { fromRoot, ROOT, run } from './run.mjs';
import { readVersion } from './version.mjs';

const LARGE_DEPENDENCY = /node_modules[\\/]((acorn|bullmq)[\\/]|@exodus.bytes.fallback.multi-byte)/;
/** These would share a chunk with our own code, which is not minified. So each gets its own. */
const SEPARATE_DEPENDENCIES = [
  'hashes',
  'curves',
  'fflate',
  'jsonc-parser',
  'read-excel-file',
  'ses',
  'valibot',
  'xstate',
].map((name) => ({ name, test: new RegExp(`node_modules.(@noble.)?${name}[\\\\/]`) }));

readFlags(`node scripts/prepare.mjs
    Builds what the package holds.`);

const { INIT_CWD: caller = '', npm_command: command = '' } = process.env;
const isOwnInstallation = (caller + sep).startsWith(ROOT) && ['install', 'ci'].includes(command);
if (!isOwnInstallation) {
  await ensureDependencies();
  // The caller's own setting would put the development builds of libraries into the package.
  process.env['NODE_ENV'] = 'production';
  const pageFailed = await run(process.execPath, ['scripts/build.mjs', '--logLevel', 'warn']);
  if (pageFailed !== 0) process.exit(pageFailed);
  await buildLibrary(fromRoot('lib'));
  const failed = await run(process.execPath, ['scripts/run-ts.mjs', 'scripts/write-types.ts']);
  if (failed !== 0) process.exit(failed);
  copyFileSync(fromRoot('scripts/template/protocol.ts'), fromRoot('lib/template.ts'));
  copyProtocols(fromRoot('src/protocols'), fromRoot('lib/protocols'));
  writeFileSync(fromRoot('lib/version.txt'), readVersion());
  process.exit(0);
}

/**
 * The code that `new --from` copies.
 * @param {string} from
 * @param {string} to
 */
function copyProtocols(from, to) {
  const others = /^(kit|test|scenarios|.*\.(md|txt)|(pack|about|conditions)\.ts|registry\.ts)$/;
  cpSync(from, to, { recursive: true, filter: (path) => !others.test(basename(path)) });
}

/**
 * Minifies the chunks with a large or separate dependency. The other chunks only lose their comments, so
 * that a stack trace stays readable. lib/licenses.md has the notices of them all.
 * @returns {Promise<import('vite').Plugin>}
 */
async function minifier() {
  const { minifySync } = await import('vite');
  // An error of the queue takes its name from its class, and the command line reads that name.
  const keepNames = { class: true, function: false };
  const minified = { compress: { target: 'node26', keepNames }, mangle: { keepNames } };
  const readable = { compress: false, mangle: false, codegen: { removeWhitespace: false } };
  return {
    name: 'minifier',
    generateBundle(_options, bundle) {
      for (const chunk of Object.values(bundle).filter((file) => file.type === 'chunk')) {
        const isLarge = chunk.moduleIds.some((id) => LARGE_DEPENDENCY.test(id));
        const isSeparate = SEPARATE_DEPENDENCIES.some(({ name }) => name === chunk.name);
        const options = { module: true, ...(isLarge || isSeparate ? minified : readable) };
        const { code, errors } = minifySync(chunk.fileName, chunk.code, options);
        if (errors[0] !== undefined) this.error(`${chunk.fileName}: ${errors[0].message}`);
        chunk.code = code;
      }
    },
  };
}

/**
 * Makes the bundle import the built page's copy of jschardet, which takes over a megabyte. The exports of
 * that file have minified names.
 * @param {string} folder of the page's assets, as seen from the bundle
 * @returns {import('vite').Plugin}
 */
function sharedDetector(folder) {
  const name = readdirSync(fromRoot('dist/assets')).find((file) => /^decoders-.*\.js$/.test(file));
  const code = `import * as decoders from 'page-decoders';
    export const chardet = Object.values(decoders).find((exported) => 'detect' in exported);`;
  return {
    name: 'shared-detector',
    resolveId: {
      order: 'pre',
      filter: { id: /^(jschardet|page-decoders)$/ },
      handler: (id) => (id === 'jschardet' ? '\0detector' : { id: `${folder}/${name}`, external: true }),
    },
    load: (id) => (id === '\0detector' ? code : null),
  };
}

/** @param {string} folder */
async function buildLibrary(folder) {
  const { build } = await import('vite');
  const { sharedTypeScript } = await import('./page/typescript.mjs');
  await build({
    configFile: false,
    root: ROOT,
    publicDir: false,
    logLevel: 'warn',
    plugins: [
      sharedTypeScript('../dist/assets'),
      sharedDetector('../dist/assets'),
      licencesPlugin(),
      await minifier(),
    ],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: folder,
      target: 'node26',
      rolldownOptions: {
        // Minifying may take seconds, which is no reason for a warning.
        checks: { bundlerTimings: false },
        // The queue's client also has a part for PostgreSQL, which nothing here calls.
        treeshake: {
          moduleSideEffects: [{ test: /bullmq[\\/]dist[\\/]esm[\\/]postgres/, sideEffects: false }],
        },
        input: {
          protocol: fromRoot('src/protocols/kit/index.ts'),
          index: fromRoot('src/cli/simulate.ts'),
          quorumscope: fromRoot('scripts/quorumscope.ts'),
        },
        output: {
          codeSplitting: { groups: SEPARATE_DEPENDENCIES },
          chunkFileNames: '[name].js',
          banner: ({ name }) => (name === 'quorumscope' ? '#!/usr/bin/env node' : ''),
        },
      },
    },
  });
}
