/**
 * Runs whose trace hashes are pinned in test/golden/trace-hashes.json. A change that only moves or renames
 * code leaves that file the same to the byte. A seed that fails belongs in the regressions of its pack's
 * fixtures.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import type { RunReport } from '../../../src/core/scenario/expect.ts';
import type { KnownProtocol, OperationRow, Scenario } from '../../../src/core/scenario/types.ts';
import { countRuns, hasBudget, listSeeds } from './budget.ts';
import { drawPinned, hasLiars, PINNED_SEEDS } from './drawn.ts';
import { fault } from './swarm.ts';

const FILE = new URL('../../golden/trace-hashes.json', import.meta.url);
/** Coverage favours seeds with liars, but a protocol for crashes is judged only without them. */
const HONEST_SEEDS = [0, 2];
const pinned = readPinned();
const chosen = JSON.parse(readFileSync(new URL('./chosen-runs.json', FILE), 'utf8'));

function readPinned(): Record<string, string> {
  return JSON.parse(readFileSync(FILE, 'utf8'));
}

export function rowsOf(scenario: Scenario): readonly OperationRow[] {
  const rows = workloadRows(scenario, null);
  if (!rows.ok) throw new Error(rows.problem);
  return rows.value;
}

export function run(scenario: Scenario): Promise<RunReport> {
  return runScenario(scenario, rowsOf(scenario));
}

export function expectPinned(name: string, { traceHash }: RunReport): void {
  if (process.env.GOLDEN !== 'rewrite') expect.soft(traceHash, 'the trace hash').toBe(pinned[name]);
  else if (traceHash !== pinned[name]) pin(name, traceHash);
}

/** The file is read again, because the process of another test file may have written it. */
function pin(name: string, traceHash: string): void {
  const all = Object.entries({ ...readPinned(), [name]: traceHash });
  all.sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(all), null, 2)}\n`);
}

export function getChosenRuns(protocol: string): { scenarios: string[]; seeds: number[] } {
  if (protocol in chosen) return chosen[protocol];
  throw new Error(`No runs of ${protocol} are chosen, so run: node test/golden/choose-runs.mjs ${protocol}`);
}

/** One test for each seed. CI takes the chosen ones, but all hashes are rewritten together. */
export function itRunsSeeds(protocol: string): void {
  const takesAll = !hasBudget || process.env.GOLDEN === 'rewrite';
  const sample = new Set([...HONEST_SEEDS, ...getChosenRuns(protocol).seeds]);
  const seeds = takesAll ? listSeeds(countRuns(PINNED_SEEDS)) : [...sample];
  it.each(seeds)(
    `${protocol} seed %i has its hash, is safe, and makes progress when the network is good`,
    async (seed) => {
      const rules = known.protocols[protocol] as KnownProtocol;
      const liars = hasLiars(seed);
      const report = await run(drawPinned(protocol, seed));
      if (seed < PINNED_SEEDS) expectPinned(`${protocol} seed ${seed}`, report);

      // A protocol for crashes promises nothing when somebody lies.
      if (liars && rules.cluster.model !== 'byzantine') return;
      const flags = `--protocol ${protocol} --seeds ${seed}..${seed}${liars ? ' --liars' : ''} --save .`;
      expect(fault(report, liars), `to see it again: npm run --silent sim -- swarm ${flags}`).toBeNull();
    },
  );
}
