/**
 * Counts the views that replicas pass after GST without deciding. The small API measures a stall in views and
 * not in time, so that the unit of its timers changes no verdict. Stored attacks, the search and the verdict
 * of a run all use this count.
 */
import type { TimeUs, View } from '../../kernel/ids.ts';
import type { ReplicaEvent, TraceEvent } from '../../kernel/trace.ts';
import { stalledViews } from '../../kernel/verdicts/values.ts';
import { hasNewHit } from '../world/rule-hits.ts';
import type { TraceWorld } from '../world/trace-world.ts';

/** A timer shorter than this many message delays may be too short for a view. */
const delaysPerView = 8;
/** A timer grows if it is this many times as long as the replica's longest so far. */
const minGrowth = 1.01;

/** The lists have an entry for each replica. */
export interface ViewCount {
  readonly views: readonly View[];
  readonly longestTimers: readonly TimeUs[];
  readonly passed: readonly number[];
  /** More than f replicas had reached this view at GST. A replica in an earlier view is only catching up. */
  readonly first: View;
}

export function createViewCount(replicas: number): ViewCount {
  const zeros = Array.from({ length: replicas }, () => 0);
  return { views: zeros, longestTimers: zeros, passed: zeros, first: 0 };
}

/** Treats the present moment as GST. */
export function restartCount(count: ViewCount, { faults }: TraceWorld): ViewCount {
  const first = count.views.toSorted((a, b) => b - a)[faults] ?? 0;
  return { ...count, first, passed: count.passed.map(() => 0) };
}

/** The commands that only decide what a liar says. */
const LIARS_WORDS: ReadonlySet<string> = new Set(['say', 'control', 'choose']);

/** GST comes after the last fault or delay. A lie does not postpone it. */
export function countEvent(count: ViewCount, event: TraceEvent, world: TraceWorld): ViewCount {
  const next = event.kind === 'replica' ? countStep(count, event, world) : count;
  const isFault = event.kind === 'command' && event.refused === null && !LIARS_WORDS.has(event.command.do);
  const isEarly = isFault || event.at < world.settledAt || hasNewHit(world.ruleHits(), event);
  return isEarly ? restartCount(next, world) : next;
}

/** A timeout that keeps the leader counts like a view, even if that leader is faulty. */
export function countStep(count: ViewCount, event: ReplicaEvent, world: TraceWorld): ViewCount {
  const { replica, input, effects, view = 0 } = event;
  const [left = 0, longest = 0] = [count.views[replica], count.longestTimers[replica]];
  // Code may begin with one long timer, and let the later ones grow from a short one.
  const timer =
    input.kind === 'start' ? 0 : (effects.findLast((effect) => effect.kind === 'arm')?.after ?? 0);
  const hasEnded = input.kind === 'timer' || view !== left;
  if (world.hasLied(replica) || (!hasEnded && timer <= longest)) return count;
  const leader = left % world.replicas;
  const isHonest = world.isUp(leader) && !world.hasLied(leader);
  const isCatchingUp = left < count.first && view > left;
  const isCounted = hasEnded && !isCatchingUp && (isHonest || view % world.replicas === leader);
  const next = {
    first: count.first,
    views: count.views.with(replica, view),
    longestTimers: count.longestTimers.with(replica, Math.max(longest, timer)),
    passed: count.passed.map((views, id) => views + Number(isCounted && id === replica)),
  };
  const isAdapting = longest < delaysPerView * world.longestDelay() && timer >= minGrowth * longest;
  return isAdapting && longest > 0 ? restartCount(next, world) : next;
}

/** True if some replica has used up its views. */
export function isOutOfViews({ passed }: ViewCount): boolean {
  return passed.some((views) => views >= stalledViews);
}
