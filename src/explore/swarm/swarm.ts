/**
 * Runs a batch of a swarm: one random scenario for each seed. In each, the safety that the protocol
 * promises must hold, and every request must be answered.
 */

import { known } from '../../assembly/known.ts';
import { runScenario } from '../../assembly/run.ts';
import { workloadRows } from '../../assembly/workload.ts';
import { invariant } from '../../core/kernel/assert.ts';
import {
  type ByGuarantee,
  type GuaranteeName,
  guaranteeOf,
  toleranceOf,
} from '../../core/kernel/verdicts/assumptions.ts';
import type { Verdict } from '../../core/kernel/verdicts/property.ts';
import type { Beyond } from '../../core/kernel/verdicts/tolerance.ts';
import type { RunReport } from '../../core/scenario/expect.ts';
import type { Known, OperationRow, Scenario } from '../../core/scenario/types.ts';
import type { SearchReach } from '../covered/text/reached.ts';
import { type DrawOptions, drawScenario } from './draw/draw.ts';
import { drawMembersScenario } from './draw/draw-members.ts';
import { brokeAssumption } from './draw/keep.ts';

/** The seeds from `first` to `last`, both included. */
export interface SwarmBatch extends DrawOptions {
  readonly members: boolean;
  /** An adversary plays each run. It replaces all other options. */
  readonly deep?: boolean;
  /** No further run begins after this many events. */
  readonly budget?: number | undefined;
  readonly first: number;
  readonly last: number;
}

export interface SeedOutcome {
  readonly seed: number;
  readonly violated: readonly { readonly property: string; readonly event: number | null }[];
  readonly isStalled: boolean;
  /** A deep run ended without a recovery or a failure, because the protocol promised nothing more. */
  readonly isExcused?: boolean;
  readonly isFork: boolean;
  /** The verdict to minimise for. A run that stalled before the time limit for progress has none. */
  readonly broken: string | null;
  /** The changes after which other members or weights decided a slot. */
  readonly changes: number;
  /** The kinds of assumptions that the run broke. */
  readonly lapsed: ByGuarantee<readonly Beyond['kind'][]>;
  /** Why the guarantee that failed had lapsed, or what failed in a deep run. */
  readonly beyond?: string;
  /** A demand of the deep swarm that a user's protocol has missed. The run does not fail by it. */
  readonly warning?: { readonly property: string; readonly because: string };
  readonly events: number;
  /** What the deep runs of the batch have reached so far. Absent if this run added nothing. */
  readonly reached?: SearchReach;
}

interface Engine {
  readonly known: Known;
  runScenario(
    scenario: Scenario,
    rows: readonly OperationRow[],
    options: { hashes: false },
  ): Promise<RunReport>;
}

export function runBatch(batch: SwarmBatch, engine: Engine = { known, runScenario }): Promise<SeedOutcome[]> {
  return runSeeds(batch, (seed) => runSeed(batch, seed, engine));
}

export async function runSeeds(
  { first, last, budget = Infinity }: SwarmBatch,
  run: (seed: number) => Promise<SeedOutcome>,
): Promise<SeedOutcome[]> {
  const outcomes: SeedOutcome[] = [];
  let eventsLeft = budget;
  for (let seed = first; seed <= last && eventsLeft > 0; seed++) {
    const outcome = await run(seed);
    outcomes.push(outcome);
    eventsLeft -= outcome.events;
  }
  return outcomes;
}

async function runSeed(batch: SwarmBatch, seed: number, engine: Engine): Promise<SeedOutcome> {
  const scenario = scenarioForSeed(batch, seed, engine.known);
  const rows = workloadRows(scenario, null);
  if (!rows.ok) throw new Error(`a drawn scenario must be valid: ${rows.problem}`);
  return summariseRun(batch, seed, await engine.runScenario(scenario, rows.value, { hashes: false }));
}

export function scenarioForSeed(batch: SwarmBatch, seed: number, { protocols }: Known): Scenario {
  const rules = protocols[batch.protocol];
  invariant(rules !== undefined, `expected a known protocol, found ${batch.protocol}`);
  return (batch.members ? drawMembersScenario : drawScenario)(seed, batch, rules);
}

function summariseRun(batch: SwarmBatch, seed: number, report: RunReport): SeedOutcome {
  const all = report.verdicts.filter(({ verdict }) => verdict === 'violated');
  const failures = all.filter((verdict) => isFailure(batch, report, verdict));
  const violated = failures.map(({ property, event }) => ({ property, event }));
  const { guarantees } = report;
  const [failure] = failures;
  const failed = guarantees?.[failure ? toleranceOf(guaranteeOf(failure), failure.property) : 'liveness'];
  return {
    seed,
    violated,
    isStalled: !batch.colluders && violated.length === 0 && isStalled(batch, report),
    isFork: isFork(report),
    broken: (violated[0] ?? all[0])?.property ?? null,
    changes: effectiveChanges(report),
    lapsed: listLapses(guarantees),
    events: report.events,
    ...(failed?.applies === false && { beyond: failed.because }),
  };
}

export function listLapses(guarantees: RunReport['guarantees']): SeedOutcome['lapsed'] {
  const kindsOf = (name: GuaranteeName): Beyond['kind'][] =>
    guarantees?.[name].broken.map(({ kind }) => kind) ?? [];
  return { safety: kindsOf('safety'), liveness: kindsOf('liveness') };
}

export function isFork({ verdicts }: RunReport): boolean {
  return verdicts.some(({ property, verdict }) => property === 'agreement' && verdict === 'violated');
}

function isFailure({ colluders, everyFault }: SwarmBatch, report: RunReport, verdict: Verdict): boolean {
  const { property, kind } = verdict;
  if (brokeAssumption(report, guaranteeOf(verdict))) return false;
  // However many lie, `evidence` must hold: it convicts liars only, and f + 1 after a fork.
  if (colluders) return property === 'evidence' || (kind === 'always' && isPromised(report, property));
  // A run without progress counts as stalled.
  if (property === 'progress') return false;
  return !everyFault || kind === 'eventually' || isPromised(report, property);
}

/**
 * No number of crashes excuses a fork. Nor does a repaired replica, or a wrong repair would go unnoticed. A
 * miner that lies can be lucky with any part of the work.
 */
function isPromised({ tolerance, guarantees }: RunReport, property: string): boolean {
  const guarantee = guarantees?.[toleranceOf('safety', property)];
  return !tolerance?.work && (guarantee?.applies !== false || guarantee.onlyByRepaired === true);
}

export function effectiveChanges({ members = [], commits }: RunReport): number {
  const last = commits.at(-1)?.slot ?? 0;
  const inForce = members.filter(({ fromSlot }) => fromSlot <= last).map(({ weights }) => weights.join());
  return inForce.filter((weights, i) => i > 0 && weights !== inForce[i - 1]).length;
}

function isStalled({ liars }: SwarmBatch, report: RunReport): boolean {
  const { verdicts, endedBecause, replicas, tolerance } = report;
  const progress = verdicts.find(({ property }) => property === 'progress');
  // Without a log, a replica must not owe a decision when the run has used up its events.
  if (progress === undefined)
    return endedBecause === 'limit' && verdicts.some(({ verdict }) => verdict === 'pending');
  if (progress.verdict !== 'holds' || endedBecause === 'limit') return true;
  // Only miners undo a fork. Otherwise one side may never have executed as much as the other.
  if (isFork(report) && tolerance?.work === undefined) return false;
  // A liar can keep the network busy for ever, long after the last request was answered.
  return endedBecause === 'time' && !liars && replicas.every(({ behaviour }) => behaviour === 'honest');
}
