/** Explains one repetition of a loop, and says what may end it. */

import { hasChangedRules } from '../../core/run/changed-thresholds.ts';
import type { Frame } from '../frames/frame.ts';
import type { FailedView, LoopPeriod, LoopRemedy } from '../frames/loop.ts';
import { limits } from '../limits.ts';
import { createTelling } from '../narration/narrate.ts';
import type { PageRun } from '../run/page-run.ts';
import { explainView } from './failed-view.ts';
import { loopAt } from './loop-at.ts';

/** A view's proposal may be refused as late as this many views after it. */
const LATER_VIEWS = 2;

export function explainPeriod(run: PageRun, frame: Frame): LoopPeriod | null {
  const loop = loopAt(run, frame.cursor);
  if (loop === null) return null;
  const telling = createTelling(run, frame);
  const liars = run.recording.log.standingAt(frame.cursor)?.faults.lied ?? [];
  const { recent, period } = loop;
  const views = recent.slice(0, Math.min(period, limits.loopViews)).map(({ view, event: start }, index) => {
    const end = recent[index + LATER_VIEWS + 1]?.event ?? frame.cursor;
    const events = run.recording
      .slice(start, Math.min(end, start + limits.eventsPerLoopView))
      .filter((event) => event.kind === 'replica')
      .filter(({ replica, effects }) => effects.length > 0 && !liars.includes(replica));
    return explainView(view, events, telling);
  });
  return { cursor: recent[0]?.event ?? 0, views, liars, remedy: findRemedy(run, frame, views) };
}

function findRemedy({ assembly }: PageRun, frame: Frame, views: readonly FailedView[]): LoopRemedy | null {
  if (hasChangedRules(assembly)) return { kind: 'rules', bugs: assembly.plan.bugs };
  // Where leaders take turns, a crash leaves the others no more time.
  if (assembly.manifest.rotation?.(assembly.plan)) return null;
  const proposers = new Set(views.flatMap(({ leader }) => leader ?? []));
  const isDuel =
    proposers.size === 2 &&
    [...proposers].every((id) => frame.replicas[id]?.status === 'up') &&
    views.every(({ steps }) => steps.some(({ arrival }) => arrival?.isRefused));
  return isDuel ? { kind: 'crash', replica: Math.max(...proposers) } : null;
}
