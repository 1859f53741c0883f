/**
 * The call that applies a fault at the playhead. All its commands are one action, which one undo takes back.
 */

import { hasTrait } from '../../core/kernel/commands/traits.ts';
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { movedBeforeStart } from '../branches/acts-service.ts';
import { commandsInFlight } from '../branches/drops-in-flight.ts';
import { forkRun } from '../branches/fork.ts';
import { cursorAfterAct, type Intervention, isBefore, placeCommand } from '../branches/intervention.ts';
import { describeIntervention } from '../branches/intervention-words.ts';
import { keepLaterActs } from '../branches/later-acts.ts';
import type { Fault } from '../frames/fault-tools.ts';
import { movedTo } from '../local-view/shown.ts';
import { defineCall, LIAR_HIDDEN, type Moved, type Problem, withSideEffects } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { openingCursor } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { forkedAt, type PageSession, withInterventions } from '../run/page-session.ts';
import { isBeforeStart } from '../run/run-start.ts';
import { planLieOfVoter } from './lie-of-voter.ts';
import { chooseLie } from './lie-trial.ts';
import { planFault } from './plan.ts';
import { kindAt } from './repairs.ts';
import { joinLastTarget } from './several-targets.ts';
import { hasOneSide, lieSentences, noSecondValueSentence } from './text/sentences.ts';

export const faultService = (session: OpenSession) => ({
  applyFault: defineCall({
    full: (cursor: number, fault: Fault) => applyFault(session, session.within(cursor), fault),
    // The result of a lie would tell whether its replica was the hidden liar.
    local: ({ hidesLiar }, full, _cursor, fault) => (hidesLiar && isLie(fault) ? LIAR_HIDDEN : full()),
  }),
  /** Goes on to the next consequence of a corrupted ledger, and adds the requests that it needs. */
  followCorruption: defineCall({
    full: async (cursor: number) =>
      (await import('../corruption/jump.ts')).jumpToNextMoment(session, session.within(cursor)),
    // A local view shows no corruption, so the call is always refused there.
    local: 'same',
  }),
});

function isLie(fault: Fault): boolean {
  return 'tool' in fault ? fault.tool === 'lie' : fault.commands.some((part) => hasTrait(part, 'isLie'));
}

export async function applyFault(
  session: OpenSession,
  cursor: number,
  fault: Fault,
): Promise<Moved | Problem> {
  const { run, branches } = session;
  const planned = await planSession(run, cursor, fault);
  if ('problem' in planned) return planned;
  const { changed, kept, showsLie } = planned;
  const parts = changed.interventions.slice(kept.length);
  const joined = 'tool' in fault && parts.length === 1 ? joinLastTarget(run, changed) : changed;
  const whole = await keepLaterActs(run, cursor, joined);
  if ('problem' in whole) return whole;
  const next = await forkRun(session, forkedAt(whole.session, cursor), cursor);
  const kind = parts[0] && kindAt(run, cursor, parts[0]);
  const act = { first: describeIntervention(next, kept.length, cursor), parts: parts.length, kind };
  branches.act(next, { session: run.session, cursor, act }, cursor < branches.current.seen);
  const isEarly = changed.interventions.every(isBeforeStart);
  const playhead = await (isEarly ? openingCursor(next) : cursorAfterAct(next, cursor));
  const moved = withSideEffects(await movedTo(session, playhead), whole.sideEffects);
  if (showsLie || parts.some(hasOneSide) || moved.frame.act === undefined) return moved;
  const [headline] = lieSentences(parts, moved.frame);
  return { ...moved, frame: { ...moved.frame, act: `${headline} ${noSecondValueSentence(moved.frame)}` } };
}

interface PlannedSession {
  readonly changed: PageSession;
  /** The earlier actions. Those after the cursor are gone. */
  readonly kept: readonly ScenarioCommand[];
  /** False for a lie whose trial has shown no second value. */
  readonly showsLie: boolean;
}

/**
 * The session with the fault at the cursor. Challenges are graded with it, so a change here needs a new
 * version of their tools (docs/internals/releases.md).
 * @param now a time before the next event, if the clock has gone on since the last one
 */
export async function planSession(
  run: PageRun,
  cursor: number,
  fault: Fault,
  now: TimeUs = 0,
): Promise<PlannedSession | Problem> {
  const place = placeCommand(run.recording, cursor, { do: '' }, now);
  const kept = run.session.interventions.filter((other) => isBefore(other, place));
  const ofVoter = await planLieOfVoter(run, cursor, fault, (plan) => withPlan(run, cursor, kept, plan, now));
  const plans = ofVoter === null ? planFault(run, cursor, fault) : [ofVoter];
  if ('problem' in plans) return plans;
  const candidates: PageSession[] = [];
  for (const plan of plans) {
    const candidate = await withPlan(run, cursor, kept, plan, now);
    if ('problem' in candidate) return candidate;
    candidates.push(candidate);
  }
  const liars =
    plans[0]?.flatMap(({ as, replica }) => (as && typeof replica === 'number' ? replica : [])) ?? [];
  // A protocol's textbook lie has no sides. It is the only plan, and needs no trial.
  const hasSides = 'tool' in fault && isLie(fault) && plans[0]?.[0]?.b !== undefined;
  const chosen = hasSides && ofVoter === null ? await chooseLie(run, cursor, candidates, liars) : 0;
  // If no lie shows, the protocol's own is taken, because it makes the least traffic.
  const own = plans.findIndex(([first]) => first?.as === 'equivocate');
  const changed = candidates[chosen ?? Math.max(0, own)];
  if (changed === undefined) return { problem: 'expected at least one command, found none' };
  return { changed, kept, showsLie: chosen !== null };
}

/** The session with the plan's commands at the cursor, and with those for the messages that they catch. */
async function withPlan(
  run: PageRun,
  cursor: number,
  kept: readonly ScenarioCommand[],
  plan: readonly Intervention[],
  now: TimeUs,
): Promise<PageSession | Problem> {
  const withParts = (parts: readonly Intervention[]): PageSession | Problem =>
    withInterventions(run.session, [
      ...kept,
      ...parts.map((part, at) =>
        placeCommand(run.recording, cursor, at > 0 ? { ...part, joins: true } : part, now),
      ),
    ]);
  const checked = withParts(plan);
  if ('problem' in checked) return checked;
  const early = await movedBeforeStart(run, cursor, checked.interventions, kept.length);
  if (early !== null) return withInterventions(run.session, early);
  return withParts([
    ...plan,
    ...commandsInFlight(checked.interventions.slice(kept.length), run.frame(cursor)),
  ]);
}
