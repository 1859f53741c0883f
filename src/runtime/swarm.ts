/**
 * Runs a batch of a swarm: one random scenario for each seed. In each, safety must hold and every request
 * must be answered.
 */
import { invariant } from '../kernel/assert.ts';
import { type DrawOptions, drawScenario } from '../scenarios/draw.ts';
import { drawMembersScenario } from '../scenarios/draw-members.ts';
import type { RunReport } from '../scenarios/expect.ts';
import type { Known, Row, Scenario } from '../scenarios/types.ts';
import { workloadRows } from '../scenarios/workload.ts';
import { known } from './known.ts';
import { runScenario } from './run.ts';

/** The seeds from `first` to `last`, both included. */
export interface Batch extends DrawOptions {
  readonly members: boolean;
  readonly first: number;
  readonly last: number;
}

export interface Outcome {
  readonly seed: number;
  readonly violated: readonly { readonly property: string; readonly event: number | null }[];
  readonly isStalled: boolean;
  readonly isFork: boolean;
  /** The verdict to minimise for. A run that stalled before the time limit for progress has none. */
  readonly broken: string | null;
  /** The changes after which other members or weights decided a slot. */
  readonly changes: number;
}

interface Engine {
  readonly known: Known;
  runScenario(scenario: Scenario, rows: readonly Row[], options: { hashes: false }): Promise<RunReport>;
}

export async function runBatch(batch: Batch, engine: Engine = { known, runScenario }): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  for (let seed = batch.first; seed <= batch.last; seed++) {
    const scenario = scenarioOf(batch, seed, engine.known);
    const rows = workloadRows(scenario, null);
    if (!rows.ok) throw new Error(`a drawn scenario must be valid: ${rows.problem}`);
    const report = await engine.runScenario(scenario, rows.value, { hashes: false });
    outcomes.push(outcomeOf(batch, seed, report, isBeyond(scenario, engine.known)));
  }
  return outcomes;
}

export function scenarioOf(batch: Batch, seed: number, { protocols }: Known): Scenario {
  const rules = protocols[batch.protocol];
  invariant(rules !== undefined, `expected a known protocol, found ${batch.protocol}`);
  return (batch.members ? drawMembersScenario : drawScenario)(seed, batch, rules);
}

function isBeyond({ id, commands, network, protocol }: Scenario, { protocols }: Known): boolean {
  const cluster = protocols[protocol.id]?.cluster;
  if (!id.endsWith('every-fault') || cluster?.model !== 'crash') return false;
  const verbs = [
    'behave',
    'lose-disk',
    'corrupt',
    ...(cluster.timely ? ['cut', 'partition', 'link', 'pause'] : []),
  ];
  return (
    commands.some((command) => verbs.includes(command.do)) ||
    (cluster.timely === true && network.lossRate > 0)
  );
}

function outcomeOf(
  { liars, colluders, everyFault }: Batch,
  seed: number,
  report: RunReport,
  beyond: boolean,
): Outcome {
  const all = report.verdicts.filter(({ verdict }) => verdict === 'violated');
  // With more than f liars only `evidence` must hold: it convicts liars only, and f + 1 after a fork.
  // A run without progress counts as stalled.
  const violated = all
    .filter(({ property }) => (colluders ? property === 'evidence' : property !== 'progress'))
    .filter(({ kind }) => !beyond || kind === 'eventually')
    .map(({ property, event }) => ({ property, event }));
  return {
    seed,
    violated,
    isStalled: !colluders && violated.length === 0 && isStalled(report, liars || everyFault === true),
    isFork: all.some(({ property }) => property === 'agreement'),
    broken: (violated[0] ?? all[0])?.property ?? null,
    changes: effectiveChanges(report),
  };
}

function effectiveChanges({ members = [], commits }: RunReport): number {
  const last = commits.at(-1)?.slot ?? 0;
  const inForce = members.filter(({ fromSlot }) => fromSlot <= last).map(({ weights }) => weights.join());
  return inForce.filter((weights, i) => i > 0 && weights !== inForce[i - 1]).length;
}

function isStalled({ verdicts, endedBecause }: RunReport, liars: boolean): boolean {
  const progress = verdicts.find(({ property }) => property === 'progress');
  // The protocol does not promise progress.
  if (progress === undefined) return false;
  if (progress.verdict !== 'holds' || endedBecause === 'limit') return true;
  // A liar can keep the network busy for ever, long after the last request was answered.
  return endedBecause === 'time' && !liars;
}
