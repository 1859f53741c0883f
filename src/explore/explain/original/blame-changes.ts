/**
 * Finds the changed rules that cause a violation, by playing the run again without them. An attack depends on
 * every number of its cluster, so a change that is proved safe is tried only if no other explains it.
 */
import { assemble } from '../../../assembly/assemble.ts';
import { loadProof } from '../../../assembly/on-demand/proof.ts';
import type { Verdict } from '../../../core/kernel/verdicts/property.ts';
import { chooseProof, measureQuorums } from '../../../core/proof/proof.ts';
import { findResult } from '../../../core/proof/results.ts';
import { drive } from '../../../core/run/drive.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import { limits } from '../limits.ts';
import { listChanges, restoreRules } from './shadow.ts';

export interface BlamedChanges {
  /** The ids of bugs and options. A change is left out if its experiment reaches the limit. */
  readonly changes: readonly string[];
  /** Some of them stand in for each other, so the attack does not need each one. */
  readonly isJoint: boolean;
}

/** Whether undoing these changes prevents the violation. Null if the experiment reaches its limit. */
type Experiment = (changes: readonly string[]) => Promise<boolean | null>;

/** Null if the run changes no rule, or violates the verdict with the original rules too. */
export async function blameChanges(
  run: PageRun,
  violated: Verdict & { readonly event: number },
  maxEvents: number = limits.experimentEvents,
): Promise<BlamedChanges | null> {
  const all = listChanges(run.assembly);
  const prevents: Experiment = (changes) => tryWithout(changes, run, violated, maxEvents);
  const safe = all.length > 1 ? await listProvedSafe(run, all) : [];
  const suspects = all.filter((change) => !safe.includes(change));
  const blamed = await blameAmong(suspects, prevents);
  return blamed === null && safe.length > 0 ? blameAmong(all, prevents) : blamed;
}

async function blameAmong(suspects: readonly string[], prevents: Experiment): Promise<BlamedChanges | null> {
  const needed: string[] = [];
  const spare: string[] = [];
  for (const change of suspects) {
    const isNeeded = await prevents([change]);
    if (isNeeded !== null) (isNeeded ? needed : spare).push(change);
  }
  // Two changes that stand in for each other are a cause only together.
  const areSpareNeeded = spare.length > 1 && (await prevents(spare));
  if (areSpareNeeded === false && spare.length === suspects.length) return null;
  const joint = areSpareNeeded ? await dropUnneeded(spare, prevents) : [];
  const changes = suspects.filter((change) => needed.includes(change) || joint.includes(change));
  return { changes, isJoint: joint.length > 0 };
}

async function dropUnneeded(group: readonly string[], prevents: Experiment): Promise<readonly string[]> {
  let kept = group;
  for (const change of group) {
    const others = kept.filter((other) => other !== change);
    if (others.length > 1 && (await prevents(others))) kept = others;
  }
  return kept;
}

async function tryWithout(
  changes: readonly string[],
  { session, recording }: PageRun,
  { property, event }: Verdict & { readonly event: number },
  maxEvents: number,
): ReturnType<Experiment> {
  const { scenario, rows, seed, interventions, hashesWholeLedger } = session;
  const { bugs, options } = scenario.protocol;
  const own = Object.fromEntries(
    Object.entries(options.own ?? {}).filter(([name]) => !changes.includes(name)),
  );
  const protocol = {
    ...scenario.protocol,
    bugs: bugs.filter((bug) => !changes.includes(bug)),
    options: { ...options, own },
  };
  const commands = [...scenario.commands, ...interventions];
  // The violation may only come later, so the run gets more time than the attack took.
  const attackMs = Math.max((recording.event(event)?.at ?? 0) / 1000, ...commands.map(({ atMs }) => atMs));
  const until = { quiet: true, violated: property, ms: Math.ceil(attackMs) + limits.experimentExtraMs };
  const source = { scenario: { ...scenario, protocol, until }, rows, seed, commands, hashesWholeLedger };
  const { engine, host } = await assemble({ ...source, openEnded: false, maxEvents }, undefined, {
    hashes: false,
  });
  await drive(engine, host, () => true);
  if (engine.state.monitor.violationOf(property) !== null) return false;
  return engine.state.events < maxEvents ? true : null;
}

/** The changes with which the proof of agreement still holds: all numbers together, or else each alone. */
async function listProvedSafe({ assembly }: PageRun, all: readonly string[]): Promise<readonly string[]> {
  const proof = await loadProof(assembly.manifest.id);
  if (proof === undefined) return [];
  const isProved = (kept: readonly string[]): boolean => {
    const others = all.filter((change) => !kept.includes(change));
    const { plan } = restoreRules(assembly, others);
    const chosen = chooseProof(proof, plan);
    return findResult(chosen, plan.bugs, measureQuorums(chosen, plan))?.result === 'proved';
  };
  const numbers = all.filter((change) => change in proof.model.quorums);
  const safeNumbers = isProved(numbers) ? numbers : numbers.filter((name) => isProved([name]));
  return [...assembly.plan.bugs.filter((bug) => isProved([bug])), ...safeNumbers];
}
