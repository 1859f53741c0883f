/**
 * `npm run types | lint | format | rules | test:watch`: installs the dependencies if needed, and runs one
 * tool with the given arguments. So `npm run lint -- src/core/kernel` checks one folder.
 */
import { ensureDependencies } from './ensure.mjs';
import { runTool } from './run.mjs';

const [name, ...args] = process.argv.slice(2);
await ensureDependencies();
process.exit(await runTool(/** @type {import('./run.mjs').Tool} */ (name), args));
