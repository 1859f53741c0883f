/** `npm run generate`: runs the tests of generated files, and lets each one rewrite its files. */
import { globSync, readFileSync } from 'node:fs';
import { ensureDependencies } from './ensure.mjs';
import { readFlags } from './flags.mjs';
import { fromRoot, ROOT, runTool } from './run.mjs';

readFlags(`npm run generate
    Rewrites every file that follows from the code: the schema, the references, the listings, the results of
    proofs, and the manual's generated tables and examples. It does not change golden files or pinned hashes.`);

await ensureDependencies();
const tests = globSync('{src,test}/**/*.test.{ts,tsx}', { cwd: ROOT }).filter((path) =>
  readFileSync(fromRoot(path), 'utf8').includes('testGenerated'),
);
const args = [...tests, '--testNamePattern', 'npm run generate', '--reporter=dot'];
process.exit(await runTool('vitest', args, { GOLDEN: 'rewrite' }));
