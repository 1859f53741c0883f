/**
 * Writes chosen-runs.json. For each protocol, it names the catalogue's scenarios that `npm test` runs, and
 * the seeds that add the most to the whole catalogue in CI. Node loads the source file by file here, so that
 * the coverage can be told apart by folder.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { Session } from 'node:inspector/promises';
import { readFlags, refuseFlags } from '../../scripts/flags.mjs';

const HELP = `node test/golden/choose-runs.mjs [PROTOCOL…]
    Chooses the runs that reach the most branches of these protocols, or of all.`;

const FILE = new URL('./chosen-runs.json', import.meta.url);
/** The budgets of each protocol, in events. */
const QUICK_EVENTS = 1_000;
const SLOW_EVENTS = 30_000;

const { positionals } = readFlags(HELP, { allowPositionals: true });
const session = new Session();
session.connect();
await session.post('Profiler.enable');
await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });

const { run, scenarioOf } = await import('../support/runs/catalogue.ts');
const { chooseRuns, listBranches } = await import('../support/runs/coverage.ts');
const { drawPinned, PINNED_SEEDS } = await import('../support/runs/drawn.ts');
const { packs } = await import('../../src/assembly/protocols.ts');

for (const pack of positionals.length > 0 ? positionals.map(findPack) : packs) {
  const { id } = pack.definition;
  const measured = await measure([
    ...[...pack.scenarios, ...pack.plantedBugs].map((scenario) => [scenario.id, scenarioOf(scenario.id)]),
    ...Array.from({ length: PINNED_SEEDS }, (_, seed) => [seed, drawPinned(id, seed)]),
  ]);
  const catalogue = measured.slice(0, -PINNED_SEEDS);
  const scenarios = chooseRuns(catalogue, QUICK_EVENTS);
  const seeds = chooseRuns(measured.slice(-PINNED_SEEDS), SLOW_EVENTS, catalogue);
  save(id, { scenarios: scenarios.map(({ name }) => name), seeds: seeds.map(({ name }) => name) });
  const inCi = [...catalogue, ...seeds];
  console.log(`${id}: npm test ${summarise(scenarios)}, CI ${summarise(inCi)}, soak ${summarise(measured)}`);
}

function findPack(id) {
  const pack = packs.find(({ definition }) => definition.id === id);
  return pack ?? refuseFlags(HELP, `Expected the id of a protocol, found '${id}'`);
}

async function measure(scenarios) {
  const runs = [];
  // Taking the coverage also resets it.
  await takeCoverage();
  for (const [name, scenario] of scenarios) {
    const { events } = await run(scenario);
    runs.push({ name, events, coverage: await takeCoverage() });
  }
  const branches = listBranches(runs.map(({ coverage }) => coverage));
  return runs.map(({ name, events }, index) => ({ name, events, branches: branches[index] }));
}

async function takeCoverage() {
  const { result } = await session.post('Profiler.takePreciseCoverage');
  return result.filter(({ url }) => url.includes('/src/protocols/'));
}

function save(id, chosen) {
  const all = { ...JSON.parse(readFileSync(FILE, 'utf8')), [id]: chosen };
  const lines = Object.entries(all).map(([key, value]) => `  "${key}": ${JSON.stringify(value)}`);
  writeFileSync(FILE, `{\n${lines.sort().join(',\n')}\n}\n`);
}

function summarise(runs) {
  const branches = new Set(runs.flatMap((measured) => measured.branches));
  const events = runs.reduce((sum, measured) => sum + measured.events, 0);
  return `${branches.size} branches in ${events} events`;
}
