/**
 * Builds the workshop's frame and its two workers, which the page imports with `?url` (ADR 12). They share no
 * file with the page. Their names begin with `workshop.`, so that the offline copy can leave them out.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, posix } from 'node:path';
import { rolldown } from 'rolldown';
import {
  buildTypeScript,
  sharedTypeScript,
  TYPESCRIPT_FILE,
  TYPESCRIPT_SOURCE,
} from '../../../scripts/page/typescript.mjs';
import { fromRoot } from '../../../scripts/run.mjs';

const FOLDER = 'src/features/workshop/workers';
/** The development server builds a file below this path whenever it is asked for. */
const DEVELOPMENT = '/@workshop';

/** What these files hold, for the list of licences. */
const workshopModules = new Set([TYPESCRIPT_SOURCE]);

const BUILDERS = new Map([
  ['frame.html', async () => readFileSync(fromRoot(`${FOLDER}/frame.html`), 'utf8')],
  ['compiler.js', () => bundle('compiler.worker.ts', 'es')],
  // A frame without an origin can start only a classic worker.
  ['judge.js', () => bundle('judge.worker.ts', 'iife')],
  [TYPESCRIPT_FILE, buildTypeScript],
]);

/** @type {import('../../../scripts/page/features.mjs').FeatureBuild} */
export const build = { plugins: [workshopPlugin()], ownModules: workshopModules, extraFiles: 'workshop' };

/** @returns {import('vite').Plugin} */
function workshopPlugin() {
  return {
    name: 'workshop',
    enforce: 'pre',
    configureServer({ middlewares }) {
      middlewares.use(DEVELOPMENT, ({ url = '' }, response, next) => {
        const type = url.endsWith('.html') ? 'text/html' : 'text/javascript';
        const build = BUILDERS.get(url.slice(1));
        if (build === undefined) next();
        else build().then((text) => response.setHeader('Content-Type', type).end(text), next);
      });
    },
    load: {
      filter: { id: /\/workshop\/workers\/[^/]+\?url$/ },
      async handler(id) {
        const name = basename(id, '?url').replace('.worker.ts', '.js');
        const { command, build } = this.environment.config;
        if (command === 'serve') return `export default '${DEVELOPMENT}/${name}';`;
        /** @type {(file: string, source: string) => string} */
        const emit = (file, source) =>
          this.emitFile({ type: 'asset', fileName: posix.join(build.assetsDir, file), source });
        if (name === 'compiler.js') emit(TYPESCRIPT_FILE, await buildTypeScript());
        const text = (await BUILDERS.get(name)?.()) ?? this.error(`Expected a known worker, found ${id}`);
        const digest = createHash('sha256').update(text).digest('hex').slice(0, 8);
        const file = emit(`workshop.${name.replace('.', `-${digest}.`)}`, text);
        return `export default import.meta.ROLLUP_FILE_URL_${file};`;
      },
    },
  };
}

/**
 * A stage needs no built-in protocol and no lab.
 * @type {import('rolldown').Plugin}
 */
const emptyRegistries = {
  name: 'empty-registries',
  load: {
    filter: { id: /[\\/]src[\\/](protocols|registry)[\\/]registry\.ts$/ },
    handler: () => 'export {};',
  },
};

/**
 * @param {string} entry
 * @param {'es' | 'iife'} format
 */
async function bundle(entry, format) {
  const build = await rolldown({
    input: fromRoot(`${FOLDER}/${entry}`),
    platform: 'browser',
    logLevel: 'warn',
    checks: { bundlerTimings: false },
    plugins: [sharedTypeScript('.'), emptyRegistries],
  });
  const { output } = await build.generate({ format, strict: true, codeSplitting: false, minify: true });
  await build.close();
  for (const id of output[0].moduleIds) workshopModules.add(id);
  return output[0].code;
}
