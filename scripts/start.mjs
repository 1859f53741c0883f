/**
 * `npm start`: installs the dependencies if needed, builds the page if its sources are newer, and serves it.
 * `npm run dev` uses Vite's development server instead.
 */
import { builtPage } from './built-page.mjs';
import { ensureDependencies } from './ensure.mjs';
import { readFlags, readPort } from './flags.mjs';
import { runTool } from './run.mjs';
import { servePage } from './show.mjs';

const DEFAULT_PORT = '4173';

const HELP = `npm start -- [--port N] [--no-open] [--dev]
    Installs what is missing, builds the page if it is stale, serves it on this machine and opens a browser.
    If the page is being served already, it opens that copy.
    --port N    The first port to try. (default: ${DEFAULT_PORT})
    --no-open   Do not open a browser.
    --dev       Use Vite's development server, which shows each change at once (npm run dev).`;

const { values } = readFlags(HELP, {
  options: {
    port: { type: 'string', default: DEFAULT_PORT },
    'no-open': { type: 'boolean', default: false },
    dev: { type: 'boolean', default: false },
  },
});
const port = readPort(HELP, values.port);

await ensureDependencies();
if (values.dev) process.exit(await runTool('vite', ['--port', String(port)]));
await servePage({ root: await builtPage(), port, isOpened: !values['no-open'] });
