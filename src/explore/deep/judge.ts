/**
 * Judges a deep run by its verdicts, by the proof's model, and by some demands that no verdict makes. A run
 * also fails if the program throws.
 */

import { loaded } from '../../assembly/loaded.ts';
import { loadProof } from '../../assembly/on-demand/proof.ts';
import { checkRun } from '../../assembly/proof.ts';
import { reportSoFar } from '../../assembly/run.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import type { Verdict } from '../../core/kernel/verdicts/property.ts';
import { QUORUM_SIZE } from '../../core/proof/model.ts';
import { findBrokenPromises } from '../../core/run/broken-promises.ts';
import type { Scenario } from '../../core/scenario/types.ts';
import type { RunReport } from '../../core/sim/report-types.ts';
import { Harness } from '../attack/harness.ts';
import type { Reach } from '../covered/reach.ts';
import { watchMiners } from './demands/miners.ts';
import { watchRisingTraffic } from './demands/traffic.ts';
import { limits } from './limits.ts';

export interface Failure {
  /** The name of a verdict or a demand, `model/` and the guard that rejects a step, or `error`. */
  readonly property: string;
  readonly event: number | null;
  readonly because: string;
}

export interface Judgement {
  readonly harness: Harness;
  /** Null after an error. */
  readonly report: RunReport | null;
  readonly failure: Failure | null;
  /** A user's protocol has not promised to meet the demands, so it only gets a warning. */
  readonly warning: Failure | null;
}

/** Opens the scenario, lets `run` advance it, and judges how far it got. */
export async function judge(
  scenario: Scenario,
  run: (harness: Harness, trace: readonly TraceEvent[]) => Promise<void>,
  reach?: Reach,
): Promise<Judgement> {
  const trace: TraceEvent[] = [];
  const demands = Object.entries({ traffic: watchRisingTraffic(), convergence: watchMiners() });
  let missed: Failure | null = null;
  const harness: Harness = await Harness.openScenario(scenario, reach, (event) => {
    if (trace.length < limits.modelEvents) trace.push(event);
    for (const [property, check] of demands) {
      const because = check(event, harness.engine.state);
      if (because !== null) missed ??= { property, event: event.index, because };
    }
  });
  try {
    await run(harness, trace);
    const report = reportSoFar({ ...harness.parts, engine: harness.engine });
    const broken = findBrokenPromises(report)[0] ?? findWrongEvidence(report);
    const violation = broken && { property: broken.property, event: broken.event, because: broken.because };
    missed ??= findSilence(harness, report);
    const failure = violation ?? (await checkModel(harness, trace));
    if (!loaded.customIds.includes(scenario.protocol.id))
      return { harness, report, failure: failure ?? missed, warning: null };
    // We cannot know whether the time limit of a user's miners allows for bad luck.
    if (failure?.property === 'progress' && harness.parts.manifest.cluster.work !== undefined)
      return { harness, report, failure: null, warning: failure };
    return { harness, report, failure, warning: missed };
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    return {
      harness,
      report: null,
      warning: null,
      failure: { property: 'error', event: harness.engine.state.events, because },
    };
  }
}

/** Without a message or a timer, time stands still, so the time limit of a verdict would never pass. */
function findSilence({ engine }: Harness, { guarantees }: RunReport): Failure | null {
  const isOwed = engine.state.monitor.isWaiting() && guarantees?.liveness.applies === true;
  if (engine.ended !== 'quiet' || !isOwed) return null;
  const because = 'The replicas have not recovered, but no message is on its way and no timer is running.';
  return { property: 'silence', event: null, because };
}

/** This verdict must hold however many replicas lie. */
function findWrongEvidence({ verdicts }: RunReport): Verdict | undefined {
  return verdicts.find(({ property, verdict }) => property === 'evidence' && verdict === 'violated');
}

async function checkModel(
  { parts, engine }: Harness,
  events: readonly TraceEvent[],
): Promise<Failure | null> {
  const { manifest, plan } = parts;
  const proof = await loadProof(manifest.id);
  if (proof === undefined) return null;
  const liars = engine.state.replicas.filter(({ behaviour }) => behaviour !== 'honest');
  if (liars.length > manifest.cluster.faultsOf(plan.replicas)) return null;
  const rejected = checkRun(proof, { manifest, plan, events })?.rejected;
  // With too many faulty replicas, quorums need not overlap, and the model promises nothing.
  if (!rejected || rejected.guards.includes(QUORUM_SIZE)) return null;
  const { guards, event, replica, step, slot } = rejected;
  const because = `The proof's model does not allow the step "${step}" of R${replica} in slot ${slot}.`;
  return { property: `model/${guards[0]}`, event, because };
}
