/**
 * Chooses among the plans of the Lie tool by simulating each a little ahead. Which lie shows best depends on
 * the protocol and on the moment, and a trial works for a user's protocol too.
 */
import type { Endpoint, TimeUs } from '../../core/kernel/ids.ts';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import { limits } from '../limits.ts';
import { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';

/** Earlier plans give the clearer picture, so a later one must show its lie this many delays sooner. */
const DELAYS_SOONER = 4;

/**
 * The index of the first session in which several liars break a guarantee. Otherwise it is the one in which
 * a liar sends two values soonest, or null if there is none.
 */
export async function chooseLie(
  run: PageRun,
  cursor: number,
  candidates: readonly PageSession[],
  liars: readonly Endpoint[],
): Promise<number | null> {
  if (cursor > limits.lieTrialUntil) return 0;
  const before = run.frame(cursor);
  // An action at the start may be placed before all events.
  const from = before.at === 0 ? 0 : cursor;
  const end = cursor + before.inFlight.length + limits.lieTrial;
  const margin = DELAYS_SOONER * run.assembly.plan.network.delay.max;
  let [best, soonest]: [number | null, TimeUs] = [null, Number.POSITIVE_INFINITY];
  for (const [index, candidate] of candidates.entries()) {
    // Payments for the liar alone are the last resort.
    const isDirect = candidates.length > 1 && 'to' in (candidate.interventions.at(-1) ?? {});
    if (isDirect && best !== null) break;
    const trial = await PageRun.begin(candidate, null, { run, cursor: from });
    const { state } = trial.assembly.engine;
    const liedAt = watchEquivocation(trial, from, liars);
    const isDecided = (): boolean =>
      liars.length === 1 && !isDirect && state.now >= Math.min(soonest, liedAt());
    await trial.extend(() => trial.length >= end || isDecided());
    const { broken } = trial.frame(trial.length);
    if (liars.length > 1 && broken?.kind === 'always' && broken.event >= cursor) return index;
    // Only the first plan makes liars work together, and a liar may never answer a direct request.
    const mayStall = isDirect
      ? state.clients.some(({ outstanding }) => outstanding?.to !== undefined)
      : liars.length > 1 && best !== null;
    if (!mayStall && liedAt() < soonest) [best, soonest] = [index, liedAt() - margin];
  }
  return best;
}

/** The result tells when a liar first sent two messages that differ only in their value, or else Infinity. */
function watchEquivocation(trial: PageRun, cursor: number, liars: readonly Endpoint[]): () => TimeUs {
  const values = new Map<string, string>();
  let [next, first] = [cursor, Number.POSITIVE_INFINITY];
  return () => {
    for (const { sent, at } of trial.recording.slice(next, trial.length))
      for (const { from, to, message } of sent) {
        if (!liars.includes(from) || typeof to !== 'number') continue;
        const { type, view, slot, digest } = trial.assembly.manifest.summary(message);
        if (digest === null || (view ?? slot) === null) continue;
        if (getOrInsert(values, `${from} ${type} ${view} ${slot}`, () => digest) !== digest)
          first = Math.min(first, at);
      }
    next = Math.max(next, trial.length);
    return first;
  };
}
