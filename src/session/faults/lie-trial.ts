/**
 * Chooses among the plans of the Lie tool by simulating each a little ahead. Which lie shows best depends on
 * the protocol and on the moment, and a trial works for a user's protocol too.
 */
import type { Endpoint, TimeUs } from '../../core/kernel/ids.ts';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import type { MessageSummary } from '../../core/kernel/present.ts';
import { hasValue } from '../frames/letters.ts';
import { limits } from '../limits.ts';
import { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';

/** Earlier plans give the clearer picture, so a later one must show its lie this many delays sooner. */
const DELAYS_SOONER = 4;

/** The first time that a liar has sent two messages that differ only in their value. */
interface Equivocation {
  readonly at: TimeUs;
  /** Neither value is empty, and both are on their way at the same time. */
  readonly isClear: boolean;
  readonly isProposal: boolean;
}

const NEVER: Equivocation = { at: Number.POSITIVE_INFINITY, isClear: false, isProposal: false };

/**
 * The index of the first session in which several liars break a guarantee. Otherwise it is the one in which
 * a liar sends two values soonest, or null if there is none. A clear lie goes before any other.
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
  let best: number | null = null;
  let toBeat = NEVER;
  for (const [index, candidate] of candidates.entries()) {
    // Payments for the liar alone are the last resort.
    const isDirect = candidates.length > 1 && 'to' in (candidate.interventions.at(-1) ?? {});
    if (isDirect && toBeat.isClear) break;
    const trial = await PageRun.begin(candidate, null, { run, cursor: from });
    const { state } = trial.assembly.engine;
    const findLie = watchEquivocation(trial, from, liars);
    const deadline = toBeat.isClear ? toBeat.at : NEVER.at;
    const isDecided = (): boolean =>
      liars.length === 1 && !isDirect && state.now >= Math.min(deadline, findLie().at);
    await trial.extend(() => trial.length >= end || isDecided());
    const { broken } = trial.frame(trial.length);
    if (liars.length > 1 && broken?.kind === 'always' && broken.event >= cursor) return index;
    // Only the first plan makes liars work together, and a liar may never answer a direct request.
    const mayStall = isDirect
      ? state.clients.some(({ outstanding }) => outstanding?.to !== undefined)
      : liars.length > 1 && best !== null;
    const lie = findLie();
    // Payments for the liar alone are worth their detour only if it proposes both.
    const isNeedless = isDirect && best !== null && !(lie.isClear && lie.isProposal);
    const isBetter = lie.isClear === toBeat.isClear ? lie.at < toBeat.at : lie.isClear;
    if (mayStall || isNeedless || !isBetter) continue;
    best = index;
    toBeat = { ...lie, at: lie.at - margin };
  }
  return best;
}

/** The result reads the trial's new events each time that it is called. */
function watchEquivocation(trial: PageRun, cursor: number, liars: readonly Endpoint[]): () => Equivocation {
  const { manifest, plan } = trial.assembly;
  const firstVersions = new Map<string, MessageSummary & { readonly at: TimeUs }>();
  let next = cursor;
  let found = NEVER;
  return () => {
    for (const { sent, at } of trial.recording.slice(next, trial.length))
      for (const { from, to, message } of sent) {
        if (found !== NEVER || !liars.includes(from) || typeof to !== 'number') continue;
        const said = manifest.summary(message);
        const { type, view, slot, digest } = said;
        if (digest === null || (view ?? slot) === null) continue;
        const first = getOrInsert(firstVersions, `${from} ${type} ${view} ${slot}`, () => ({ ...said, at }));
        if (first.digest === digest) continue;
        const isTogether = at - first.at < plan.network.delay.max;
        const isProposal = manifest.messages.some((style) => style.type === type && style.hue === 'proposal');
        found = { at, isClear: isTogether && hasValue(first) && hasValue(said), isProposal };
      }
    next = Math.max(next, trial.length);
    return found;
  };
}
