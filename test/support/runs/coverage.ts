/** Chooses runs for the branches that they reach, from V8's coverage of blocks. */
import type { Profiler } from 'node:inspector';

export interface MeasuredRun {
  /** The id of a scenario, or a seed. */
  readonly name: string | number;
  readonly events: number;
  readonly branches: readonly string[];
}

/**
 * The branches that each run reached. V8 reports a block only if its count differs from that of the block
 * around it, so the blocks of all runs are collected first.
 */
export function listBranches(runs: readonly (readonly Profiler.ScriptCoverage[])[]): string[][] {
  const functionsOfRuns = runs.map((scripts) =>
    scripts.flatMap(({ url, functions }) =>
      functions.map(({ ranges }) => ({ id: `${url}:${ranges[0].startOffset}`, ranges })),
    ),
  );
  const blocks = new Map<string, Set<number>>();
  for (const { id, ranges } of functionsOfRuns.flat())
    blocks.set(id, new Set([...(blocks.get(id) ?? []), ...ranges.map(({ startOffset }) => startOffset)]));
  return functionsOfRuns.map((functions) =>
    functions.flatMap(({ id, ranges }) =>
      [...blocks.get(id)].filter((offset) => isReached(ranges, offset)).map((offset) => `${id}:${offset}`),
    ),
  );
}

/** Inner blocks come after outer ones. */
function isReached(ranges: readonly Profiler.CoverageRange[], offset: number): boolean {
  return (
    ranges.findLast(({ startOffset, endOffset }) => startOffset <= offset && offset < endOffset)?.count > 0
  );
}

/** Takes the run with the most new branches per event, until none that adds a branch fits the budget. */
export function chooseRuns(
  candidates: readonly MeasuredRun[],
  maxEvents: number,
  alreadyRun: readonly MeasuredRun[] = [],
): MeasuredRun[] {
  const reached = new Set(alreadyRun.flatMap(({ branches }) => branches));
  const gain = ({ branches, events }) => branches.filter((branch) => !reached.has(branch)).length / events;
  const useful = candidates.filter((run) => run.events <= maxEvents && gain(run) > 0);
  if (useful.length === 0) return [];
  const best = useful.reduce((a, b) => (gain(b) > gain(a) ? b : a));
  return [best, ...chooseRuns(useful, maxEvents - best.events, [...alreadyRun, best])];
}
