/**
 * `npm run test:watch`: runs tests in Node again whenever a file is saved. Vitest's own watch mode
 * would miss changes to the engine, because Node loads it without Vite.
 */
import { watch } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { ensureDependencies } from '../ensure.mjs';
import { readFlags, refuseFlags } from '../flags.mjs';
import { affectedTests, allCode, isQuick, isSpec, testsNamed } from '../reach.mjs';
import { fromRoot, runTool } from '../run.mjs';

const HELP = `npm run test:watch -- [FILE…]
    Runs the named tests in Node, and runs them again whenever you save a file.
    Without a name, it waits for a change and runs the quick tests nearest to it.`;

/** An editor may write several files for one save. */
const SETTLE_MS = 200;

const { positionals } = readFlags(HELP, { allowPositionals: true });
const named = positionals.flatMap((name) => {
  const found = testsNamed(name).filter((path) => !isSpec(path));
  return found.length > 0 ? found : refuseFlags(HELP, `Expected the path of a test in Node, found '${name}'`);
});
const changed = new Set(named);
let isRunning = false;

await ensureDependencies();
for (const folder of ['src', 'test', 'scripts'])
  watch(fromRoot(folder), { recursive: true }, (_, name) => {
    changed.add(`${folder}/${name?.replaceAll('\\', '/')}`);
    if (!isRunning) void runChanged();
  });
await runChanged();

/** @returns {Promise<void>} */
async function runChanged() {
  isRunning = true;
  while (changed.size > 0) {
    await sleep(SETTLE_MS);
    const tests = named.length > 0 ? named : affectedTests([...changed], allCode()).filter(isQuick);
    changed.clear();
    if (tests.length > 0) await runTool('vitest', tests);
  }
  isRunning = false;
  process.stdout.write('Waiting for a change. Press Ctrl+C to stop.\n');
}
