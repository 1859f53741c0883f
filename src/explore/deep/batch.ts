/** Runs a batch of `swarm --deep`, and reports each run in the form that all swarms share. */

import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import { Reach } from '../covered/reach.ts';
import {
  effectiveChanges,
  isFork,
  listLapses,
  runSeeds,
  type SeedOutcome,
  type SwarmBatch,
} from '../swarm/swarm.ts';
import { type DeepProgress, runDeep } from './run.ts';
import type { Focus } from './setting.ts';

type DeepBatch = SwarmBatch & { readonly focus?: Focus };

export function runDeepBatch(
  batch: DeepBatch,
  onProgress?: (progress: DeepProgress) => void,
): Promise<SeedOutcome[]> {
  const reach = new Reach();
  return runSeeds(batch, (seed) => runSeed(batch, seed, reach, onProgress));
}

async function runSeed(
  { protocol, focus }: DeepBatch,
  seed: number,
  reach: Reach,
  onProgress?: (progress: DeepProgress) => void,
): Promise<SeedOutcome> {
  const before = reach.reached;
  const { report, failure, warning, events, ending } = await runDeep(protocol, seed, {
    reach,
    focus,
    onProgress,
  });
  const { reached } = reach;
  const isStalled = failure === null && ending === 'stalled' && report?.guarantees?.liveness.applies === true;
  return {
    seed,
    violated: failure ? [{ property: failure.property, event: failure.event }] : [],
    isStalled,
    isExcused: failure === null && ending !== 'recovered' && !isStalled,
    isFork: report !== null && isFork(report),
    broken: report?.verdicts.find(({ property }) => property === failure?.property)?.property ?? null,
    changes: report ? effectiveChanges(report) : 0,
    lapsed: listLapses(report?.guarantees),
    events,
    ...(failure && { beyond: failure.because }),
    ...(warning && { warning }),
    ...(!isSameData(reached, before) && { reached }),
  };
}
