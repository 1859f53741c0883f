/**
 * Chooses among the plans of the Lie tool by simulating each a little ahead. Which lie shows best depends on
 * the protocol and on the moment, and a trial works for a user's protocol too.
 */
import type { TimeUs } from '../../core/kernel/ids.ts';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import { listLiars } from '../frames/fault-tools.ts';
import { limits } from '../limits.ts';
import { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';

/**
 * The index of the first session in which several liars break a guarantee. Otherwise it is the one in which
 * a liar sends two values soonest, or null if there is none.
 */
export async function chooseLie(
  run: PageRun,
  cursor: number,
  candidates: readonly PageSession[],
): Promise<number | null> {
  if (cursor > limits.lieTrialUntil) return 0;
  const before = run.frame(cursor);
  // An action at the start may be placed before all events.
  const from = before.at === 0 ? 0 : cursor;
  const end = cursor + before.inFlight.length + limits.lieTrial;
  const times: number[] = [];
  for (const [index, candidate] of candidates.entries()) {
    const trial = await PageRun.begin(candidate, null, { run, cursor: from });
    await trial.extend(() => trial.length >= end);
    const after = trial.frame(trial.length);
    const liars = listLiars(after);
    if (liars.length > 1 && after.broken?.kind === 'always' && after.broken.event >= cursor) return index;
    // Only the first plan makes liars work together. Another one could merely stall the run.
    const isUseless = liars.length > 1 && Number.isFinite(times[0]);
    times.push(isUseless ? Number.POSITIVE_INFINITY : firstEquivocation(trial, from, liars));
  }
  const soonest = Math.min(...times);
  return Number.isFinite(soonest) ? times.indexOf(soonest) : null;
}

/** When a liar first sends two messages that differ only in their value. Infinity if none does. */
function firstEquivocation(trial: PageRun, cursor: number, liars: readonly unknown[]): TimeUs {
  const values = new Map<string, string>();
  for (const { sent, at } of trial.recording.slice(cursor, trial.length)) {
    for (const { from, to, message } of sent) {
      if (!liars.includes(from) || typeof to !== 'number') continue;
      const { type, view, slot, digest } = trial.assembly.manifest.summary(message);
      if (digest === null || (view ?? slot) === null) continue;
      if (getOrInsert(values, `${from} ${type} ${view} ${slot}`, () => digest) !== digest) return at;
    }
  }
  return Number.POSITIVE_INFINITY;
}
