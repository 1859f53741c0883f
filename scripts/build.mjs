/** `npm run build`: checks that every protocol is complete, and builds the page. It takes Vite's flags. */
import { ensureDependencies } from './ensure.mjs';
import { run, runTool } from './run.mjs';

await ensureDependencies();
// A protocol throws when it is defined without a text or a style, and names what is missing.
const undefinedProtocols = await run(process.execPath, ['scripts/run-ts.mjs', 'src/protocols/registry.ts']);
if (undefinedProtocols !== 0) process.exit(undefinedProtocols);
process.exit(await runTool('vite', ['build', ...process.argv.slice(2)]));
